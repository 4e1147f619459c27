/** Tests the faults of zones in a lab with fake members: their overlaps, storage, concealment and timeline events. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { causeOf } from "../../contract/timeline/causes.ts";
import { validate } from "../../base/schema/validate.ts";
import { checkArgs } from "../../contract/check.ts";
import { PLAIN_SHAPE } from "../../contract/labs/state.ts";
import { keyFrame } from "../../contract/recording/state.ts";
import type { TimelineEvent } from "../../contract/timeline/state.ts";
import { runScript } from "../../userland/script-runner.ts";
import { CapturingTerminal } from "../../userland/terminal.ts";
import { createLab, type Lab } from "../lab.ts";
import { type FakeMember, fakeMembers } from "../testing/fake-members.ts";
import { ZoneLayout } from "./zone-layout.ts";

const HIDDEN = "not available while the drill hides its faults";
const PATIENT = { timeout: 30_000 };

let directory: string;
let lab: Lab;
let members: FakeMember[];

async function open(): Promise<void> {
  const { spawn, started } = fakeMembers();
  members = started;
  lab = await createLab({
    directory,
    name: "zones",
    members: 4,
    shape: { ...PLAIN_SHAPE, voters: 4, zones: ["a", "a", "b", ""] },
    version: "1",
    clock: nodeClock,
    spawnMember: spawn,
    etcdProgram: "etcd",
    programs: {},
  });
}

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "quorum-zones-"));
  return open();
});
afterEach(async () => {
  await lab.close("discard");
  rmSync(directory, { recursive: true });
});

/** Runs on m4, which is in no zone. */
async function shell(line: string): Promise<string> {
  const terminal = new CapturingTerminal();
  await runScript(line, { world: lab.world, host: lab.machine("m4"), terminal }, new AbortController().signal);
  return `${terminal.stdout.toString()}${terminal.stderr.toString()}`;
}

const listed = (): string[] => lab.faults.list().map(({ id }) => id);
const off = (): string[] => lab.hosts.filter((host) => host.off).map(({ name }) => name);
/** "13" for the link from m1 to m3. */
const cuts = (): string =>
  lab.faults
    .active()
    .flatMap(({ kind, host, to }) => (kind === "cut" ? [`${host}${to}`.replaceAll("m", "")] : []))
    .sort()
    .join(" ");

describe("the faults of zones", { timeout: 60_000 }, () => {
  it("leave the cuts of other zones and of single links in place when they are undone", async () => {
    await shell("fault cut m1 m4 --one-way; fault zone a isolate; fault zone b isolate");
    expect(listed()).toEqual(["cut:m1>m4", "zone-isolated:a", "zone-isolated:b"]);
    expect(cuts()).toBe("13 14 23 24 31 32 34 41 42 43");
    expect(await shell("fault undo 'zone-isolated:a/cut:m1>m3'")).toBe(
      "fault: m1 to m3 is cut because of zone-isolated:a: undo that fault\n",
    );
    await shell("fault undo zone-isolated:a");
    expect(cuts()).toBe("13 14 23 31 32 34 43");
    expect(await shell("ping -c1 -W1 m3")).toContain("100% packet loss");
    await shell("fault undo zone-isolated:b");
    expect(cuts()).toBe("14");
  });

  it("end when a partition reconnects the zone, or the lab is healed", async () => {
    await shell("fault zone a isolate; fault partition m1 m2");
    expect(listed()).toContain("zone-isolated:a");
    await shell("fault heal; fault zone a isolate; fault partition m1 m3");
    expect([listed().includes("zone-isolated:a"), cuts()]).toEqual([false, "12 14 21 23 24 32 34 41 42 43"]);
    await shell("fault heal; fault zone a off; fault zone b isolate; fault zone a delay b 5; fault heal");
    expect([lab.faults.active(), off()]).toEqual([[], []]);
  });

  it("add their latency to a link's own, and replace an earlier latency", async () => {
    lab.start();
    await expect.poll(() => lab.hosts.every(({ member }) => member.id !== ""), PATIENT).toBe(true);
    const delaysOfM1 = (): unknown => {
      const { outgoing } = members[0]!.heard.findLast((word) => word.type === "faults")!.faults;
      return ["m2", "m3", "m4"].map((host) => outgoing[lab.machine(host).member.id]?.delayMs ?? 0);
    };
    await shell("fault delay m1 m3 5; fault zone a delay b 10; fault zone b delay a 40");
    expect(delaysOfM1()).toEqual([0, 45, 0]);
    await shell("fault undo zone-latency:a+b");
    expect(delaysOfM1()).toEqual([0, 5, 0]);
  });

  it("power on only the hosts that they powered off, and end when all hosts are on", async () => {
    await shell("fault power-off m1; fault zone a off");
    expect([listed(), off()]).toEqual([
      ["off:m1", "zone-off:a"],
      ["m1", "m2"],
    ]);
    await shell("fault undo zone-off:a");
    expect([listed(), off()]).toEqual([["off:m1"], ["m1"]]);
    await shell("fault heal; fault zone a off");
    expect(await shell("fault undo off:m2")).toBe("zone-off:a\tzone a is powered off, except m2\n");
    expect(off()).toEqual(["m1"]);
    expect(await shell("fault undo off:m1")).toBe("no active faults\n");
  });

  it("keep a zone off that is powered on and off again during its shutdown", async () => {
    const first = lab.faults.zones.powerOff("a");
    lab.faults.undo("zone-off:a");
    await Promise.all([first, lab.faults.zones.powerOff("a")]);
    await shell("true");
    expect(off()).toEqual(["m1", "m2"]);
  });

  it("are stored with the lab, in a format that releases without zones refuse", async () => {
    lab.start();
    await shell("fault zone a off; fault undo off:m2; fault zone b isolate; fault zone a delay b 7");
    const faults = lab.faults.active();
    await lab.close();
    const path = join(directory, "state.json");
    const stored = readFileSync(path, "utf8");
    expect(JSON.parse(stored)).toMatchObject({ version: 3 });
    writeFileSync(path, stored.replace('"causedBy": "zone-off:a"', '"causedBy": "zone-off:b"'));
    await expect(open()).rejects.toThrow("zone-off:b has not powered off m1");
    writeFileSync(path, stored.replace('"b"', '"c"'));
    await expect(open()).rejects.toThrow("unknown zone c");
    writeFileSync(path, stored);
    await open();
    expect([lab.faults.active(), off()]).toEqual([faults, ["m1"]]);
    await shell("fault undo zone-off:a");
    expect(off()).toEqual([]);
  });

  it("can be recorded, and a recording with malformed zones is refused", async () => {
    await lab.execute("zone.latency", checkArgs("zone.latency", { zone: "a", other: "b", amount: 7 }));
    const key = JSON.stringify({ at: 0, state: lab.snapshot().state, terminals: {} });
    expect(validate(keyFrame, JSON.parse(key)).state.members.map(({ zone }) => zone)).toEqual([
      "a",
      "a",
      "b",
      undefined,
    ]);
    for (const field of ["zone", "zones", "causedBy", "hosts", "peers"])
      expect(() => validate(keyFrame, JSON.parse(key.replace(`"${field}":`, `"${field}":1,"x":`)))).toThrow(field);
  });

  it("are one timeline event each, which explains what follows until the fault is undone", async () => {
    const faultEvents = (): TimelineEvent[] => lab.snapshot().state.timeline.filter(({ kind }) => kind === "fault");
    const explanation = (host: string, what: TimelineEvent["what"], peer: string): string | undefined => {
      const timeline = faultEvents();
      const event = { ...timeline[0]!, id: -1, at: timeline.at(-1)!.at + 5000, host, what, peer };
      return causeOf({ members: lab.snapshot().state.members, timeline }, event)?.text;
    };
    await shell("fault zone a isolate; fault zone b isolate; fault undo zone-isolated:b; fault zone b off");
    expect(faultEvents()).toHaveLength(4);
    expect(explanation("m3", "campaign", "m1")).toBe("zone a is isolated from all other hosts");
    expect(explanation("m2", "campaign", "m1")).toBeUndefined();
    expect(explanation("m4", "campaign", "m3")).toBeUndefined();
    expect(explanation("m3", "down", "")).toBe("zone b is powered off");
    await shell("fault undo zone-isolated:a; fault undo zone-off:b");
    expect([explanation("m3", "campaign", "m1"), explanation("m3", "down", "")]).toEqual([undefined, undefined]);
  });

  it("are hidden in a drill, where the learner can only power a zone off and on", async () => {
    await shell("fault zone a off; fault zone a delay b 7");
    const injectedAt = Date.now();
    await expect.poll(() => Date.now()).toBeGreaterThan(injectedAt);
    lab.seen.concealment.begin([]);
    await shell("fault zone a off; fault power-off m1");
    expect(lab.snapshot().state.faults).toEqual([]);
    for (const line of ["undo zone-off:a", "undo off:m1", "zone b isolate", "zone a delay b 1"])
      expect(await shell(`fault ${line}`)).toBe(`fault: ${HIDDEN}\n`);
    await expect(lab.execute("zone.isolate", { zone: "b" })).rejects.toThrow(HIDDEN);
    expect(await shell("fault zone")).toBe("a\tm1 m2\nb\tm3\n");
    await lab.execute("zone.powerOff", { zone: "b" });
    expect(lab.snapshot().state.faults.map(({ id }) => id)).toEqual(["zone-off:b", "off:m3"]);
    await lab.execute("fault.heal", {});
    expect(off()).toEqual(["m1", "m2"]);
  });

  it.each(["fault zone b off", "ssh m3 reboot"])("%s clears the network rules of only that host", async (line) => {
    await shell("ssh m3 'tc qdisc add dev eth0 root netem delay 5ms; iptables -A INPUT -s m1 -j DROP'");
    await shell("iptables -A INPUT -s m2 -j DROP");
    expect(cuts()).toBe("13 24 31 42");
    await shell(line);
    expect(listed().filter((id) => !id.includes("off:"))).toEqual(["cut:m4>m2", "cut:m2>m4"]);
  });

  it("are refused with the reason", async () => {
    for (const [line, reason] of Object.entries({
      "c off": "unknown zone c: choose one of a, b",
      a: "expected off, isolate or delay",
      "a on": "run: fault undo zone-off:a",
      "a off b": "see fault --help",
      "a isolate --one-way": "--one-way applies only to",
      "a delay b": "expected another zone and a number of milliseconds",
      "a delay a 5": "latency needs two different zones",
      "a delay b 0": "latency must be above 0",
      "a delay b 600001": "at most 600000 ms",
    }))
      expect(await shell(`fault zone ${line}`)).toContain(reason);
    expect(lab.faults.active()).toEqual([]);
    const layout = new ZoneLayout(["m1"], [{ name: "a", hosts: ["m1"] }]);
    expect(() => layout.fault("zone-isolated", ["a"], 0, 0)).toThrow("all hosts are in it");
    expect(() => new ZoneLayout(["m1"], []).hostsIn("a")).toThrow("this lab has no zones");
  });
});
