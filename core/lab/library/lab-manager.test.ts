import { X509Certificate } from "node:crypto";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { WindowSession } from "../ui-server/window-session.ts";
import type { BackendFrame } from "../../contract/protocol.ts";
import {
  LAB_TEMPLATES,
  type LabProgress,
  type LabShape,
  type LabSummary,
  type SavedLab,
} from "../../contract/labs/state.ts";
import { createLab, type Lab } from "../lab.ts";
import { type FakeMember, fakeMembers } from "../testing/fake-members.ts";
import { DIST } from "../testing/test-library.ts";
import { LabCatalog } from "./catalog.ts";
import type { Progress } from "./progress.ts";
import { LabManager } from "./lab-manager.ts";
import { LabPki, PKI } from "../../hosts/member/lab-pki.ts";
import { HostTree } from "../../hosts/files/host-tree.ts";

let base: string;
let catalog: LabCatalog;
let manager: LabManager;
let members: readonly FakeMember[];
let open: (directory: string, id: string) => Promise<Lab>;

beforeEach(async () => {
  base = mkdtempSync(join(tmpdir(), "quorum-desk-"));
  catalog = new LabCatalog({
    directory: join(base, "labs"),
    saved: join(base, "saved"),
    version: "0",
    now: () => Date.now(),
  });
  const fakes = fakeMembers();
  members = fakes.started;
  open = (directory, id) =>
    createLab({
      directory,
      id,
      otherBlocks: catalog.otherBlocks(id),
      keepsHistory: true,
      name: "lab",
      members: 1,
      version: "0",
      clock: nodeClock,
      spawnMember: fakes.spawn,
      etcdProgram: "/nowhere/etcd",
      programs: {},
    });
  manager = await LabManager.begin({ catalog, open, dist: DIST }, join(base, "lab"));
  manager.first.start();
});
afterEach(async () => {
  await manager.close();
  rmSync(base, { recursive: true, force: true });
});

const shape: LabShape = { ...LAB_TEMPLATES[0]!.shape, voters: 2 };

/** A window that records the messages that it receives. */
class TestWindow {
  readonly frames: BackendFrame[] = [];
  readonly session = new WindowSession(manager, (frame) => this.frames.push(frame));
  private next = 1;
  constructor() {
    this.session.start();
  }
  get shown(): string {
    const last = this.frames.findLast((frame) => frame.type === "snapshot");
    return last?.type === "snapshot" ? last.state.lab.name : "";
  }
  async ask<T = unknown>(name: string, args: unknown = {}): Promise<T> {
    const id = this.next++;
    await this.session.receive({ type: "command", id, name, args });
    const reply = this.frames.find((frame) => frame.type === "reply" && frame.id === id);
    if (reply?.type !== "reply") throw new Error("no reply");
    if (!reply.ok) throw Object.assign(new Error(reply.error.message), { code: reply.error.code });
    return reply.value as T;
  }
  async labs(): Promise<Record<string, string>> {
    const { labs } = await this.ask<{ labs: LabSummary[] }>("labs.list");
    return Object.fromEntries(
      labs.map((lab) => [lab.name, `${lab.state}${lab.shown ? ", shown" : ""}, ${lab.windows}`]),
    );
  }
}

it("saving a running lab does not change its faults or its stopped members", async () => {
  const window = new TestWindow();
  await expect.poll(() => manager.first.machine("m1").view().process).toBe("running");
  await window.ask("fault.disk", { host: "m1", kind: "slow-fsync", amount: 30 });
  await window.ask("member.stop", { host: "m1" });
  const faults = manager.first.faults.list();
  await window.ask("labs.save", { id: "~1", stopFirst: true });
  expect(manager.first.snapshot().state.faults).toEqual(faults);
  expect(members).toHaveLength(1);
});

it.each<[string, (window: TestWindow) => unknown]>([
  ["the user cancels it", (window) => window.ask("labs.cancel")],
  ["its window is closed", (window) => window.session.close()],
  ["the program exits", () => manager.close()],
])("opening a saved lab leaves nothing behind when %s", async (_, interrupt) => {
  const window = new TestWindow();
  const { path } = await catalog.save(catalog.create("gift", shape));
  const imports = vi.spyOn(catalog, "import");
  const asked = window.ask("labs.import", { path, name: "" }).catch(() => undefined);
  await interrupt(window);
  await expect(imports.mock.results[0]!.value).rejects.toThrow("aborted");
  await asked;
  expect(readdirSync(catalog.directory)).toEqual(["gift"]);
});

it.each([
  ["save", "saving", {}],
  ["clone", "cloning", { name: "copy" }],
] as const)("labs.%s has a progress, and a cancel leaves only the running lab", async (command, doing, args) => {
  const window = new TestWindow();
  const original = catalog[command].bind(catalog) as (...all: unknown[]) => Promise<never>;
  let shown: Promise<LabProgress> | undefined;
  vi.spyOn(catalog, command).mockImplementation((...all: unknown[]) => {
    const progress = all.pop() as Required<Progress>;
    const onProgress = (done: number, total: number): void => {
      progress.onProgress(done, total);
      // By then, a save has begun to write its file.
      if (done <= total / 2 || shown !== undefined) return;
      shown = window.ask("labs.progress");
      void window.ask("labs.cancel");
    };
    return original(...all, { ...progress, onProgress });
  });
  const asked = window.ask(`labs.${command}`, { id: "~1", stopFirst: true, ...args });
  await expect(asked).rejects.toThrow(`${doing} the lab was canceled`);
  const { done, total } = await shown!;
  expect(done / total).toBeGreaterThan(0.5);
  const files = [catalog.directory, catalog.saved].filter(existsSync).flatMap((path) => readdirSync(path));
  expect(files).toEqual([]);
  expect(await window.labs()).toEqual({ lab: "running, shown, 1" });
  expect(await window.ask("labs.progress")).toBeNull();
});

/** Starts to save the running lab, and holds the save once the lab has stopped. */
async function heldSave(window: TestWindow): Promise<{ saved: Promise<unknown>; release: () => void }> {
  const { promise: held, resolve: release } = Promise.withResolvers<void>();
  const original = catalog.save.bind(catalog);
  const save = vi.spyOn(catalog, "save").mockImplementation((...all) => held.then(() => original(...all)));
  await expect.poll(() => members.length).toBe(1);
  const saved = window.ask("labs.save", { id: "~1", stopFirst: true });
  await expect.poll(() => save.mock.calls.length).toBe(1);
  return { saved, release };
}

it("a window that opens during a save cannot change the lab, and then shows the restarted lab", async () => {
  const { saved, release } = await heldSave(new TestWindow());
  const reloaded = new TestWindow();
  await expect(reloaded.ask("member.start", { host: "m1" })).rejects.toThrow("being saved or cloned");
  await expect(reloaded.ask("fault.heal")).rejects.toThrow("being saved or cloned");
  await expect(reloaded.ask("terminal.open", { host: "m1", columns: 80, rows: 24 })).rejects.toThrow("being saved");
  expect(members).toHaveLength(1);
  release();
  await saved;
  await expect.poll(() => manager.first.machine("m1").view().process).toBe("running");
  await reloaded.ask("member.stop", { host: "m1" });
  expect(manager.first.machine("m1").view().process).not.toBe("running");
});

it("exiting cancels a save, and does not restart the lab", async () => {
  const { saved, release } = await heldSave(new TestWindow());
  const closed = manager.close();
  release();
  await Promise.all([closed, expect(saved).rejects.toThrow("saving the lab was canceled")]);
  expect(existsSync(catalog.saved) ? readdirSync(catalog.saved) : []).toEqual([]);
  expect(members).toHaveLength(1);
});

it("a canceled opening keeps the window's lab, and stops the other lab again", async () => {
  const window = new TestWindow();
  const asked = window.ask("labs.open", { id: catalog.create("second", shape), left: "stops" });
  await Promise.all([expect(asked).rejects.toThrow("opening the lab was canceled"), window.ask("labs.cancel")]);
  expect(await window.labs()).toEqual({ lab: "running, shown, 1", second: "stopped, 0" });
});

describe("several labs", () => {
  it("run side by side on their own addresses, and each window shows one", async () => {
    const window = new TestWindow();
    const other = new TestWindow();
    const { id } = await window.ask<{ id: string }>("labs.create", { name: "second", shape });
    expect(await window.labs()).toEqual({ lab: "running, shown, 2", second: "stopped, 0" });
    await window.ask("labs.open", { id, left: "runs" });
    expect([window.shown, other.shown]).toEqual(["second", "lab"]);
    expect(await window.labs()).toEqual({ lab: "running, 1", second: "running, shown, 1" });
    const urls = (one: TestWindow): string[] => {
      const last = one.frames.findLast((frame) => frame.type === "snapshot");
      return last?.type === "snapshot" ? last.state.members.map((member) => member.clientUrl) : [];
    };
    expect(urls(window)).toHaveLength(2);
    expect(urls(window).some((url) => urls(other).includes(url))).toBe(false);
    // a window's commands affect only its own lab
    await window.ask("member.kill", { host: "m2" });
    await expect(other.ask("member.kill", { host: "m2" })).rejects.toMatchObject({ code: "unknown-host" });
    const from = window.frames.findLastIndex((frame) => frame.type === "snapshot");
    await expect.poll(() => window.frames.slice(from).some((frame) => frame.type === "changes")).toBe(true);
    const seqs = window.frames.slice(from).flatMap((frame) => (frame.type === "reply" ? [] : [frame.seq]));
    expect(seqs).toEqual(seqs.map((_, at) => seqs[0]! + at));
  });

  it("are stopped when their last window requests it, and keep running while another shows them", async () => {
    const window = new TestWindow();
    const other = new TestWindow();
    const { id } = await window.ask<{ id: string }>("labs.create", { name: "second", shape });
    await window.ask("labs.open", { id, left: "stops" });
    expect(await window.labs()).toMatchObject({ lab: "running, 1" });
    await other.ask("labs.open", { id, left: "stops" });
    expect(await window.labs()).toMatchObject({ lab: "stopped, 0", second: "running, shown, 2" });
    expect(members[0]!.signals).toContain("SIGTERM");
    // a new window starts with a running lab
    expect(new TestWindow().shown).toBe("second");
    const { labs } = await window.ask<{ labs: LabSummary[] }>("labs.list");
    await window.ask("labs.open", { id: labs.find((lab) => lab.name === "lab")!.id, left: "runs" });
    expect(window.shown).toBe("lab");
  });

  it("are neither stopped nor deleted while a window shows them", async () => {
    const window = new TestWindow();
    const { id } = await window.ask<{ id: string }>("labs.create", { name: "second", shape });
    await window.ask("labs.open", { id, left: "runs" });
    await expect(window.ask("labs.delete", { id, confirm: "second" })).rejects.toMatchObject({ code: "lab-shown" });
    await expect(window.ask("labs.stop", { id })).rejects.toMatchObject({ code: "lab-shown" });
    await window.ask("labs.open", { id: "~1", left: "runs" });
    await expect(window.ask("labs.delete", { id, confirm: "x" })).rejects.toThrow("does not match the lab name second");
    expect(await window.labs()).toMatchObject({ second: "running, 0" });
    await window.ask("labs.delete", { id, confirm: "second" });
    expect(await window.labs()).toEqual({ lab: "running, shown, 1" });
    await expect(window.ask("labs.delete", { id: "~1", confirm: "lab" })).rejects.toThrow();
    expect(existsSync(join(base, "lab", "lab.json"))).toBe(true);
  });

  it("are cloned while running only if they may be stopped, and then restart with their windows", async () => {
    const window = new TestWindow();
    await window.ask("terminal.open", { host: "m1", columns: 80, rows: 24 });
    await expect(window.ask("labs.clone", { id: "~1", name: "copy", stopFirst: false })).rejects.toMatchObject({
      code: "lab-running",
    });
    // read them now: while the lab is stopped for cloning, another lab on this computer may take them
    const [original] = catalog.fileOf("~1").addresses;
    const { id } = await window.ask<{ id: string }>("labs.clone", { id: "~1", name: "copy", stopFirst: true });
    expect(members[0]!.signals).toContain("SIGTERM");
    expect(window.shown).toBe("lab");
    await expect(window.ask("labs.clone", { id: "~1", name: "copy", stopFirst: true })).rejects.toThrow(
      "already exists",
    );
    expect(members).toHaveLength(2);
    const { path } = await window.ask<{ path: string }>("labs.save", { id: "~1", stopFirst: true });
    expect(path).toMatch(/\.qlab$/);
    await window.ask("labs.import", { path, name: "from a file" });
    await window.ask("labs.open", { id, left: "runs" });
    expect(await window.labs()).toEqual({ lab: "running, 0", copy: "running, shown, 1", "from a file": "stopped, 0" });
    // the clone's members listen on other addresses, but still use their stored peer URLs
    const [copy] = catalog.fileOf(id).addresses;
    expect(copy!.address).not.toBe(catalog.fileOf("~1").addresses[0]!.address);
    const config = readFileSync(join(catalog.directoryOf(id), "hosts/m1/etc/etcd/etcd.conf.yml"), "utf8");
    expect(config).toContain(`listen-client-urls: http://${copy!.address}:2379`);
    expect(config).toContain(`initial-cluster: m1=http://${original!.address}:2380`);
  });

  it("can be renamed while running, and every window is notified", async () => {
    const window = new TestWindow();
    await window.ask("labs.rename", { id: "~1", name: "mine" });
    await expect
      .poll(() =>
        window.frames.some(
          (frame) =>
            frame.type === "changes" &&
            frame.changes.some((change) => change.type === "lab" && change.lab.name === "mine"),
        ),
      )
      .toBe(true);
    expect(catalog.fileOf("~1").name).toBe("mine");
  });

  it("counts a running lab as used until a window leaves it", async () => {
    const window = new TestWindow();
    const { id } = await window.ask<{ id: string }>("labs.create", { name: "other", shape });
    const leftAt = Date.now() + 3_600_000;
    const now = vi.spyOn(nodeClock, "now").mockReturnValue(leftAt);
    await window.ask("labs.open", { id, left: "runs" }).finally(() => now.mockRestore());
    expect(catalog.fileOf("~1").usedAt).toBe(leftAt);
  });

  it("lists the saved labs, and opens one by its name, by a quoted path and from the home directory", async () => {
    const window = new TestWindow();
    expect(await window.ask("labs.saved")).toEqual({ files: [] });
    const { path } = await catalog.save(catalog.create("kept", shape), undefined, ".qlab");
    writeFileSync(join(catalog.saved, "notes.txt"), "");
    const { files } = await window.ask<{ files: SavedLab[] }>("labs.saved");
    expect(files).toMatchObject([{ path }]);
    onTestFinished(() => void vi.unstubAllEnvs());
    for (const variable of ["HOME", "USERPROFILE"]) vi.stubEnv(variable, base);
    for (const typed of [files[0]!.name, `"${path}"`, ` '${path}' `, `~/saved/${files[0]!.name}`])
      expect(await window.ask("labs.import", { path: typed, name: "" })).toHaveProperty("id");
    await expect(window.ask("labs.import", { path: "gone.qlab", name: "" })).rejects.toThrow(
      `${join(catalog.saved, "gone.qlab")}: no such file`,
    );
  });

  it("rejects invalid requests from a window", async () => {
    const window = new TestWindow();
    for (const [name, args] of [
      ["labs.create", { name: "a/b", shape }],
      ["labs.create", { name: "a", shape: { ...shape, voters: 12 } }],
      ["labs.open", { id: "../x", left: "runs" }],
      ["labs.delete", { id: "..", confirm: "x" }],
      ["labs.import", { path: "a\0.qlab", name: "" }],
    ] as const) {
      await expect(window.ask(name, args)).rejects.toMatchObject({ code: "bad-argument" });
    }
    await expect(window.ask("labs.open", { id: "nobody", left: "runs" })).rejects.toMatchObject({
      code: "unknown-lab",
    });
  });
});

describe("host provisioning", () => {
  const furnished = async (one: LabShape): Promise<Lab> => {
    const id = catalog.create("furnished", one);
    const lab = await open(catalog.directoryOf(id), id);
    return lab;
  };
  const text = (lab: Lab, host: string, path: string): string =>
    readFileSync(lab.machine(host).files.real(path), "utf8");

  it("learners join an existing cluster, spare hosts have no etcd, and only voters are enabled", async () => {
    const lab = await furnished({
      voters: 2,
      learners: 2,
      spare: 1,
      tls: false,
      auth: true,
      etcd: "3.7",
      flags: "3.6",
      flavour: "systemd",
      kubernetes: false,
      kubernetesVersion: "1.36",
    });
    expect(text(lab, "m4", "/etc/etcd/etcd.conf.yml")).toMatch(
      /initial-cluster: m1=\S+,m2=\S+,m3=\S+,m4=\S+\n[^]*initial-cluster-state: existing/,
    );
    expect(text(lab, "m1", "/etc/etcd/etcd.conf.yml")).toMatch(
      /initial-cluster: m1=[^,]+,m2=[^,]+\n[^]*initial-cluster-state: new\nmax-learners: 2/,
    );
    expect(text(lab, "m1", "/etc/profile.d/etcdctl.sh")).toContain("ETCDCTL_USER=root:");
    expect(
      lab
        .machine("m5")
        .services.list()
        .map((unit) => unit.name),
    ).toEqual(["cron.service"]);
    expect(lab.snapshot().state.members.map((member) => member.spare ?? false)).toEqual([
      false,
      false,
      false,
      false,
      true,
    ]);
    expect(existsSync(lab.machine("m5").files.real("/root/etcd"))).toBe(true);
    expect(lab.machine("m5").dataDirectory()).toBe("/var/lib/etcd");
    expect(
      lab.hosts
        .filter((host) => host.services.list().some((unit) => unit.name === "etcd.service" && unit.enabled))
        .map((host) => host.name),
    ).toEqual(["m1", "m2"]);
    await lab.close("discard");
  });
  it("with TLS all URLs are https, with 3.4 flags the unit has all settings, and etcdctl is set up", async () => {
    const lab = await furnished({
      voters: 2,
      learners: 0,
      spare: 0,
      tls: true,
      auth: false,
      etcd: "3.7",
      flags: "3.4",
      flavour: "systemd",
      kubernetes: false,
      kubernetesVersion: "1.36",
    });
    const host = lab.machine("m1");
    expect(host.access).toEqual({
      url: `https://${host.address}:2379`,
      tls: { ca: PKI.ca, cert: PKI.clientCert, key: PKI.clientKey },
      startupCas: text(lab, "m1", PKI.ca),
    });
    expect(host.view().peerUrl).toBe(`https://${host.address}:2380`);
    expect(existsSync(host.files.real("/etc/etcd/etcd.conf.yml"))).toBe(false);
    expect(text(lab, "m1", "/etc/systemd/system/etcd.service")).not.toContain("http:");
    expect(host.services.status("etcd").command).toMatch(
      /--listen-client-urls https:\S+ .*--client-cert-auth .*--enable-v2=true --logger zap/,
    );
    expect(text(lab, "m1", "/etc/profile.d/etcdctl.sh")).toContain(`ETCDCTL_CACERT=${PKI.ca}`);
    const certificate = new X509Certificate(text(lab, "m2", PKI.peerCert));
    for (const name of ["m2", "host2", "localhost"]) expect(certificate.checkHost(name)).toBe(name);
    expect(certificate.verify(new X509Certificate(text(lab, "m1", PKI.ca)).publicKey)).toBe(true);
    await lab.close("discard");
  });
  it("certificates are reissued for a host's new address, unless the user replaced them", async () => {
    const lab = await furnished({
      voters: 2,
      learners: 0,
      spare: 0,
      tls: true,
      auth: false,
      etcd: "3.7",
      flags: "3.6",
      flavour: "systemd",
      kubernetes: false,
      kubernetesVersion: "1.36",
    });
    const pki = LabPki.open(lab.directory, () => Date.now());
    const { files } = lab.machine("m1");
    const before = new X509Certificate(text(lab, "m1", PKI.serverCert));
    pki.readdress(files, "127.0.39.1");
    const after = new X509Certificate(text(lab, "m1", PKI.serverCert));
    expect(after.checkIP("127.0.39.1")).toBe("127.0.39.1");
    expect(after.checkIP(lab.machine("m1").address)).toBe(lab.machine("m1").address);
    expect([after.validTo, after.checkHost("m1")]).toEqual([before.validTo, "m1"]);
    const foreign = mkdtempSync(join(base, "foreign-"));
    writeFileSync(join(foreign, "x"), "");
    const tree = new HostTree(foreign);
    LabPki.open(foreign, () => Date.now()).furnish(tree, {
      host: "m1",
      address: "127.0.1.1",
      clientPort: 1,
      peerPort: 2,
      apiserverPort: 6443,
    });
    const theirs = readFileSync(tree.real(PKI.serverCert), "utf8");
    writeFileSync(files.real(PKI.serverCert), theirs);
    pki.readdress(files, "127.0.38.1");
    expect(text(lab, "m1", PKI.serverCert)).toBe(theirs);
    await lab.close("discard");
  });
});
