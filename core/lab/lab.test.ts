import { appendFileSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { afterEach, describe, expect, it } from "vitest";
import { planPorts } from "../hosts/addresses.ts";
import { readLabFile, writeLabFile } from "./library/lab-file.ts";
import type { Clock } from "../base/platform/clock.ts";
import { nodeClock } from "../base/platform/node/clock.ts";
import { HOST_ADDRESSES } from "../base/probe/channel.ts";
import { WATCHING_EVERY_MS } from "../contract/recording/state.ts";
import type { BackendFrame } from "../contract/protocol.ts";
import { WindowSession } from "./ui-server/window-session.ts";
import { reduce } from "../contract/reduce.ts";
import type { LabState } from "../contract/state.ts";
import { VIP_SHAPE } from "../contract/labs/state.ts";
import { runScript } from "../userland/script-runner.ts";
import { CapturingTerminal } from "../userland/terminal.ts";
import { createLab, type Lab } from "./lab.ts";
import { fakeMembers } from "./testing/fake-members.ts";

const open: Lab[] = [];
const directories: string[] = [];
afterEach(async () => {
  for (const lab of open.splice(0)) await lab.close("discard");
  for (const directory of directories.splice(0)) rmSync(directory, { recursive: true, force: true });
});

function newDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), "quorum-lab-test-"));
  directories.push(directory);
  return directory;
}

/** Concurrent tests take the lowest free address block, even one that was just released, so these use the last. */
const OTHER_BLOCKS = new Set(Array.from({ length: 39 }, (_, at) => at + 1));

async function make(directory = newDirectory(), autoReady = true, clock: Clock = nodeClock, id?: string) {
  const members = fakeMembers(autoReady);
  const lab = await createLab({
    directory,
    ...(id !== undefined && { id }),
    name: "test",
    members: 3,
    version: "0",
    clock,
    spawnMember: members.spawn,
    etcdProgram: "/nowhere/etcd",
    programs: {},
    otherBlocks: OTHER_BLOCKS,
  });
  open.push(lab);
  return { lab, members: members.started, directory };
}

const processes = (lab: Lab): string[] => lab.snapshot().state.members.map((member) => member.process);

const shellOf =
  (lab: Lab) =>
  async (line: string, on = "m1"): Promise<string> => {
    const terminal = new CapturingTerminal();
    await runScript(line, { world: lab.world, host: lab.world.host(on)!, terminal }, new AbortController().signal);
    return `${terminal.stdout.toString()}${terminal.stderr.toString()}`;
  };

describe("a lab", () => {
  it("starts a member on every host, with its own files and names, and shows it", async () => {
    const { lab, members } = await make();
    lab.start();
    expect(members).toHaveLength(3);
    const { args, env, cwd } = members[0]!.spawned;
    expect(args).toEqual([`--config-file=${join(lab.directory, "run", "m1.etcd.conf.yml")}`]);
    expect(readFileSync(join(lab.directory, "run", "m1.etcd.conf.yml"), "utf8")).toContain(
      `"data-dir": "${lab.hosts[0]!.files.root}/var/lib/etcd"`,
    );
    expect(JSON.parse(env[HOST_ADDRESSES]!)).toMatchObject({ self: "m1", hosts: { host2: lab.hosts[1]!.address } });
    expect(cwd).toBe(lab.hosts[0]!.files.root);
    await expect.poll(() => processes(lab)).toEqual(["running", "running", "running"]);
    await expect
      .poll(() => lab.snapshot().state.services)
      .toContainEqual({
        host: "m2",
        name: "etcd",
        active: "active",
        detail: "running",
      });
  });
  it("polls members for watchers and leases while a window is open, so that they are recorded", async () => {
    const hurried: Clock = {
      ...nodeClock,
      after: (ms, run) => nodeClock.after(ms === WATCHING_EVERY_MS ? 10 : ms, run),
    };
    const { lab, members } = await make(newDirectory(), true, hurried);
    lab.start();
    await expect.poll(() => processes(lab)).toEqual(["running", "running", "running"]);
    const asked = (): number => members[2]!.heard.filter((word) => word.type === "watching" && word.on).length;
    expect(asked()).toBe(0);
    const leave = lab.subscribe(() => undefined);
    await expect.poll(asked).toBeGreaterThan(1);
    expect(members[2]!.heard.findLast((word) => word.type === "watching")).toEqual({ type: "watching", on: false });
    leave();
    const before = asked();
    await new Promise((resolve) => setTimeout(resolve, 40));
    expect(asked()).toBe(before);
  });
  it("emits changes that add up to its snapshot", async () => {
    const { lab, members } = await make();
    const { state: first } = lab.snapshot();
    let followed: LabState = first;
    lab.subscribe((frame) => {
      for (const change of frame.changes) followed = reduce(followed, change);
    });
    lab.start();
    await expect.poll(() => processes(lab)).toEqual(["running", "running", "running"]);
    members[1]!.report({ kind: "happening", at: 9, what: "leader-elected", term: 2, text: "was elected leader" });
    lab.faults.link("m1", "m2", "cut", 0);
    await lab.execute("member.kill", { host: "m3" });
    await expect.poll(() => processes(lab)[2]).toBe("killed");
    expect(followed).toEqual(lab.snapshot().state);
    expect(followed.timeline.map((event) => event.text)).toEqual(
      expect.arrayContaining(["was elected leader", "m1 to m2 is cut", "etcd was killed with SIGKILL"]),
    );
  });
  it("kills, pauses, resumes, stops and starts members", async () => {
    const { lab, members } = await make();
    lab.start();
    await expect.poll(() => processes(lab)).toEqual(["running", "running", "running"]);
    await lab.execute("member.pause", { host: "m1" });
    expect(members[0]!.signals).toEqual(["SIGSTOP"]);
    expect(lab.snapshot().state.faults).toMatchObject([{ id: "paused:m1", kind: "paused" }]);
    await lab.execute("fault.heal", {});
    expect(members[0]!.signals).toEqual(["SIGSTOP", "SIGCONT"]);
    expect(lab.snapshot().state.faults).toEqual([]);
    await lab.execute("member.kill", { host: "m2" });
    await expect.poll(() => processes(lab)[1]).toBe("killed");
    await expect(lab.execute("member.kill", { host: "m2" })).rejects.toThrow("etcd is not running on m2");
    await lab.execute("member.start", { host: "m2" });
    await expect.poll(() => processes(lab)[1]).toBe("running");
    expect(members).toHaveLength(4);
    await lab.execute("member.stop", { host: "m3" });
    expect(processes(lab)[2]).toBe("stopped");
  });
  it.each([
    "fault kill m1",
    "kill -9 $(pgrep -x etcd)",
    "pkill -x etcd",
    "systemctl kill -s KILL etcd",
    "systemctl kill etcd",
  ])("starts a member right after %s, although its exit is seen later", async (kill) => {
    const { lab, members } = await make();
    lab.start();
    await expect.poll(() => processes(lab)).toEqual(["running", "running", "running"]);
    const end = members[0]!.end.bind(members[0]);
    members[0]!.end = (code, signal) => void setTimeout(end, 100, code, signal);
    expect(await shellOf(lab)(`${kill} > /dev/null; systemctl start etcd && systemctl is-active etcd`)).toBe(
      "active\n",
    );
    expect(lab.machine("m1").member.pid).toBe(members[3]?.pid);
  });
  it("lists killed members as faults and starts them, but not a member that was stopped", async () => {
    const { lab } = await make();
    lab.start();
    await expect.poll(() => processes(lab)).toEqual(["running", "running", "running"]);
    const output = shellOf(lab);
    await output("fault kill m1; ssh m2 pkill -9 -x etcd; ssh m3 systemctl stop etcd");
    expect(await output("fault list | cut -f1")).toBe("killed:m1\nkilled:m2\n");
    expect(await output("fault undo killed:m1")).toBe("killed:m2\tetcd on m2 was killed with SIGKILL\n");
    expect(await output("fault heal; fault list")).toBe("all faults are healed\nno active faults\n");
    await expect.poll(() => processes(lab)).toEqual(["running", "running", "stopped"]);
  });
  it("powers a host off, so that nothing on it responds, and on again", async () => {
    const { lab } = await make();
    lab.start();
    await expect.poll(() => processes(lab)).toEqual(["running", "running", "running"]);
    const output = shellOf(lab);
    expect(
      await output(
        "fault power-off m3; ssh m3 hostname; echo $?; scp m3:/etc/hosts .; ping -c1 m3 | grep -v ^PING; nc -vz m3 2379",
      ),
    ).toMatch(
      /^m3 is powered off\n255\nFrom \S+ icmp_seq=1 Destination Host Unreachable\n\n--- .*\n1 packets transmitted, 0 received, \+1 errors, 100% packet loss.*\n\nssh: connect to host m3 port 22: No route to host\nssh: connect to host m3 port 22: No route to host\nscp: Connection closed\nnc: connect to m3 port 2379 \(tcp\) failed: No route to host\n$/,
    );
    expect(await output("hostname", "m3")).toBe("lab: m3 is powered off; to power it on, run fault undo off:m3\n");
    expect(lab.machine("m3").processes()).toEqual([]);
    await expect(lab.execute("member.start", { host: "m3" })).rejects.toThrow("m3 is powered off");
    lab.faults.heal();
    await expect.poll(() => processes(lab)).toEqual(["running", "running", "running"]);
    expect(await output("ssh m3 hostname")).toBe("m3\n");
  });
  it("keeps only a host's files across a power loss", async () => {
    const { lab } = await make();
    lab.start();
    const output = shellOf(lab);
    const once =
      "[Service]\\nType=oneshot\\nRemainAfterExit=yes\\nExecStart=/bin/sh -c 'echo ran >> /root/runs'\\n[Install]\\nWantedBy=multi-user.target";
    const lines = [
      `printf "${once}" > /etc/systemd/system/once.service; systemctl enable --now once; sed -i 's/echo ran/echo changed/' /etc/systemd/system/once.service`,
      "systemd-run --unit=passing sleep 600; sysctl -w vm.swappiness=1 net.ipv4.ip_forward=0; echo net.ipv4.ip_forward=0 > /etc/sysctl.conf",
      "echo '/swapfile none swap sw 0 0' > /etc/fstab; swapoff -a; fault failing-disk m3",
    ];
    await output(lines.join("\n"), "m3");
    expect(await output("dmesg -t", "m3")).toMatch(/^Linux version .*\nI\/O error, dev vda.*\n$/);
    await output("fault power-off m3; fault heal");
    await expect.poll(() => output("cat /root/runs", "m3")).toBe("ran\nchanged\n");
    const after =
      "systemctl is-active passing; sysctl -n vm.swappiness net.ipv4.ip_forward; swapon --show | grep -c swapfile; dmesg | wc -l";
    expect(await output(after, "m3")).toBe("inactive\n60\n0\n1\n1\n");
    const boots =
      "journalctl --list-boots | cut -c1-3; for b in -b '-b -1' -b1 --boot=2; do journalctl -q $b -u passing | grep -c Started; done; journalctl -b -2";
    expect(await output(boots, "m3")).toMatch(
      /^IDX\n -1\n {2}0\n0\n1\n1\n0\nData from the specified boot \(-2\) is not available/,
    );
  });
  it(
    "reboots a host cleanly: connections close, its console waits, and disabled units stay down",
    { timeout: 60_000 },
    async () => {
      const { lab, members } = await make();
      lab.start();
      await expect.poll(() => processes(lab)).toEqual(["running", "running", "running"]);
      const output = shellOf(lab);
      const [away, here] = await Promise.all([
        output(
          "ssh m2\nsystemctl reboot\nhostname; fault list | grep m2\nuntil ssh m2 true 2> /dev/null; do sleep 0.1; done",
        ),
        output("systemctl disable etcd 2> /dev/null; reboot\nsystemctl is-active etcd cron", "m3"),
      ]);
      expect([away, here]).toEqual([
        "m1\noff:m2\tm2 is rebooting\nConnection to m2 closed by remote host.\n",
        "inactive\nactive\n",
      ]);
      expect(members[1]!.signals.at(-1)).toBe("SIGTERM");
      await expect.poll(() => processes(lab)).toEqual(["running", "running", "stopped"]);
      expect(lab.faults.list()).toEqual([]);
    },
  );
  it("starts nothing on a host that was rebooting when the lab was closed", async () => {
    const { lab, members } = await make();
    lab.start();
    await shellOf(lab)("reboot");
    const { rebooting } = lab.machine("m1");
    lab.faults.heal();
    await lab.close("discard");
    await rebooting;
    expect(lab.hosts.map((host) => host.member.runs)).toEqual([false, false, false]);
    expect(members.length).toBeLessThanOrEqual(4);
  });
  it("shows the program and file paths in a member's log as its unit has them", async () => {
    const { lab, members } = await make();
    lab.start();
    members[0]!.print(`{"args":["/nowhere/etcd","--config-file=${join(lab.directory, "run", "m1.etcd.conf.yml")}"]}\n`);
    await expect
      .poll(async () => (await lab.machine("m1").journal.read("etcd.service")).map((line) => line.text))
      .toContain('{"args":["/usr/local/bin/etcd","--config-file=/etc/etcd/etcd.conf.yml"]}');
  });
  it("shows the last log lines of a failed member", async () => {
    const { lab, members } = await make(newDirectory(), false);
    lab.start();
    members[0]!.print("bind: address already in use\n");
    members[0]!.end(1, null);
    await expect
      .poll(() => lab.snapshot().state.members[0])
      .toMatchObject({ process: "failed", failure: "bind: address already in use" });
  });
  it("sends every member its active faults, and again after a restart", async () => {
    const { lab, members } = await make();
    lab.start();
    await expect.poll(() => lab.snapshot().state.members.map((member) => member.id)).not.toContain("");
    const ids = lab.snapshot().state.members.map((member) => member.id);
    lab.faults.link("m1", "m2", "cut", 0);
    const cut = { type: "faults", faults: { outgoing: { [ids[1]!]: { cut: true } } } };
    expect(members[0]!.heard.filter((word) => word.type === "faults").at(-1)).toMatchObject(cut);
    await lab.faults.kill("m1");
    await expect.poll(() => processes(lab)[0]).toBe("killed");
    await lab.execute("member.start", { host: "m1" });
    members[3]!.hello(ids[0]!);
    expect(members[3]!.heard.filter((word) => word.type === "faults").at(-1)).toMatchObject(cut);
    lab.faults.heal();
    expect(members[3]!.heard.filter((word) => word.type === "faults").at(-1)).toMatchObject({
      faults: { outgoing: {}, incoming: {} },
    });
  });
  it("requests full telemetry only while a window is watching", async () => {
    const { lab, members } = await make();
    lab.start();
    const levels = (): string[] => members[0]!.heard.flatMap((word) => (word.type === "watch" ? [word.level] : []));
    const stop = lab.subscribe(() => undefined);
    expect(levels().at(-1)).toBe("on");
    stop();
    expect(levels().at(-1)).toBe("off");
  });
  it("sends its changes to a hidden window, and collects no details for it", async () => {
    const { lab, members } = await make();
    lab.start();
    await expect.poll(() => processes(lab)).toEqual(["running", "running", "running"]);
    const level = (): unknown => members[0]!.heard.findLast((word) => word.type === "watch")?.level;
    const frames: BackendFrame[] = [];
    const [session, other] = [new WindowSession(lab, (frame) => frames.push(frame)), new WindowSession(lab, () => 0)];
    const hide = (hidden: boolean) =>
      session.receive({ type: "command", id: 1, name: "window.pace", args: { pace: hidden ? "hidden" : "lively" } });
    session.start();
    other.start();
    await hide(true);
    expect(level()).toBe("on");
    other.close();
    expect(level()).toBe("off");

    const { id } = (await lab.execute("terminal.open", { host: "m2", columns: 80, rows: 24 })) as { id: string };
    await lab.execute("terminal.input", { id, data: "echo $((6 * 7))\r" });
    await lab.execute("member.kill", { host: "m3" });
    const changes = () => frames.flatMap((frame) => (frame.type === "changes" ? frame.changes : []));
    const output = () => changes().flatMap((change) => (change.type === "terminal.output" ? change.data : []));
    await expect.poll(() => output().join("")).toContain("42\r\n");
    await expect.poll(() => processes(lab)[2]).toBe("killed");
    expect(level()).toBe("off");

    await hide(false);
    expect(level()).toBe("on");
    const { state } = lab.snapshot();
    const snapshots = frames.filter((frame) => frame.type === "snapshot");
    expect(snapshots.map((first) => changes().reduce(reduce, first.state))).toEqual([state]);
    session.close();
    expect(level()).toBe("off");
  });
  it("reopens with the same state and addresses, and cannot be opened twice", async () => {
    const { lab, directory } = await make();
    const addresses = lab.hosts.map((host) => host.address);
    await expect(make(directory)).rejects.toMatchObject({ code: "lab-locked" });
    lab.hosts[0]!.services.setEnabled("etcd", false);
    await lab.close();
    await new Promise((resolve) => setTimeout(resolve, 20));
    const again = await make(directory);
    expect(again.lab.hosts.map((host) => host.address)).toEqual(addresses);
    again.lab.start();
    expect(again.members).toHaveLength(2);
  });
  it("moves to other addresses if its own are in use, and still resolves the old ones", async () => {
    const first = await make();
    await first.lab.close();
    const before = first.lab.hosts.map((host) => host.address);
    appendFileSync(first.lab.hosts[0]!.files.real("/etc/hosts"), `${before[2]} balancer\n10.0.0.1 far\n`);
    await new Promise((resolve) => setTimeout(resolve, 20));
    const thief = await make();
    const again = await make(first.directory);
    expect(thief.lab.hosts[0]!.address).toBe(before[0]);
    const now = again.lab.hosts.map((host) => host.address);
    expect(now).not.toEqual(before);
    const config = readFileSync(again.lab.hosts[0]!.files.real("/etc/etcd/etcd.conf.yml"), "utf8");
    expect(config).toContain(`advertise-client-urls: http://${now[0]}:2379`);
    expect(config).toContain(`initial-advertise-peer-urls: http://${before[0]}:2380`);
    expect(again.lab.hosts[0]!.addressBook.resolve({ host: before[1]!, port: 2380 })).toEqual({
      host: now[1],
      port: 2380,
    });
    expect(readFileSync(again.lab.hosts[0]!.files.real("/etc/hosts"), "utf8")).toBe(
      `127.0.0.1\tlocalhost\n${now[0]}\tm1\n${now[1]}\tm2\n${now[2]}\tm3\n${now[2]} balancer\n10.0.0.1 far\n`,
    );
  });
  it("stays on 127.0.0.1 if its peer URLs use ports of that address", async () => {
    const { lab, directory } = await make();
    await lab.close();
    const { hosts } = await planPorts(lab.world.hostNames(), []);
    writeLabFile(directory, { ...readLabFile(directory)!, original: hosts, addresses: hosts, copied: true });
    const book = (await make(directory)).lab.hosts[0]!.addressBook;
    expect(book.resolve({ host: "127.0.0.1", port: hosts[1]!.peerPort })).toEqual(
      book.resolve({ host: "m2", port: 2380 }),
    );
    const ports = ["m1", "m2"].flatMap((host) => [2379, 2381].map((port) => book.resolve({ host, port }).port));
    expect(new Set(ports).size).toBe(4);
  });
  it("is refused with a virtual IP if its hosts share 127.0.0.1", async () => {
    const { lab, directory } = await make();
    await lab.close();
    const { hosts } = await planPorts(lab.world.hostNames(), []);
    const file = readLabFile(directory)!;
    writeLabFile(directory, { ...file, shape: { ...VIP_SHAPE, workers: 0 }, original: hosts, addresses: hosts });
    await expect(make(directory)).rejects.toThrow("a virtual IP needs an address for each host");
  });
  it("stops every member when it is closed", async () => {
    const { lab, members } = await make();
    lab.start();
    await lab.close();
    expect(members.map((member) => member.signals.includes("SIGTERM") || member.signals.includes("SIGKILL"))).toEqual([
      true,
      true,
      true,
    ]);
    // no member waits for its clients or its peers
    for (const { heard } of members) expect(heard).toContainEqual({ type: "hurry", allEnd: true });
  });
});

describe("terminals", () => {
  it.each([
    ["own", true],
    ["drill~1", false],
    ["lesson~1", false],
  ])("suggest commands only outside drills and lessons: %s", async (labId, suggests) => {
    const { lab } = await make(newDirectory(), true, nodeClock, labId);
    const size = { columns: 80, rows: 24 };
    const { id } = (await lab.execute("terminal.open", { host: "m1", ...size })) as { id: string };
    const { replay } = (await lab.execute("terminal.attach", { id, ...size })) as { replay: string };
    expect(replay.includes("etcdctl put")).toBe(suggests);
  });

  it("open, run commands, and keep their output when detached and reattached", async () => {
    const { lab } = await make();
    const output: string[] = [];
    lab.subscribe((frame) => {
      for (const change of frame.changes) if (change.type === "terminal.output") output.push(change.data);
    });
    const { id } = (await lab.execute("terminal.open", { host: "m2", columns: 80, rows: 24 })) as { id: string };
    await lab.execute("terminal.input", { id, data: "hostname\r" });
    await expect.poll(() => output.join("")).toContain("m2\r\n");
    const { replay } = (await lab.execute("terminal.attach", { id, columns: 100, rows: 30 })) as { replay: string };
    expect(stripVTControlCharacters(replay)).toContain("root@m2:~# ");
    expect(lab.snapshot().state.terminals).toEqual([{ id, host: "m2" }]);
    await lab.execute("terminal.close", { id });
    expect(lab.snapshot().state.terminals).toEqual([]);
    await expect(lab.execute("terminal.input", { id, data: "x" })).rejects.toMatchObject({ code: "unknown-terminal" });
  });
});

describe("a user's etcd", () => {
  it("runs in the foreground on a host whose service is stopped, until Ctrl-C", async () => {
    const { lab, members } = await make();
    const { id } = (await lab.execute("terminal.open", { host: "m1", columns: 80, rows: 24 })) as { id: string };
    await lab.execute("terminal.input", { id, data: "etcd --name solo --data-dir /tmp/solo\r" });
    await expect.poll(() => members.length).toBe(1);
    expect(members[0]!.spawned.args).toEqual([
      "--name",
      "solo",
      `--data-dir=${lab.hosts[0]!.files.root}/tmp/solo`,
      "--enable-v2=true",
    ]);
    expect(members[0]!.spawned.cwd).toBe(`${lab.hosts[0]!.files.root}/root`);
    await expect.poll(() => processes(lab)[0]).toBe("running");
    await lab.execute("terminal.input", { id, data: "\x03" });
    await expect.poll(() => processes(lab)[0]).toBe("stopped");
  });

  it("on other ports is shown if no other runs, until one starts on the host's standard ports", async () => {
    const { lab, members } = await make();
    const typed = shellOf(lab);
    const host = lab.machine("m1");
    const on = (port: number): string =>
      `systemd-run -q etcd --listen-client-urls http://127.0.0.1:${port} --listen-peer-urls http://127.0.0.1:${port + 1}`;
    await typed(on(4001));
    members[0]!.hello("a");
    expect(host.view()).toMatchObject({ id: "a", pid: members[0]!.pid });
    await typed(`${on(2379)}; ${on(2379)}`);
    for (const [index, id] of [
      [1, "b"],
      [0, "a"],
      [2, "c"],
    ] as const)
      members[index]!.hello(id);
    expect(host.view()).toMatchObject({ id: "b", pid: members[1]!.pid });
    expect(await typed("pgrep -xc etcd")).toBe("3\n");
  });
});
