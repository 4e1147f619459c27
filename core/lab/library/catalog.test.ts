import { spawn, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import {
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import fs from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { gunzipSync, gzipSync } from "node:zlib";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import * as host from "../../base/platform/permissions/fs.ts";
import {
  LAB_TEMPLATES,
  type LabShape,
  nameProblem,
  normalizeShape,
  shapeProblem,
  WORKERS_SHAPE,
} from "../../contract/labs/state.ts";
import { readLabFile, writeLabFile } from "./lab-file.ts";
import { lockLab } from "./lab-lock.ts";
import { LabCatalog } from "./catalog.ts";
import type { Progress } from "./progress.ts";
import { readTar, type TarEntry, writeTar } from "../../userland/tar-archive.ts";
import { HostTree } from "../../hosts/files/host-tree.ts";
import { openOwners } from "../../hosts/files/host-owners.ts";
import { replaceFile } from "../../base/platform/node/replace-file.ts";

const shape: LabShape = LAB_TEMPLATES[0]!.shape;
let base: string;
let catalog: LabCatalog;
let now = 1_000_000;

beforeEach(() => {
  base = mkdtempSync(join(tmpdir(), "quorum-catalogue-"));
  catalog = new LabCatalog({
    directory: join(base, "labs"),
    saved: join(base, "saved"),
    version: "0",
    now: () => now++,
  });
});
afterEach(() => rmSync(base, { recursive: true, force: true }));

const list = () => catalog.list(() => false);

/** Creates a lab with some content. */
function furnished(name: string): string {
  const id = catalog.create(name, shape);
  const directory = catalog.directoryOf(id);
  const addresses = [1, 2, 3].map((n) => ({
    host: `m${n}`,
    address: `127.0.7.${n}`,
    clientPort: 2379,
    peerPort: 2380,
    apiserverPort: 6443,
  }));
  writeLabFile(directory, { ...readLabFile(directory)!, original: addresses, addresses });
  const root = join(directory, "hosts", "m1");
  mkdirSync(join(root, "var/lib/etcd/member/wal"), { recursive: true });
  mkdirSync(join(root, "root"), { recursive: true });
  writeFileSync(join(root, "var/lib/etcd/member/wal/0.wal"), Buffer.alloc(100_000, 7));
  writeFileSync(join(root, "root", "key.pem"), "secret", { mode: 0o600 });
  writeFileSync(join(root, "root", `${"long-".repeat(30)}name é`), "long");
  symlinkSync(join(root, "var/lib/etcd"), join(root, "root", "data"));
  symlinkSync("../../../../outside", join(root, "root", "up"));
  mkdirSync(join(directory, "run"), { recursive: true });
  writeFileSync(join(directory, "run", "m1.etcd.conf.yml"), "of this opening");
  return id;
}

describe("shapes and names", () => {
  it.each(LAB_TEMPLATES.map((one) => [one.id, one.shape] as const))("the template %s is valid", (_, one) =>
    expect(shapeProblem(one)).toBe(""),
  );
  it.each<[Partial<LabShape>, string]>([
    [{ voters: 0 }, "1 to 9 hosts"],
    [{ voters: 8, spare: 2 }, "1 to 9 hosts"],
    [{ learners: 3 }, "at most 2 learners"],
    [{ voters: 0, learners: 1 }, "learner requires at least one voting member"],
    [{ learners: 2, flags: "3.4" }, "at most one learner"],
    [{ voters: 0, spare: 1, auth: true }, "auth requires at least one voting member"],
    [{ voters: 1.5 }, "non-negative integers"],
    [{ kubernetes: true, auth: true }, "cannot use an etcd password"],
    [{ flavour: "kubeadm", flags: "3.4" }, "requires 3.6 flags"],
    [{ workers: 1 }, "a worker requires a kubeadm control plane"],
    [{ flavour: "kubeadm", voters: 0, workers: 1 }, "a worker requires a kubeadm control plane"],
    [{ flavour: "kubeadm", workers: 7 }, "1 to 9 hosts"],
    [{ zones: ["a", "b"] }, "the zones are given for 2 hosts, but the lab has 3"],
    [{ zones: ["a", "", "b c"] }, 'invalid zone "b c"'],
    [{ zones: ["a", "", "b".repeat(64)] }, "at most 63 characters"],
  ])("%j is refused", (change, words) => expect(shapeProblem({ ...shape, ...change })).toContain(words));
  it("a kubeadm lab always has Kubernetes and TLS", () => {
    expect(normalizeShape({ ...shape, flavour: "kubeadm" })).toMatchObject({ kubernetes: true, tls: true });
    expect(normalizeShape(shape)).toEqual(shape);
  });
  it("a shape whose hosts are in no zone has no zones", () => {
    expect(normalizeShape({ ...shape, zones: ["", "", ""] })).toEqual(shape);
  });
  it.each(["", " a", "a/b", "a\\b", "a\u0007", "a\u202eb", "x".repeat(61)])("rejects the name %j", (name) =>
    expect(nameProblem(name)).not.toBe(""),
  );
  it.each(["Übung 1", "..", "three (2)"])("accepts the name %j", (name) => expect(nameProblem(name)).toBe(""));
});

describe("the library", () => {
  it("creates each lab in its own directory, lists them, and rejects a duplicate name", async () => {
    const id = catalog.create("Übung: eins!", shape);
    expect(id).toBe("ubung-eins");
    expect(catalog.create("..", shape)).toBe("lab");
    expect(catalog.create("übung eins", shape)).toBe("ubung-eins-2");
    expect(() => catalog.create("..", shape)).toThrow("a lab named .. already exists");
    expect(() => catalog.create("x", { ...shape, voters: 10 })).toThrow("1 to 9");
    expect((await list()).map((lab) => [lab.id, lab.name, lab.state, lab.usedAt, lab.outside])).toEqual([
      ["lab", "..", "stopped", 0, false],
      ["ubung-eins", "Übung: eins!", "stopped", 0, false],
      ["ubung-eins-2", "übung eins", "stopped", 0, false],
    ]);
    expect(catalog.find("Übung: eins!")).toBe(id);
    expect(() => catalog.find("nobody")).toThrow("available labs: lab, ubung-eins, ubung-eins-2");
    expect(readdirSync(catalog.directory).sort()).toEqual(["lab", "ubung-eins", "ubung-eins-2"]);
  });
  it("supports older labs without a shape, and external labs, which it does not delete", async () => {
    const old = join(base, "elsewhere");
    mkdirSync(old);
    const addresses = [{ host: "m1", address: "127.0.1.1", clientPort: 2379, peerPort: 2380 }];
    writeFileSync(
      join(old, "lab.json"),
      JSON.stringify({ version: 1, name: "lab", createdAt: 5, original: addresses, addresses }),
    );
    const id = catalog.idOf(old);
    expect(id).toBe("~1");
    expect(await list()).toMatchObject([
      { id, name: "lab", outside: true, shape: { voters: 1, tls: false, flavour: "systemd", kubernetes: false } },
    ]);
    expect(catalog.fileOf(id).addresses).toEqual([{ ...addresses[0], apiserverPort: 6443 }]);
    await expect(catalog.delete(id, "lab")).rejects.toThrow("outside the library");
    expect(existsSync(old)).toBe(true);
    expect(catalog.idOf(catalog.directoryOf(catalog.create("inside", shape)))).toBe("inside");
  });
  it("shows a lab that cannot be read, with the reason", async () => {
    mkdirSync(join(catalog.directory, "broken"));
    writeFileSync(join(catalog.directory, "broken", "lab.json"), "{");
    expect(await list()).toMatchObject([
      { id: "broken", shape: null, problem: expect.stringContaining("cannot be read") },
    ]);
  });
  it.each([1, 2, 3, 4, 5, 6, 7])("reads version %i, and writes version 7 with every field, known or not", (version) => {
    const id = catalog.create("a", shape);
    const path = join(catalog.directoryOf(id), "lab.json");
    const address = { host: "m1", address: "127.0.1.1", clientPort: 1, peerPort: 2, apiserverPort: 3, note: "a" };
    const file = {
      ...(JSON.parse(readFileSync(path, "utf8")) as object),
      shape: { ...WORKERS_SHAPE, note: "b" },
      original: [address],
      note: "c",
    };
    writeFileSync(path, JSON.stringify({ ...file, version }));
    catalog.rename(id, "b");
    expect(JSON.parse(readFileSync(path, "utf8"))).toEqual({ ...file, version: 7, name: "b" });
  });
  it("keeps a stored lab that names no Kubernetes version on 1.32", () => {
    const id = catalog.create("a", { ...shape, kubernetes: true });
    const path = join(catalog.directoryOf(id), "lab.json");
    const file = JSON.parse(readFileSync(path, "utf8"));
    writeFileSync(
      path,
      JSON.stringify({ ...file, version: 2, shape: { ...file.shape, kubernetesVersion: undefined } }),
    );
    catalog.rename(id, "b");
    expect(JSON.parse(readFileSync(path, "utf8"))).toMatchObject({ version: 7, shape: { kubernetesVersion: "1.32" } });
  });
  it.each([
    [
      { addresses: [{ host: "../../x", address: "127.0.1.1", clientPort: 1, peerPort: 2 }] },
      "addresses[0].host: expected a host name",
    ],
    [
      { addresses: [{ host: "m1", address: "0.0.0.0", clientPort: 1, peerPort: 2 }] },
      "addresses[0].address: expected an address on loopback",
    ],
    [{ shape: { ...shape, voters: 99 } }, "an invalid shape"],
    [{ version: 8 }, "was written by a later release of Quorum Lab: its format version is 8"],
    [{ shape: { ...shape, kubernetesVersion: "1.30" } }, "shape.kubernetesVersion: expected one of 1.36, 1.32"],
    [{ shape: { ...shape, workers: "2" } }, "shape.workers: expected a number"],
    [{ shape: { ...shape, workers: 0.5 } }, "host counts must be non-negative integers"],
    [{ shape: { ...shape, etcd: "3.5" } }, "shape.etcd: expected one of 3.7, 3.6"],
    [{ shape: { ...shape, zones: "abc" } }, "shape.zones: expected a list"],
    [{ shape: { ...shape, zones: ["a", "b", 3] } }, "shape.zones[2]: expected a string"],
    [{ shape: { ...shape, zones: ["a", "b", "c\u009b\n"] } }, 'invalid zone "c?\\n"'],
    [{ version: "1" }, "lab.json cannot be read: version: expected an integer from 1 to 7"],
    [{ name: "a/b" }, "has an invalid lab name"],
    [{ shape: undefined }, "has no hosts"],
    [
      { addresses: [{ host: "m1", address: "127.0.1.1", clientPort: 1, peerPort: 2 }] },
      "has 1 hosts, but its shape has",
    ],
  ])("refuses a lab.json that %j", (change, words) => {
    const id = catalog.create("a", shape);
    const path = join(catalog.directoryOf(id), "lab.json");
    writeFileSync(path, JSON.stringify({ ...(JSON.parse(readFileSync(path, "utf8")) as object), ...change }));
    expect(() => catalog.fileOf(id)).toThrow(words);
  });
  it("does not modify a lab that is open", async () => {
    const id = furnished("open");
    const unlock = lockLab(catalog.directoryOf(id));
    expect((await list())[0]).toMatchObject({ state: "elsewhere" });
    for (const attempt of [
      () => catalog.clone(id, "copy"),
      () => catalog.delete(id, "open"),
      () => catalog.save(id),
      async () => catalog.rename(id, "x"),
    ]) {
      await expect(attempt()).rejects.toMatchObject({ code: "lab-running" });
    }
    unlock();
    expect(await catalog.clone(id, "copy")).toBe("copy");
  });
  it("takes over the lock of a dead process, even if its PID was reused", () => {
    const directory = catalog.directoryOf(catalog.create("a", shape));
    writeFileSync(join(directory, "lab.lock"), "4194305");
    lockLab(directory)();
    writeFileSync(join(directory, "lab.lock"), `${process.pid} 1`);
    const unlock = lockLab(directory);
    expect(() => lockLab(directory)).toThrow("already open in this process");
    unlock();
    expect(readdirSync(directory)).toEqual(["lab.json"]);
  });
  it.skipIf(process.platform !== "linux")("takes over the lock of a zombie, but not of a stopped process", () => {
    const directory = catalog.directoryOf(catalog.create("a", shape));
    const holder = spawn("sleep", ["infinity"], { stdio: "ignore" });
    onTestFinished(() => void holder.kill("SIGKILL"));
    const status = () => readFileSync(`/proc/${holder.pid}/stat`, "latin1").split(" ");
    // The wait is synchronous, because the event loop would reap the zombie.
    const signal = (name: NodeJS.Signals, state: string) => {
      holder.kill(name);
      while (status()[2] !== state) spawnSync("sleep", ["0.01"]);
    };
    writeFileSync(join(directory, "lab.lock"), `${holder.pid} ${status()[21]}`);
    signal("SIGSTOP", "T");
    expect(() => lockLab(directory)).toThrow(`is open in process ${holder.pid}`);
    signal("SIGKILL", "Z");
    lockLab(directory)();
    expect(readdirSync(directory)).toEqual(["lab.json"]);
  });
});

const hasLocks =
  process.platform === "linux" &&
  ["perl", "flock"].every((program) => spawnSync(program, ["--version"]).error === undefined);

describe.skipIf(!hasLocks)(
  hasLocks
    ? "a lab that is open in another container"
    : "a lab that is open in another container (needs Linux, flock(1) and perl)",
  () => {
    it("respects a lock until its holder exits, even if no process has the recorded PID", async () => {
      const id = furnished("open");
      const directory = catalog.directoryOf(id);
      const lock = join(directory, "lab.lock");
      // a PID from inside a container is meaningless outside it
      writeFileSync(lock, "4194305 1");
      const ofdLock =
        'open(my $f, "+<", $ARGV[0]); my $l = pack("s x30", 1); fcntl($f, 37, $l) or exit 1; $| = 1; print "held"; <STDIN>';
      const holder = spawn("perl", ["-e", ofdLock, lock], { stdio: ["pipe", "pipe", "inherit"] });
      try {
        await once(holder.stdout, "data");
        expect((await list())[0]).toMatchObject({ state: "elsewhere" });
        expect(() => lockLab(directory)).toThrow("open in another container");
        await expect(catalog.delete(id, "open")).rejects.toMatchObject({ code: "lab-running" });
        expect(readFileSync(lock, "utf8")).toBe("4194305 1");
      } finally {
        holder.kill("SIGKILL");
      }
      await once(holder, "exit");
      expect((await list())[0]).toMatchObject({ state: "stopped" });
      lockLab(directory)();
      expect(existsSync(lock)).toBe(false);
    });
  },
);

describe("a clone", () => {
  it("has every file, mode and link of the original, but none of its runtime state", async () => {
    const id = furnished("one");
    const copy = catalog.directoryOf(await catalog.clone(id, "two"));
    const root = join(copy, "hosts/m1");
    expect(readFileSync(join(root, "var/lib/etcd/member/wal/0.wal"))).toEqual(Buffer.alloc(100_000, 7));
    expect(statSync(join(root, "root/key.pem")).mode & 0o777).toBe(0o600);
    // links point to the same paths in the copy, never to the original or outside the host
    expect(readlinkSync(join(root, "root/data"))).toBe(join(root, "var/lib/etcd"));
    expect(readlinkSync(join(root, "root/up"))).toBe("../outside");
    expect(existsSync(join(copy, "run"))).toBe(false);
    expect(readLabFile(copy)).toMatchObject({ name: "two", copied: true });
    expect(catalog.otherBlocks("two")).toEqual(new Set([1, 7]));
    expect(catalog.otherBlocks(id)).toEqual(new Set([1]));
  });
});

describe("deleting", () => {
  it("requires the typed name, and deletes only that lab", async () => {
    const id = furnished("doomed");
    const kept = furnished("kept");
    await expect(catalog.delete(id, "Doomed")).rejects.toThrow("does not match the lab name doomed");
    await catalog.delete(id, "doomed");
    expect((await list()).map((lab) => lab.id)).toEqual([kept]);
    expect(readdirSync(catalog.directory)).toEqual([kept]);
  });
  it("never follows a symbolic link, in the library or in the lab", async () => {
    const outside = join(base, "precious");
    mkdirSync(outside);
    writeFileSync(join(outside, "file"), "precious");
    writeFileSync(
      join(outside, "lab.json"),
      JSON.stringify({ version: 1, name: "precious", createdAt: 0, original: [], addresses: [], shape }),
    );
    symlinkSync(outside, join(catalog.directory, "precious"));
    expect(await list()).toEqual([]);
    await expect(catalog.delete("precious", "precious")).rejects.toMatchObject({ code: "unknown-lab" });
    const id = furnished("linked");
    symlinkSync(outside, join(catalog.directoryOf(id), "hosts/m1/root/real"));
    await catalog.delete(id, "linked");
    expect(readFileSync(join(outside, "file"), "utf8")).toBe("precious");
  });
  it.each(["..", ".", "../labs", "a/b", "~9", ""])("rejects %j as a lab", async (id) => {
    await expect(catalog.delete(id, "")).rejects.toMatchObject({ code: "unknown-lab" });
  });
});

describe("a saved lab", () => {
  it("is restored completely under an unused name", async () => {
    const id = furnished("gift");
    const { path, bytes } = await catalog.save(id);
    expect(path).toMatch(/gift-\d{4}-\d\d-\d\d\.quorum-lab\.tar\.gz$/);
    expect(statSync(path).size).toBe(bytes);
    expect((await catalog.save(id)).path).not.toBe(path);
    await expect(catalog.save(id, path)).rejects.toThrow("already exists");
    const opened = await catalog.import(path, "");
    expect(opened).toEqual({ id: "gift-2", name: "gift (2)" });
    const root = join(catalog.directoryOf(opened.id), "hosts/m1");
    expect(readFileSync(join(root, "var/lib/etcd/member/wal/0.wal"))).toEqual(Buffer.alloc(100_000, 7));
    expect(readFileSync(join(root, "root", `${"long-".repeat(30)}name é`), "utf8")).toBe("long");
    expect(readlinkSync(join(root, "root/data"))).toBe(join(root, "var/lib/etcd"));
    expect(statSync(join(root, "root/key.pem")).mode & 0o777).toBe(0o600);
  });

  const withFault = (fault: object): object => ({
    faults: [{ kind: "zone-isolated", host: "", to: "", amount: 0, since: 1, ...fault }],
    ...{ rules: [], deletedInUse: [], hosts: [] },
  });
  async function savedWith(name: string, content: object): Promise<string> {
    const id = furnished("gift");
    const directory = catalog.directoryOf(id);
    writeLabFile(directory, { ...readLabFile(directory)!, shape: { ...shape, zones: ["a", "b", ""] } });
    writeFileSync(join(directory, name), JSON.stringify(content));
    return (await catalog.save(id)).path;
  }

  it.each([
    ["state.json", withFault({ zones: [] }), "cannot be read: zone-isolated needs one zone"],
    ["state.json", withFault({ zones: ["c"] }), "cannot be read: unknown zone c"],
    ["state.json", withFault({ kind: "powered-off", host: "m4" }), "cannot be read"],
    ["state.json", { version: 99 }, "was written by a later release"],
    ["file-faults.json", [{}], "cannot be read"],
  ])("is refused if its %s is %j", async (name, content, words) => {
    await expect(catalog.import(await savedWith(name, content), "")).rejects.toMatchObject({
      code: "bad-archive",
      message: expect.stringContaining(`${join("the saved lab", name)} ${words}`),
    });
    expect(await list()).toHaveLength(1);
  });

  it("is accepted with a fault of one of its zones", async () => {
    const path = await savedWith("state.json", withFault({ zones: ["b"] }));
    expect(await catalog.import(path, "")).toMatchObject({ id: "gift-2" });
  });

  it("reports its progress, and is not unpacked if there is not enough space", async () => {
    const { path } = await catalog.save(furnished("gift"));
    const onProgress = vi.fn<(done: number, total: number) => void>();
    const disk = await fs.statfs(base);
    // not vi.mock: test files share their modules, so it would miss one that an earlier file has loaded
    const statfs = vi.spyOn(fs, "statfs").mockResolvedValueOnce({ ...disk, bsize: 1024, bavail: 64 * 1024 + 50 });
    syncBuiltinESMExports();
    onTestFinished(() => {
      statfs.mockRestore();
      syncBuiltinESMExports();
    });
    await expect(catalog.import(path, "", { onProgress })).rejects.toThrow("not enough disk space");
    expect(onProgress).not.toHaveBeenCalled();
    expect(readdirSync(catalog.directory)).toEqual(["gift"]);
    await catalog.import(path, "", { onProgress });
    const [done, total] = onProgress.mock.lastCall!;
    expect([onProgress.mock.calls[0], done]).toEqual([[0, total], total]);
    expect(total).toBeGreaterThan(100_000);
  });

  it.each([0, 0.75, 1])("is not written or cloned after a cancellation at %d of its progress", async (share) => {
    const id = furnished("gift");
    const canceling = (): Progress => {
      const abort = new AbortController();
      return { signal: abort.signal, onProgress: (done, total) => void (done >= share * total && abort.abort()) };
    };
    await expect(catalog.save(id, join(base, "gift.qlab"), undefined, canceling())).rejects.toThrow("aborted");
    await expect(catalog.clone(id, "copy", canceling())).rejects.toThrow("aborted");
    expect([readdirSync(base), readdirSync(catalog.directory)]).toEqual([["labs"], ["gift"]]);
  });

  it.runIf(process.platform === "linux")(
    "takes no disk space for the unused part of a WAL, nor does a clone",
    async () => {
      const id = furnished("gift");
      const walOf = (lab: string): string => join(catalog.directoryOf(lab), "hosts/m1/var/lib/etcd/member/wal/0.wal");
      truncateSync(walOf(id), 16_000_000);
      const { path } = await catalog.save(id);
      for (const copy of [(await catalog.import(path, "imported")).id, await catalog.clone(id, "copy")]) {
        expect(readFileSync(walOf(copy)).equals(readFileSync(walOf(id)))).toBe(true);
        expect(statSync(walOf(copy)).blocks * 512).toBeLessThan(1_000_000);
      }
    },
  );

  it.each(["a:b", "mnt-etcd\\x2ddata.mount", "..\\..\\x"])(
    "is restored with a file named %s, and a link to it",
    async (name) => {
      const id = furnished("odd");
      const home = (lab: string): string => join(catalog.directoryOf(lab), "hosts/m1/root");
      writeFileSync(join(home(id), name), "kept");
      symlinkSync(name, join(home(id), "link"));
      const opened = await catalog.import((await catalog.save(id)).path, "");
      expect([name, "link"].map((one) => readFileSync(join(home(opened.id), one), "utf8"))).toEqual(["kept", "kept"]);
    },
  );

  it("keeps owners and modes, also of a copy and under a strict umask", async () => {
    const onHost = <T>(id: string, work: (directory: string) => T): T => {
      const tree = new HostTree(join(catalog.directoryOf(id), "hosts/m1"));
      const owners = openOwners(tree, join(catalog.directoryOf(id), "owners/m1.jsonl"));
      onTestFinished(() => owners.close());
      return work(tree.real("/srv"));
    };
    const umask = process.umask(0o077);
    onTestFinished(() => void process.umask(umask));
    const id = furnished("owned");
    onHost(id, (directory) => {
      host.mkdirSync(directory);
      host.writeFileSync(join(directory, "f"), "");
      host.chownSync(join(directory, "f"), 998, 7);
      replaceFile(join(directory, "f"), "new addresses");
    });
    const { path } = await catalog.save(await catalog.clone(id, "copy"));
    const found = onHost((await catalog.import(path, "")).id, (directory) => [
      host.statSync(directory),
      host.statSync(join(directory, "f")),
    ]);
    expect(found).toMatchObject([
      { uid: 0, mode: 0o40755 },
      { uid: 998, gid: 7, mode: 0o100644 },
    ]);
  });

  /** Repacks a valid archive with modified entries. */
  async function forged(
    change: (manifest: { entries: Record<string, unknown>[] }, entries: [TarEntry, Buffer][]) => void,
  ): Promise<string> {
    const { path } = await catalog.save(furnished("good"));
    const entries: [TarEntry, Buffer][] = [];
    for await (const [head, data] of readTar(Readable.from([gunzipSync(readFileSync(path))])))
      entries.push([head, await buffer(data)]);
    const manifest = JSON.parse(entries.shift()![1].toString()) as { entries: Record<string, unknown>[] };
    change(manifest, entries);
    const text = Buffer.from(JSON.stringify(manifest));
    entries.unshift([{ path: "manifest.json", kind: "file", mode: 0o644, size: text.length, target: "", at: 0 }, text]);
    const file = join(base, "forged.tar.gz");
    const archive = writeTar(async (add) => {
      for (const [head, data] of entries) await add(head, data);
    });
    writeFileSync(file, gzipSync(await buffer(archive)));
    return file;
  }
  const empty = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";
  const addFile =
    (path: string) =>
    (manifest: { entries: Record<string, unknown>[] }, entries: [TarEntry, Buffer][]): void => {
      manifest.entries.push({ path, kind: "file", mode: 0o644, size: 0, target: "", sha256: empty });
      entries.push([{ path: `lab/${path}`, kind: "file", mode: 0o644, size: 0, target: "", at: 0 }, Buffer.alloc(0)]);
    };
  const addLink =
    (path: string, target: string, absoluteTarget?: string) =>
    (manifest: { entries: Record<string, unknown>[] }, entries: [TarEntry, Buffer][]): void => {
      manifest.entries.push({ path, kind: "link", mode: 0o777, size: 0, target, absoluteTarget, sha256: "" });
      entries.push([{ path: `lab/${path}`, kind: "link", mode: 0o777, size: 0, target, at: 0 }, Buffer.alloc(0)]);
    };

  const replaceLabFile =
    (change: (text: string) => string) =>
    (manifest: { entries: Record<string, unknown>[] }, entries: [TarEntry, Buffer][]): void => {
      const at = entries.findIndex(([head]) => head.path === "lab/lab.json");
      const [head, data] = entries[at]!;
      const text = Buffer.from(change(data.toString()));
      entries[at] = [{ ...head, size: text.length }, text];
      Object.assign(
        manifest.entries.find((entry) => entry["path"] === "lab.json")!,
        { size: text.length, sha256: createHash("sha256").update(text).digest("hex") },
      );
    };

  it.each<[string, Parameters<typeof forged>[0], string]>([
    ["a path that goes up", addFile("hosts/../../x"), "points outside the lab"],
    ["an absolute path", addFile("/tmp/x"), "points outside the lab"],
    ["a Windows path", addFile("hosts\\x"), "points outside the lab"],
    ["a drive letter", addFile("C:/x"), "points outside the lab"],
    ["an absolute link", addLink("hosts/m1/root/l", "/etc"), "points outside its host"],
    ["a link that goes up too far", addLink("hosts/m1/root/l", "../../m2"), "points outside its host"],
    ["a link that goes down and up again", addLink("hosts/m1/root/l", "data/../../../.."), "points outside its host"],
    ["a link in the lab's own directories", addLink("journal-link", "hosts"), "points outside its host"],
    ["an absolute target that goes up", addLink("hosts/m1/root/l", "data", "/../../x"), "points outside its host"],
    [
      "an absolute target that is relative",
      addLink("hosts/m1/root/l", "data", "../../../x"),
      "points outside its host",
    ],
    ["a link in place of the run directory", addLink("run", ".", "/root"), "points outside its host"],
    ["a link in place of a host", addLink("hosts/m9", "m1"), "points outside its host"],
    [
      "a file below a link",
      (manifest, entries) => (
        addLink("hosts/m1/root/l", "data")(manifest, entries),
        addFile("hosts/m1/root/l/x")(manifest, entries)
      ),
      "listed before its parent directory",
    ],
    ["the same path twice", addFile("lab.json"), "duplicate entry"],
    [
      "content that differs from the manifest",
      (_, entries) => void entries.find(([head]) => head.path.endsWith("0.wal"))![1].fill(8),
      "its SHA-256",
    ],
    [
      "a file that is not in the manifest",
      (manifest) => void manifest.entries.pop(),
      "entries that are not in its manifest",
    ],
    ["a missing file", (_, entries) => void entries.pop(), "does not match its manifest"],
    [
      "a host path in lab.json that escapes the lab",
      replaceLabFile((text) => text.replaceAll('"m1"', '"../../m1"')),
      ".host: expected a host name",
    ],
    [
      "an address that is not on loopback",
      replaceLabFile((text) => text.replaceAll("127.0.7.1", "0.0.0.0")),
      ".address: expected an address on loopback",
    ],
    ["a null entry", (manifest) => void Object.assign(manifest, { entries: [null] }), "entries[0]: expected an object"],
    [
      "an object as a path",
      (manifest) => void Object.assign(manifest.entries[0]!, { path: { toString: 1 } }),
      "entries[0].path: expected a string",
    ],
    [
      "a deeply nested lab.json",
      replaceLabFile((text) => text.replace("{", `{"x":${"[".repeat(1e5)}${"]".repeat(1e5)},`)),
      "lab.json is nested more than 16 levels deep",
    ],
    ["another format", (manifest) => void Object.assign(manifest, { format: "x" }), "not a saved lab"],
    [
      "a later version of the format",
      (manifest) => void Object.assign(manifest, { version: 2 }),
      "was written by a later release of Quorum Lab",
    ],
  ])("is refused with %s, and leaves nothing", async (_, change, words) => {
    const file = await forged(change);
    await expect(catalog.import(file, "evil")).rejects.toMatchObject({
      code: "bad-archive",
      message: expect.stringContaining(words),
    });
    expect(readdirSync(catalog.directory)).toEqual(["good"]);
    expect(existsSync(join(base, "x"))).toBe(false);
  });
  it.runIf(process.platform === "linux")(
    "is named in the error if the disk is full, and leaves nothing behind",
    async () => {
      const target = join(base, "full.qlab");
      symlinkSync("/dev/full", `${target}.part`);
      await expect(catalog.save(furnished("good"), target)).rejects.toThrow(
        `${target} cannot be written: no space left on device`,
      );
      expect(readdirSync(base).filter((name) => name.startsWith("full"))).toEqual([]);
    },
  );
  it("is rejected if it is not an archive, is truncated or is damaged", async () => {
    const { path } = await catalog.save(furnished("good"));
    const whole = readFileSync(path);
    const broken = join(base, "broken");
    for (const [data, words] of [
      [Buffer.from("hello"), "not a gzip file"],
      [whole.subarray(0, whole.length / 2), /is truncated|not a gzip file/],
      [gzipSync("hello".repeat(1000)), "not a tar archive"],
      [gzipSync(""), "does not begin with manifest.json"],
    ] as const) {
      writeFileSync(broken, data);
      await expect(catalog.import(broken, "x")).rejects.toMatchObject({
        code: "bad-archive",
        message: typeof words === "string" ? expect.stringContaining(words) : expect.stringMatching(words),
      });
    }
    await expect(catalog.import(join(base, "nowhere"), "x")).rejects.toThrow("no such file");
    await expect(catalog.import(base, "x")).rejects.toThrow("is a directory");
    expect(readdirSync(catalog.directory)).toEqual(["good"]);
    expect(lstatSync(catalog.directory).isDirectory()).toBe(true);
  });
});
