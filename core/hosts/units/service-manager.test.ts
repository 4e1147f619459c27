/** Tests the service lifecycle, unit loading and the journal. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { ManualClock } from "../../base/platform/testing/manual-clock.ts";
import { HostTree } from "../files/host-tree.ts";
import { Journal } from "./journal.ts";
import { ServiceManager } from "./service-manager.ts";
import type { RunningService, ServiceExit } from "./service-runner.ts";

/** What the next service reports as `loaded`. */
let loading: Promise<void> | undefined;

class Fake implements RunningService {
  readonly pid = 42;
  readonly loaded = loading;
  readonly ready: Promise<void>;
  readonly ended: Promise<ServiceExit>;
  becomeReady!: () => void;
  end!: (end: ServiceExit) => void;
  constructor() {
    this.ready = new Promise((resolve) => (this.becomeReady = resolve));
    this.ended = new Promise((resolve) => (this.end = resolve));
  }
  status(): string {
    return "fine";
  }
  stop(): void {
    this.end({ code: null, signal: "SIGTERM", failure: "" });
  }
  signal(signal: NodeJS.Signals): boolean {
    this.end({ code: null, signal, failure: "" });
    return true;
  }
}

let directory: string;
let manager: ServiceManager;
let clock: ManualClock;
let journal: Journal;
let started: Fake[];

function unit(name: string, text: string): void {
  writeFileSync(join(directory, "host/etc/systemd/system", name), text);
}
const settle = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "quorum-services-"));
  mkdirSync(join(directory, "host/etc/systemd/system"), { recursive: true });
  unit(
    "etcd.service",
    "[Unit]\nDescription=store\n[Service]\nExecStart=/usr/local/bin/etcd\n[Install]\nWantedBy=multi-user.target\n",
  );
  clock = new ManualClock();
  started = [];
  loading = undefined;
  const tree = new HostTree(join(directory, "host"));
  journal = new Journal(join(directory, "journal.jsonl"), clock);
  manager = new ServiceManager({
    tree,
    journal,
    clock,
    startProgram: (command) => {
      if (!command[0]!.endsWith("etcd")) return undefined;
      const fake = new Fake();
      started.push(fake);
      return fake;
    },
    onChange: () => undefined,
  });
});
afterEach(() => {
  journal.flush();
  rmSync(directory, { recursive: true, force: true });
});

describe("a service", () => {
  it("is activating until it is ready, then active, then inactive", async () => {
    const start = manager.start("etcd");
    expect(manager.status("etcd").activity).toBe("activating");
    started[0]!.becomeReady();
    await start;
    expect(manager.status("etcd.service")).toMatchObject({ activity: "active", pid: 42, statusText: "fine" });
    await manager.stop("etcd");
    expect(manager.status("etcd")).toMatchObject({ activity: "inactive", pid: null });
  });
  it("is not started by a start that waited for a killed process while the host shut down", async () => {
    void manager.start("etcd");
    manager.kill("etcd", "SIGKILL");
    await Promise.all([manager.start("etcd"), manager.close(0)]);
    expect(started).toHaveLength(1);
  });
  it("that is killed is failed, reports how, and stays down without a restart policy", async () => {
    void manager.start("etcd");
    started[0]!.becomeReady();
    await settle();
    manager.kill("etcd", "SIGKILL");
    await settle();
    expect(manager.status("etcd")).toMatchObject({ activity: "failed", result: "code=killed, status=9/KILL" });
    clock.advanceSync(60_000);
    expect(started).toHaveLength(1);
  });
  it("that ignores a stop request is eventually killed, and its journal says why", async () => {
    void manager.start("etcd");
    started[0]!.becomeReady();
    await settle();
    started[0]!.stop = () => started[0]!.end({ code: null, signal: "SIGKILL", failure: "", overdue: true });
    await manager.stop("etcd");
    expect(manager.status("etcd")).toMatchObject({ activity: "failed", result: "code=killed, status=9/KILL" });
    expect((await journal.read("etcd.service")).map((line) => line.text)).toContain(
      "etcd.service: State 'stop-sigterm' timed out. Killing.",
    );
  });
  it("fails to start if it exits before it is ready", async () => {
    const start = manager.start("etcd");
    started[0]!.end({ code: 1, signal: null, failure: "" });
    await expect(start).rejects.toThrow("Job for etcd.service failed");
    expect((await journal.read("etcd.service")).map((line) => line.text)).toContain(
      "etcd.service: Main process exited, code=exited, status=1/FAILURE",
    );
  });
  it("fails to start however slowly it loads before it exits", async () => {
    loading = new Promise(() => undefined);
    const start = manager.start("etcd");
    await settle();
    clock.advanceSync(60_000);
    await settle();
    started[0]!.end({ code: 1, signal: null, failure: "" });
    await expect(start).rejects.toThrow("Job for etcd.service failed");
  });
  it("returns from a start when readiness takes too long, and keeps running", async () => {
    const start = manager.start("etcd");
    await settle();
    clock.advanceSync(20_000);
    await start;
    expect(manager.status("etcd").activity).toBe("activating");
  });
  it("is restarted according to its policy, up to the start limit", async () => {
    unit("etcd.service", "[Service]\nExecStart=/usr/local/bin/etcd\nRestart=always\nRestartSec=1\n");
    manager.reload();
    void manager.start("etcd");
    for (let count = 0; count < 8; count++) {
      started.at(-1)!.end({ code: 1, signal: null, failure: "" });
      await settle();
      clock.advanceSync(1000);
    }
    expect(started).toHaveLength(5);
    expect(manager.status("etcd").activity).toBe("failed");
    manager.resetFailed("etcd");
    void manager.start("etcd");
    expect(started).toHaveLength(6);
  });
  it("that is signaled to terminate has not failed, and is not restarted", async () => {
    unit("etcd.service", "[Service]\nExecStart=/usr/local/bin/etcd\nRestart=on-failure\n");
    manager.reload();
    void manager.start("etcd");
    started[0]!.becomeReady();
    await settle();
    manager.kill("etcd", "SIGTERM");
    await settle();
    clock.advanceSync(10_000);
    expect(manager.status("etcd")).toMatchObject({ activity: "inactive", outcome: "success" });
    expect(started).toHaveLength(1);
  });
  it("is not restarted when it was stopped", async () => {
    unit("etcd.service", "[Service]\nExecStart=/usr/local/bin/etcd\nRestart=always\n");
    manager.reload();
    void manager.start("etcd");
    await manager.stop("etcd");
    clock.advanceSync(10_000);
    expect(started).toHaveLength(1);
  });
});

describe("units", () => {
  it("are reloaded by daemon-reload, and reported as stale until then", () => {
    unit("etcd.service", "[Service]\nExecStart=/usr/local/bin/etcd --name other\n");
    expect(manager.status("etcd")).toMatchObject({ stale: true, command: "/usr/local/bin/etcd" });
    manager.reload();
    expect(manager.status("etcd")).toMatchObject({ stale: false, command: "/usr/local/bin/etcd --name other" });
  });
  it("that cannot be read, or name no program, fail to start", async () => {
    unit("bad.service", "[Service]\nnonsense\n");
    unit("gone.service", "[Service]\nExecStart=/usr/bin/gone\n");
    manager.reload();
    await expect(manager.start("bad")).rejects.toThrow("Unit bad.service has a bad unit file setting.");
    await expect(manager.start("gone")).rejects.toThrow("failed");
    expect(manager.status("gone").result).toBe("code=exited, status=203/EXEC");
    await expect(manager.start("nosuch")).rejects.toMatchObject({ code: 5 });
  });
  it("that are invalid are rejected, and their running processes continue", async () => {
    void manager.start("etcd");
    started[0]!.becomeReady();
    await settle();
    mkdirSync(join(directory, "host/etc/systemd/system/etcd.service.d"));
    unit("etcd.service.d/more.conf", "[Service]\nExecStart=/usr/local/bin/etcd --name other\n");
    manager.reload();
    await expect(manager.restart("etcd")).rejects.toThrow("Unit etcd.service has a bad unit file setting.");
    expect(manager.status("etcd")).toMatchObject({ activity: "active", pid: 42, flaw: { state: "bad-setting" } });
    expect((await journal.read("etcd.service")).at(-1)!.text).toBe(
      "etcd.service: Service has more than one ExecStart= setting, which is only allowed for Type=oneshot services. Refusing.",
    );
    unit("etcd.service.d/more.conf", "[Service]\nExecStart=\nExecStart=/usr/local/bin/etcd --name other\n");
    manager.reload();
    expect(manager.status("etcd")).toMatchObject({ command: "/usr/local/bin/etcd --name other" });
    expect(manager.status("etcd").flaw).toBeUndefined();
  });
  // the messages of systemd-analyze in systemd 252
  it.each([
    [
      "[Service]\nExecStrat=/a\nExecStart=/a\nType=notfy\nRestart=allways\nRestartSec=abc\n",
      true,
      [
        "F:2: Unknown key 'ExecStrat' in section [Service], ignoring.",
        "F:4: Failed to parse service type, ignoring: notfy",
        "F:5: Failed to parse service restart specifier, ignoring: allways",
        "F:6: Failed to parse sec value, ignoring: abc",
      ],
    ],
    [
      "foo=bar\n[Service]\nnonsense\nExecStart=/a\n[Sevice]\nA=b\n[X-My]\nA=b\n",
      true,
      [
        "F:1: Assignment outside of section. Ignoring.",
        "F:3: Missing '=', ignoring line.",
        "F:5: Unknown section 'Sevice'. Ignoring.",
      ],
    ],
    [
      "[Service]\nType=simple\n",
      false,
      [
        "x.service: Service has no ExecStart=, ExecStop=, or SuccessAction=. Refusing.",
        "Unit x.service has a bad unit file setting.",
      ],
    ],
    [
      "[Service]\nType=oneshot\nRestart=always\nExecStart=/a\n",
      false,
      [
        "x.service: Service has Restart= set to either always or on-success, which isn't allowed for Type=oneshot services. Refusing.",
        "Unit x.service has a bad unit file setting.",
      ],
    ],
    [
      "[Service\nExecStart=/a\n",
      false,
      [
        "F:1: Invalid section header '[Service'",
        "Unit x.service failed to load properly, please adjust/correct and reload service manager: Bad message",
      ],
    ],
  ])("are verified: %j", (text, sound, complaints) => {
    unit("x.service", text);
    expect(manager.verify("/etc/systemd/system/x.service")).toMatchObject({
      sound,
      complaints: complaints.map((line) => line.replace("F:", "/etc/systemd/system/x.service:")),
    });
  });
  it("are enabled by a symbolic link, which the status shows", () => {
    manager.setEnabled("etcd", true);
    expect(manager.status("etcd").enabled).toBe(true);
    manager.setEnabled("etcd", false);
    expect(manager.status("etcd").enabled).toBe(false);
  });
});

describe("the journal", () => {
  it("can be reopened, without a torn line", async () => {
    journal.add("etcd.service", 1, "kept");
    journal.flush();
    writeFileSync(join(directory, "journal.jsonl"), '{"at":1,"unit":"etcd.se', { flag: "a" });
    const again = new Journal(join(directory, "journal.jsonl"), clock);
    expect((await again.read()).map((line) => line.text)).toEqual(["kept"]);
  });
});

describe("the next start of a service", () => {
  it("has its environment files read, and its specifiers and variables expanded", () => {
    mkdirSync(join(directory, "host/etc/default"));
    writeFileSync(join(directory, "host/etc/default/etcd"), "ETCD_DATA_DIR=/srv/etcd\nARGS=--name one\n");
    unit(
      "etcd.service",
      "[Service]\nEnvironment=ETCD_DATA_DIR=/var/lib/etcd\nEnvironmentFile=-/etc/default/%p\nExecStart=/usr/bin/etcd $ARGS\n",
    );
    expect(manager.nextStart("etcd")).toMatchObject({
      command: ["/usr/bin/etcd", "--name", "one"],
      environment: { ETCD_DATA_DIR: "/srv/etcd" },
    });
  });
});
