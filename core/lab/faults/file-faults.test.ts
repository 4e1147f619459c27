import { X509Certificate } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { nodeDisk } from "../../base/platform/node/disk.ts";
import { Metadata } from "../../base/proto/gen/v2pb.ts";
import { Entry, HardState } from "../../base/proto/gen/raftpb.ts";
import { readWal } from "../../etcd/wal/read-records.ts";
import { repairWal } from "../../etcd/wal/repair.ts";
import { Wal } from "../../etcd/wal/wal.ts";
import { FileFaults } from "./file-faults.ts";
import { certificateFiles } from "../../hosts/files/certificate-files.ts";
import { HostTree } from "../../hosts/files/host-tree.ts";
import { LabPki, PKI } from "../../hosts/member/lab-pki.ts";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";

const DATA = "/var/lib/etcd";
const FLIPPED = { id: "flipped-bit:m1:1", kind: "flipped-bit", host: "m1", to: "", amount: 0, since: 1, text: "" };

let directory: string;
let host: SimulatedHost;
const running = { yes: false };

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "quorum-lab-faults-"));
  mkdirSync(join(directory, "hosts", "m1"), { recursive: true });
  running.yes = false;
  const files = new HostTree(join(directory, "hosts", "m1"));
  host = {
    name: "m1",
    files,
    dataDirectory: () => DATA,
    member: {
      get runs() {
        return running.yes;
      },
      certificates: "this member has no certificate: the lab runs without TLS",
    },
  } as Partial<SimulatedHost> as SimulatedHost;
});
afterEach(() => rmSync(directory, { recursive: true, force: true }));

const real = (name: string): string => host.files.real(`${DATA}/${name}`);
const faults = (): FileFaults => new FileFaults(directory, () => 7);

async function writeLog(entries: number): Promise<string> {
  const wal = await Wal.create(nodeDisk, real("member/wal"), Metadata.encode({ nodeID: 1n, clusterID: 2n }), {
    clock: nodeClock,
    segmentBytes: 65_536,
  });
  for (let index = 1; index <= entries; index++) {
    const entry = Entry.create({ term: 1, index, data: Buffer.alloc(200, 65 + (index % 20)) });
    await wal.save(HardState.create({ term: 1, vote: 1n, commit: index - 1 }), [entry]);
  }
  await wal.close();
  return "member/wal/0000000000000000-0000000000000000.wal";
}

const read = () => readWal(nodeDisk, real("member/wal"), { index: 0, term: 0 });

describe("file faults", () => {
  it("a flipped bit makes the WAL unreadable, and the undo makes it readable again", async () => {
    const file = await writeLog(20);
    const before = readFileSync(real(file));
    const made = faults();
    for (const region of ["start", "middle", "end"] as const) {
      const fault = await made.flip(host, { file, region, offset: 0, bit: 3 });
      expect(fault).toMatchObject({
        kind: "flipped-bit",
        host: "m1",
        text: expect.stringContaining(`${DATA}/${file} on m1 is flipped (in record`),
      });
      expect(readFileSync(real(file)).equals(before)).toBe(false);
      await expect(read()).rejects.toThrow();
      expect(made.undo(fault.id)).toBe("");
      expect(readFileSync(real(file)).equals(before)).toBe(true);
    }
    expect((await read()).entries).toHaveLength(20);
  });

  it.each([
    { how: "bytes", path: "../mine", offset: 0, before: btoa("lost"), after: "" },
    { how: "moved", from: "taken", to: "../mine", written: "" },
  ])("an undo touches nothing outside of the lab ($how)", (undo) => {
    const lab = join(directory, "hosts");
    writeFileSync(join(directory, "mine"), "kept");
    writeFileSync(join(lab, "file-faults.json"), JSON.stringify([{ fault: FLIPPED, undo: [undo] }]));
    expect(() => new FileFaults(lab, () => 7).undo("flipped-bit:m1:1")).toThrow("it names a file outside of the lab");
    expect(readFileSync(join(directory, "mine"), "utf8")).toBe("kept");
  });

  it("an undo follows the host's links inside the host", () => {
    mkdirSync(join(directory, "mine"));
    writeFileSync(join(directory, "mine", "file"), "kept");
    symlinkSync("../../mine", join(host.files.root, "link"));
    const undo = { how: "bytes", path: "hosts/m1/link/file", offset: 0, before: btoa("lost"), after: btoa("kept") };
    writeFileSync(join(directory, "file-faults.json"), JSON.stringify([{ fault: FLIPPED, undo: [undo] }]));
    expect(() => faults().undo("flipped-bit:m1:1")).toThrow("/link/file does not exist");
    expect(readFileSync(join(directory, "mine", "file"), "utf8")).toBe("kept");
  });

  it("a fault under a later one names the one to undo first", async () => {
    const file = await writeLog(3);
    const made = faults();
    const flipped = await made.flip(host, { file, region: "end", offset: 0, bit: 3 });
    const deleted = await made.damage(host, "data-deleted");
    expect(() => made.undo(flipped.id)).toThrow(`undo ${deleted.id} first`);
    expect([made.undo(deleted.id), made.undo(flipped.id)]).toEqual(["", ""]);
    expect((await read()).entries).toHaveLength(3);
  });

  it("a torn last write can be undone, but not after the WAL has repaired it", async () => {
    const file = await writeLog(20);
    const before = readFileSync(real(file));
    const made = faults();
    const torn = await made.damage(host, "torn-write");
    // the state that a reopened lab has
    const again = faults();
    expect(again.list()).toEqual([torn]);
    expect(again.undo(torn.id)).toBe("");
    expect(readFileSync(real(file)).equals(before)).toBe(true);
    const twice = await again.damage(host, "torn-write");
    expect(twice.id).not.toBe(torn.id);
    await repairWal(nodeDisk, real("member/wal"));
    expect((await read()).entries.length).toBeLessThan(20);
    expect(again.undo(twice.id)).toBe("the damaged bytes have been overwritten since");
    expect(again.list()).toEqual([]);
  });

  it("a torn write is refused while the member runs, and if there is no WAL", async () => {
    await expect(faults().damage(host, "torn-write")).rejects.toThrow("/var/lib/etcd/member/wal does not exist on m1");
    running.yes = true;
    await expect(faults().damage(host, "torn-write")).rejects.toThrow("stop or kill etcd on m1 first");
  });

  it("a deleted data directory is restored over a failed start's leftovers, but not over new data", async () => {
    await writeLog(3);
    const made = faults();
    const fault = await made.damage(host, "data-deleted");
    expect(existsSync(host.files.real(DATA))).toBe(false);
    mkdirSync(real("member/snap"), { recursive: true });
    expect(made.undo(fault.id)).toBe("");
    expect((await read()).entries).toHaveLength(3);
    const again = await made.damage(host, "data-deleted");
    await writeLog(1);
    expect(() => made.undo(again.id)).toThrow("/var/lib/etcd holds new data");
    expect((await read()).entries).toHaveLength(1);
    expect(faults().list()).toEqual([again]);
    rmSync(host.files.real(DATA), { recursive: true });
    expect(faults().undo(again.id)).toBe("");
    expect((await read()).entries).toHaveLength(3);
  });

  it("certificates are expired with the lab's CA and restored, unless the user replaced them", async () => {
    LabPki.open(directory, () => Date.now()).furnish(host.files, {
      host: "m1",
      address: "127.0.0.1",
      clientPort: 2379,
      peerPort: 2380,
      apiserverPort: 6443,
    });
    const section = (cert: string): string => JSON.stringify({ "cert-file": cert, "trusted-ca-file": PKI.ca });
    const found = certificateFiles(
      new Map([
        ["client-transport-security", section(PKI.serverCert)],
        ["peer-transport-security", section(PKI.peerCert)],
      ]),
      host.files,
    );
    expect(found).toEqual({ certificates: [PKI.serverCert, PKI.peerCert], authority: PKI.ca, authorityKey: PKI.caKey });
    const secure = { name: "m1", files: host.files, member: { certificates: found } } as unknown as SimulatedHost;
    const read = (path: string): Buffer => readFileSync(host.files.real(path));
    const before = [read(PKI.serverCert), read(PKI.peerCert)];
    const made = new FileFaults(directory, () => Date.now());
    const fault = await made.damage(secure, "certificate-expired");
    for (const path of [PKI.serverCert, PKI.peerCert]) {
      const certificate = new X509Certificate(read(path));
      expect(Date.parse(certificate.validTo)).toBeLessThan(Date.now());
      expect(certificate.verify(new X509Certificate(read(PKI.ca)).publicKey)).toBe(true);
    }
    writeFileSync(host.files.real(PKI.peerCert), "renewed");
    expect(() => made.undo(fault.id)).toThrow("/etc/etcd/pki/peer.crt has been changed since");
    expect(made.list()).toEqual([fault]);
    expect(read(PKI.serverCert).equals(before[0]!)).toBe(true);
    expect(read(PKI.peerCert).toString()).toBe("renewed");
    expect(certificateFiles(new Map([["name", "m1"]]), host.files)).toContain("runs without TLS");
  });

  it("rejects an offset beyond the file and a missing file, and explains a missing certificate", async () => {
    const path = real("note");
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, "abc");
    await expect(faults().flip(host, { file: "note", region: "offset", offset: 3, bit: 0 })).rejects.toThrow(
      "has 3 bytes",
    );
    await expect(faults().flip(host, { file: "none", region: "start", offset: 0, bit: 0 })).rejects.toThrow(
      "/var/lib/etcd/none does not exist on m1",
    );
    await faults().flip(host, { file: "note", region: "offset", offset: 1, bit: 0 });
    expect(readFileSync(path, "utf8")).toBe("acc");
    await expect(faults().damage(host, "certificate-expired")).rejects.toThrow("the lab runs without TLS");
  });
});
