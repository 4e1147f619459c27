import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { ManualClock } from "../base/platform/testing/manual-clock.ts";
import { type RunResult, runLines, smallWorld, type SmallWorld } from "../userland/testing/small-world.ts";
import { HostScripts } from "../hosts/units/host-scripts.ts";
import { HostTree } from "../hosts/files/host-tree.ts";
import { Journal } from "../hosts/units/journal.ts";
import { ServiceManager } from "../hosts/units/service-manager.ts";

let world: SmallWorld;
let tree: HostTree;
let clock: ManualClock;
let journal: Journal;
let manager: ServiceManager;
let scripts: HostScripts;

function file(name: string, text: string, mode = 0o644): void {
  mkdirSync(dirname(tree.real(name)), { recursive: true });
  writeFileSync(tree.real(name), text, { mode });
}
const unit = (name: string, text: string): void => file(`/etc/systemd/system/${name}`, text);
const read = (name: string): string => (existsSync(tree.real(name)) ? readFileSync(tree.real(name), "utf8") : "");
const output = async (name: string): Promise<string[]> => (await journal.read(name)).map((line) => line.text);
async function until(what: () => boolean): Promise<void> {
  while (!what()) await new Promise((resolve) => setImmediate(resolve));
}

beforeEach(() => {
  world = smallWorld();
  const host = world.host("m1")!;
  tree = new HostTree(host.files.root);
  clock = new ManualClock(1_000_000);
  journal = new Journal(`${world.directory}/journal.jsonl`, clock);
  scripts = new HostScripts({ host, tree, clock, world: () => world });
  manager = new ServiceManager({
    tree,
    journal,
    clock,
    hostName: () => "m1",
    onChange: () => undefined,
    startProgram: (command, environment, cwd, log, how) => scripts.start(command, environment, cwd, log, how),
  });
});
afterEach(async () => {
  await manager.close(0);
  journal.flush();
  world.remove();
});

describe("a script as a service", () => {
  it("runs in the host's shell with the unit's environment, and its output appears in the journal", async () => {
    file(
      "/usr/local/bin/backup.sh",
      '#!/bin/bash\necho "to $TARGET as $1 on $(hostname)"\netcdctl snapshot save $TARGET > /dev/null\necho "$TARGET" > /root/done\n',
      0o755,
    );
    file("/etc/default/backup", "TARGET=/var/backups/%\n");
    unit(
      "backup.service",
      "[Unit]\nDescription=backup of %H\n[Service]\nType=oneshot\nEnvironmentFile=/etc/default/backup\nExecStart=/usr/local/bin/backup.sh %n\n",
    );
    manager.reload();
    await manager.start("backup");
    expect(read("/root/done")).toBe("/var/backups/%\n");
    expect(world.calls).toEqual(["etcdctl snapshot save /var/backups/%"]);
    expect(manager.status("backup")).toMatchObject({
      activity: "inactive",
      result: "code=exited, status=0/SUCCESS",
      fileState: "static",
    });
    expect(await output("backup.service")).toEqual([
      "Starting backup.service - backup of m1...",
      "to /var/backups/% as backup.service on m1",
      "backup.service: Deactivated successfully.",
      "Finished backup.service - backup of m1.",
    ]);
    expect(scripts.processes()).toEqual([]);
  });
  it("that fails, is missing or is not executable fails its unit", async () => {
    file("/root/plain.sh", "echo x\n");
    unit("fails.service", "[Service]\nType=oneshot\nExecStart=/bin/sh -c 'echo no; exit 3'\n");
    unit("missing.service", "[Service]\nType=oneshot\nExecStart=/root/none.sh\n");
    unit("plain.service", "[Service]\nType=oneshot\nExecStart=/root/plain.sh\n");
    manager.reload();
    await expect(manager.start("fails")).rejects.toThrow("Job for fails.service failed");
    expect(manager.status("fails").result).toBe("code=exited, status=3/NOTIMPLEMENTED");
    await expect(manager.start("missing")).rejects.toThrow("failed");
    expect(manager.status("missing").result).toContain("203/EXEC: No such file");
    await expect(manager.start("plain")).rejects.toThrow("failed");
    expect(manager.status("plain").result).toContain("203/EXEC: Permission denied");
  });
  it("runs ExecStartPre and ExecStartPost, and ignores a failure with the - prefix", async () => {
    unit(
      "a.service",
      "[Service]\nType=oneshot\nExecStartPre=-/bin/false\nExecStartPre=/bin/sh -c 'echo 1 >> /root/log'\nExecStart=/bin/sh -c 'echo 2 >> /root/log'\nExecStart=/bin/sh -c 'echo 3 >> /root/log'\nExecStartPost=/bin/sh -c 'echo 4 >> /root/log'\nRemainAfterExit=yes\n",
    );
    unit("b.service", "[Service]\nExecStartPre=/bin/false\nExecStart=/bin/sh -c 'echo 9 >> /root/log'\n");
    manager.reload();
    await manager.start("a");
    expect(manager.status("a")).toMatchObject({ activity: "active", substate: "exited" });
    await expect(manager.start("b")).rejects.toThrow("failed");
    expect(read("/root/log")).toBe("1\n2\n3\n4\n");
  });
  it("runs until it is stopped, and is listed as a process meanwhile", async () => {
    file("/etc/passwd", "etcd:x:998:998::/:/bin/sh\n");
    unit(
      "loop.service",
      "[Service]\nUser=etcd\nExecStart=/bin/sh -c 'while true; do echo x > /tmp/beat; sleep 1000; done'\n",
    );
    manager.reload();
    await manager.start("loop");
    await until(() => read("/tmp/beat") !== "");
    expect(scripts.processes()).toMatchObject([
      { user: "etcd", command: "/bin/sh -c while true; do echo x > /tmp/beat; sleep 1000; done" },
    ]);
    await manager.stop("loop");
    expect(manager.status("loop").activity).toBe("inactive");
  });
  it("takes drop-ins, and is not started while it is masked", async () => {
    unit(
      "a.service",
      "[Service]\nType=oneshot\nExecStart=/bin/sh -c 'echo $$WORD > /root/out'\nEnvironment=WORD=one\n",
    );
    file("/etc/systemd/system/a.service.d/10-word.conf", "[Service]\nEnvironment=WORD=two\n");
    manager.reload();
    await manager.start("a");
    expect(read("/root/out")).toBe("two\n");
    expect(manager.files("a").map((one) => one.file)).toEqual([
      "/etc/systemd/system/a.service",
      "/etc/systemd/system/a.service.d/10-word.conf",
    ]);
    file("/etc/systemd/system/a.service.d/20-more.conf", "[Service]\nEnvironment=WORD=three\n");
    expect(manager.status("a").stale).toBe(true);
    expect(() => manager.setMasked("a", true)).toThrow("already exists");
    manager.setMasked("other", true);
    expect(manager.status("other").fileState).toBe("masked");
    await expect(manager.start("other")).rejects.toThrow("is masked");
  });
});

describe("a timer", () => {
  const backup = "[Service]\nType=oneshot\nExecStart=/bin/sh -c 'echo run >> /root/log'\n";
  const runs = (): number => read("/root/log").split("\n").length - 1;

  it("starts its unit at calendar times, and reports the next one", async () => {
    unit("backup.service", backup);
    unit("backup.timer", "[Timer]\nOnCalendar=*:0/10\n[Install]\nWantedBy=timers.target\n");
    manager.reload();
    expect(manager.setEnabled("backup.timer", true)).toEqual(["/etc/systemd/system/timers.target.wants/backup.timer"]);
    await manager.start("backup.timer");
    // the test clock starts 1000 s after the Unix epoch
    expect(manager.status("backup.timer")).toMatchObject({
      activity: "active",
      substate: "waiting",
      timer: { triggers: "backup.service", next: 1_200_000, last: null },
    });
    expect(manager.status("backup")).toMatchObject({ triggeredBy: ["backup.timer"] });
    clock.advanceSync(200_000);
    await until(() => runs() === 1 && manager.status("backup").activity === "inactive");
    expect(manager.status("backup.timer").timer).toEqual({
      triggers: "backup.service",
      next: 1_800_000,
      last: 1_200_000,
    });
    await manager.stop("backup.timer");
    clock.advanceSync(10_000_000);
    expect(manager.status("backup.timer").activity).toBe("inactive");
    expect(runs()).toBe(1);
  });
  it("counts from its own start and then from each run of its unit", async () => {
    unit("backup.service", backup);
    unit("backup.timer", "[Timer]\nOnActiveSec=5s\nOnUnitActiveSec=1min\n");
    manager.reload();
    await manager.start("backup.timer");
    for (const [wait, count] of [
      [5000, 1],
      [60_000, 2],
      [60_000, 3],
    ] as const) {
      clock.advanceSync(wait);
      await until(() => runs() === count && manager.status("backup").activity === "inactive");
    }
  });
  it("stops with its host, even while its unit runs, and starts again with it", async () => {
    unit("backup.service", "[Service]\nType=oneshot\nExecStart=/bin/sh -c 'echo run >> /root/log; sleep 1000'\n");
    unit("backup.timer", "[Timer]\nOnActiveSec=5s\nOnUnitActiveSec=1min\n[Install]\nWantedBy=timers.target\n");
    manager.reload();
    manager.setEnabled("backup.timer", true);
    await manager.start("backup.timer");
    clock.advanceSync(5000);
    await until(() => runs() === 1);
    await manager.close(0);
    await until(() => manager.status("backup").activity !== "activating");
    expect(manager.status("backup.timer")).toMatchObject({ activity: "inactive", timer: { next: null } });
    clock.advanceSync(600_000);
    await new Promise((resolve) => setTimeout(resolve, 50));
    expect(runs()).toBe(1);
    await Promise.all(manager.startEnabled());
    clock.advanceSync(60_000);
    await until(() => runs() === 2);
  });
  it("catches up on missed runs only if configured to", async () => {
    unit("backup.service", backup);
    unit("backup.timer", "[Timer]\nOnCalendar=hourly\nPersistent=true\n");
    manager.reload();
    await manager.start("backup.timer");
    await manager.stop("backup.timer");
    clock.advanceSync(7_200_000);
    await manager.start("backup.timer");
    clock.advanceSync(0);
    await until(() => runs() === 1 && manager.status("backup").activity === "inactive");
    expect(manager.status("backup.timer").timer!.next).toBe(10_800_000);
  });
  it("without a time, or with nothing to start, does not start", async () => {
    unit("a.service", backup);
    unit("a.timer", "[Timer]\n");
    unit("b.timer", "[Timer]\nOnCalendar=daily\n");
    manager.reload();
    await expect(manager.start("a.timer")).rejects.toThrow("Unit a.timer has a bad unit file setting.");
    expect((await journal.read("a.timer")).at(-1)!.text).toBe("a.timer: Timer unit lacks value setting. Refusing.");
    await expect(manager.start("b.timer")).rejects.toThrow("b.service to trigger not loaded");
  });
});

describe("systemd-run", () => {
  const run = (...lines: string[]): Promise<RunResult> => {
    const host = { ...world.host("m1")!, services: manager };
    return runLines({ ...world, host: () => host }, ...lines);
  };
  it("creates a unit that is removed when it exits, and kept when it fails", async () => {
    const ran = await run(
      "systemd-run --wait -u hello -E WHO=you -d sh -c 'echo \"$WHO $1 in $PWD\"' x '$HOME 5%'; echo $?; systemctl is-active hello",
      "systemd-run -q --wait --unit=fails sh -c 'exit 3'; echo $?; systemctl is-failed fails; systemctl reset-failed fails; systemctl status fails",
    );
    expect(ran.out).toBe("0\ninactive\n3\nfailed\n");
    expect(ran.err).toBe("Running as unit: hello.service\nUnit fails.service could not be found.\n");
    expect(await output("hello.service")).toContain("you $HOME 5% in /root");
    expect(manager.list()).toEqual([]);
  });
  it("starts the unit from a timer, once or repeatedly", async () => {
    const { err } = await run(
      "systemd-run --on-active=5s touch /root/once",
      "systemd-run --unit=often --on-calendar='*:0/1' sh -c 'echo x >> /root/often'",
    );
    expect(err).toContain("Running timer as unit: run-u1.timer\nWill run service as unit: run-u1.service\n");
    clock.advanceSync(5000);
    await until(() => existsSync(tree.real("/root/once")) && manager.list().length === 2);
    clock.advanceSync(60_000);
    await until(() => read("/root/often") === "x\n" && manager.status("often").activity === "inactive");
    clock.advanceSync(60_000);
    await until(() => read("/root/often") === "x\nx\n" && manager.status("often").activity === "inactive");
    await run("systemctl stop often.timer");
    await until(() => manager.list().length === 0);
  });
  it("rejects unsupported options and invalid commands", async () => {
    const ran = await run(
      "systemd-run --scope ls; echo $?",
      "systemd-run nosuch",
      "systemd-run --on-active=soon ls",
      "systemd-run -p Colour=green ls",
      "systemd-run",
    );
    expect(ran.out).toBe("1\n");
    expect(ran.err).toMatch(
      /does not support --?\w+\nFailed to find executable nosuch: [^\n]*\nFailed to parse timer value: soon\n[^\n]*Colour[^\n]*\nCommand line to execute required.\n$/,
    );
    expect(manager.list()).toEqual([]);
  });
});

describe("cron", () => {
  it("runs due jobs, logs them, and mails their output", async () => {
    file("/usr/lib/systemd/system/cron.service", "[Service]\nExecStart=/usr/sbin/cron -f\n");
    file("/var/spool/cron/crontabs/root", "WORD=hello\n*/2 * * * * echo $WORD >> /root/log; echo mailed\n");
    file("/etc/cron.d/bad", "* * * * root echo x\n");
    manager.reload();
    await manager.start("cron");
    clock.advanceSync(200_000);
    // at 00:18 and at 00:20
    await until(() => read("/var/mail/root").match(/^mailed$/gm)?.length === 2);
    expect(read("/root/log")).toBe("hello\nhello\n");
    expect(read("/var/mail/root")).toContain("Subject: Cron <root@m1> echo $WORD");
    const lines = await output("cron.service");
    expect(lines).toContain("(root) CMD (echo $WORD >> /root/log; echo mailed)");
    expect(lines.some((line) => line.includes("/etc/cron.d/bad:1: bad day-of-week"))).toBe(true);
    await manager.stop("cron");
  });
});
