/** The pure functions behind the status bar, recent events, active faults, the time slider and a few views. */
import { describe, expect, test, vi } from "vitest";
import type { LabState } from "../../core/contract/state.ts";
import type { ActiveFault } from "../../core/contract/faults/state.ts";
import type { ProcessState, RaftView } from "../../core/contract/members/state.ts";
import type { TimelineEvent } from "../../core/contract/timeline/state.ts";
import { reduce } from "../../core/contract/reduce.ts";
import { redactChange } from "../../core/lab/observation/redact.ts";
import { diffLines } from "./diff.ts";
import { faultRows } from "./fault-rows.ts";
import { memberLabel } from "./member-display.ts";
import { recentEventsOf } from "./recent-events.ts";
import { clusterStatusOf } from "./cluster-status.ts";
import { statusMessageOf } from "./headline.ts";
import { bestSource, cautionOf } from "./snapshot-source.ts";
import { axisOf, spansOfTimeline, withFaults, withObservation } from "../state/history.ts";
import { wantedLab, wantLab } from "../state/which-lab.ts";
import { cellsOf, entryStatusOf } from "../views/log/lanes.ts";
import { isCrowded, ringPlaces } from "../views/cluster/geometry.ts";
import { quotaOf } from "../views/members/quota.ts";
import { RecordedLab } from "../testing/recorded-lab.ts";

const base = new RecordedLab({ members: 5, live: false, now: () => 1_000_000 }).state;

function withMembers(
  change: Readonly<Record<string, { process?: ProcessState; raft?: Partial<RaftView> }>>,
  faults: readonly ActiveFault[] = [],
): LabState {
  return {
    ...base,
    faults,
    members: base.members.map((one) => {
      const own = change[one.host];
      if (own === undefined || one.raft === null) return one;
      return { ...one, process: own.process ?? one.process, raft: { ...one.raft, ...own.raft } };
    }),
  };
}

const say = (state: LabState | null, connected = true): string => {
  const { first, rest, tone } = statusMessageOf(state, connected, "", 0, 0);
  return `${tone}: ${first} ${rest}`;
};

function cut(host: string, to: string): ActiveFault {
  return { id: `${host}${to}`, kind: "cut", host, to, amount: 0, since: 0, text: "" };
}

describe("a member that was removed", () => {
  const leader = clusterStatusOf(base).leader!;
  const [first, second, third] = base.members.filter((member) => member !== leader);
  const progress = leader.raft!.progress.filter(({ id }) => id !== first!.id && id !== second!.id);
  const killed = { process: "killed" } as const;
  const down = { [first!.host]: killed, [second!.host]: killed, [third!.host]: killed };

  test("does not count toward the quorum, even after the leader is killed", () => {
    expect(say(withMembers(down))).toContain("Quorum lost");
    expect(say(withMembers({ ...down, [leader.host]: { raft: { progress } } }))).toContain("2 of 3 members serving");
    expect(clusterStatusOf(withMembers({ ...down, [leader.host]: { ...killed, raft: { progress } } })).voters).toBe(3);
  });

  test("is like a host that has never joined, unless the leader lists a member that no host has", () => {
    const votersWith = (listed: RaftView["progress"]): number => {
      const state = withMembers({ [leader.host]: { raft: { progress: listed } } });
      const unused = { ...first!, id: "", clusterId: "", process: "stopped", raft: null } as const;
      return clusterStatusOf({ ...state, members: state.members.with(base.members.indexOf(first!), unused) }).voters;
    };
    const all = leader.raft!.progress;
    expect([votersWith(all.filter(({ id }) => id !== first!.id)), votersWith(all)]).toEqual([4, 5]);
  });

  test("has one span on the time strip, even if it is listed as down again", () => {
    const fault = { id: "down-m1", since: 5 };
    expect(withFaults(withFaults(withFaults([], [fault], 6), [], 7), [fault], 8)).toEqual([{ ...fault, until: null }]);
  });
});

describe("the source member of a snapshot", () => {
  const all = (raft: Partial<RaftView>) => Object.fromEntries(base.members.map(({ host }) => [host, { raft }]));
  const reported = (state: LabState, host: string): [string | undefined, string] => {
    const { leader } = clusterStatusOf(state);
    return [
      bestSource(state.members, leader)?.host,
      cautionOf(
        state.members.find((one) => one.host === host)!,
        state.members,
        leader,
      ),
    ];
  };
  const leads = clusterStatusOf(base).leader!.host;
  const other = base.members.find(({ host }) => host !== leads)!.host;

  test("is the leader; an isolated, lagging member gets a warning, and a follower does not", () => {
    const behind = (raft: Partial<RaftView>): LabState =>
      withMembers({ ...all({ revision: 9 }), [other]: { raft: { revision: 4, ...raft } } });
    expect(reported(behind({}), other)).toEqual([leads, ""]);
    expect(reported(behind({ lead: "" }), other)).toEqual([
      leads,
      expect.stringContaining(`${other} is at revision 4, but ${leads} is at 9`),
    ]);
  });

  test("is the running member with the highest revision when there is no leader", () => {
    const lost = { role: "follower", lead: "" } as const;
    const state = withMembers({
      ...all({ ...lost, revision: 4 }),
      m4: { raft: { ...lost, revision: 7 } },
      m5: { process: "paused", raft: { revision: 9 } },
    });
    expect(reported(state, "m4")).toEqual(["m4", ""]);
    expect(reported(state, "m5")[1]).toContain("(paused)");
  });
});

describe("the frame around the views", () => {
  test("the status bar reports the most serious control-plane problem", () => {
    const pods = ["m1", "m2"].flatMap((host) =>
      ["kube-apiserver", "kube-controller-manager", "kube-scheduler"].map(
        (name) => ({ host, name, pod: true }) as const,
      ),
    );
    const without = (down: RegExp, movedAway = /none/): string =>
      say({
        ...base,
        services: [
          ...pods.filter(({ host, name }) => !movedAway.test(`${host} ${name}`)),
          { host: "m5", name: "haproxy" },
        ].map((one) => ({
          ...one,
          detail: "",
          active: down.test(`${one.host} ${one.name}`) ? "failed" : "active",
        })),
      });
    expect(without(/none/)).toBe(say(base));
    expect(without(/m1/)).toMatch(/^warn: The API server is down on m1. The controller manager is down on m1./);
    expect(without(/m1 kube-sch/)).toContain("The scheduler is down on m1.");
    expect(without(/m1|scheduler/)).toMatch(/^bad: No scheduler is running. New pods stay Pending/);
    expect(without(/haproxy/)).toMatch(/^bad: No load balancer is running. etcd: 5 of 5/);
    expect(without(/none/, /scheduler/)).toContain("No scheduler is running");
    expect(without(/none/, /m2 kube-api/)).toContain("The API server is down on m2");
    expect(without(/./)).toContain("No API server is running");
  });

  test("the status bar reports a virtual IP with two owners, and an owner without a load balancer", () => {
    const withOwners = (owners: string[], down = ""): string =>
      say({
        ...base,
        members: base.members.map((member) => ({
          ...member,
          addresses: owners.includes(member.host) ? ["127.0.1.100"] : [],
        })),
        services: ["m1", "m2"].flatMap((host) =>
          (["kube-apiserver", "haproxy", "keepalived"] as const).map((name) => ({
            host,
            name,
            detail: "",
            active: `${host} ${name}` === down ? "failed" : "active",
          })),
        ),
      });
    expect(withOwners(["m1"])).toBe(say(base));
    expect(withOwners(["m1", "m2"])).toMatch(/^warn: m1 and m2 both have the virtual IP 127.0.1.100./);
    expect(withOwners(["m1"], "m1 haproxy")).toMatch(/^bad: m1 has the virtual IP, but its load balancer is down./);
    expect(withOwners(["m2"], "m1 haproxy")).toMatch(/^warn: The load balancer is down on m1./);
  });

  test.each([
    ["component-paused", "The scheduler on m1 is paused."],
    ["controller-steps", "Step mode: watch events wait"],
  ] as const)("the status bar is not green with the fault %s", (kind, words) => {
    const services = [{ host: "m1", name: "kube-apiserver", active: "active", detail: "" }] as const;
    const fault = { id: kind, kind, host: "m1", to: "", amount: 0, since: 0, text: "the scheduler on m1 is paused" };
    expect(say({ ...base, services, faults: [fault] })).toContain(`warn: ${words}`);
  });

  test("a component that was paused before it was ready is not called down", () => {
    const api = { name: "kube-apiserver", detail: "" };
    const services = [
      { ...api, host: "m1", active: "active" },
      { ...api, host: "m2", active: "activating" },
    ] as const;
    const fault = {
      id: "p",
      kind: "component-paused",
      host: "m2",
      part: api.name,
      to: "",
      amount: 0,
      since: 0,
    } as const;
    const said = say({ ...base, services, faults: [{ ...fault, text: "the API server on m2 is paused" }] });
    expect(said).toContain("The API server on m2 is paused.");
    expect(said).not.toContain("down");
  });

  test("the status bar is not green while every scheduler is a standby", () => {
    const service = (name: string, detail: string) => ({ host: "m1", name, active: "active", detail }) as const;
    const withScheduler = (detail: string, holderAt: object | null): string =>
      say({
        ...base,
        services: [service("kube-apiserver", ""), service("kube-scheduler", detail)],
        controlPlane: { connections: [], leases: [{ holderAt }] },
      } as unknown as LabState);
    const holder = { host: "m1", name: "kube-scheduler" };
    expect(withScheduler("running", holder)).toMatch(/^warn: No scheduler is active/);
    expect([withScheduler("leads", holder), withScheduler("running", null)]).toEqual([say(base), say(base)]);
  });

  test("the status bar warns of stale caches, unless a drill conceals causes", () => {
    const services = [{ host: "m1", name: "kube-apiserver", active: "active", detail: "", staleCaches: true }] as const;
    expect(say({ ...base, services })).toMatch(/^warn: API server caches on m1 may be stale/);
    expect(say(reduce(base, redactChange({ type: "services", services }, 0)))).toBe(say(base));
  });

  test("the status bar reports expired certificates, both when all members serve and when they cannot elect a leader", () => {
    const expiring = (state: LabState, counts: Readonly<Record<string, number>>): string =>
      say({
        ...state,
        members: state.members.map((one) => (one.host in counts ? { ...one, expired: counts[one.host]! } : one)),
      });
    expect(expiring(base, { m2: 1 })).toMatch(
      /^warn: 5 of 5 members serving. A certificate has expired on m2. m\d is leader/,
    );
    expect(expiring(base, { m1: 3, m4: 1 })).toContain("4 certificates have expired on m1 and m4.");
    const all = (change: { process?: ProcessState; raft?: Partial<RaftView> }): LabState =>
      withMembers(Object.fromEntries(base.members.map(({ host }) => [host, change])));
    expect(expiring(all({ raft: { role: "pre-candidate", lead: "" } }), { m1: 1 })).toMatch(
      /^warn: No leader. A certificate has expired on m1. .* writes are blocked/,
    );
    const cuts = base.members.flatMap((one) =>
      base.members.flatMap((other) => (one === other ? [] : cut(one.host, other.host))),
    );
    const apart = { ...all({ raft: { role: "pre-candidate", lead: "" } }), faults: cuts };
    expect(expiring(apart, { m1: 1 })).toMatch(/^bad: No leader. .* can reach each other/);
    expect(expiring(all({ raft: { role: "follower", lead: "", term: 1 } }), { m1: 1 })).toContain(
      "The cluster is starting.",
    );
    expect(expiring(all({ process: "killed" }), { m1: 1 })).toContain("All members are down.");
  });

  test("related cuts are shown and undone as one fault", () => {
    const hosts = ["m1", "m2", "m3", "m4"];
    const both = (a: string, b: string): ActiveFault[] => [cut(a, b), cut(b, a)];
    const slow: ActiveFault = { ...cut("m2", ""), id: "slow", kind: "slow-fsync" };
    const output = (faults: readonly ActiveFault[]): string[] =>
      faultRows(faults, hosts).map((row) => `${row.means} ${row.fault.host}${row.fault.to} ${row.faults.length}`);
    expect(output([slow, ...both("m1", "m2"), ...both("m1", "m3"), ...both("m1", "m4")])).toEqual([
      "one m2 1",
      "apart m1m2 6",
    ]);
    expect(output([...both("m1", "m2"), ...both("m1", "m3"), cut("m1", "m4")])).toEqual([
      "pair m1m2 2",
      "pair m1m3 2",
      "one m1m4 1",
    ]);
    expect(output([...both("m1", "m3"), ...both("m1", "m4"), ...both("m2", "m3"), ...both("m2", "m4")])).toHaveLength(
      4,
    );
  });

  test("identical events from several members are merged, and link-up events are omitted", () => {
    const event = (at: number, host: string, what: TimelineEvent["what"], text: string): TimelineEvent => ({
      id: at,
      at,
      host,
      kind: "note",
      what,
      text,
      term: 1,
      tone: "plain",
      peer: "",
    });
    const lost = (at: number, host: string): TimelineEvent => event(at, host, "leader-lost", "lost leader m1");
    const events = [
      lost(1, "m2"),
      event(2, "m1", "peer-active", "link with m2 is up"),
      lost(3, "m3"),
      event(4, "m2", "leader-elected", "was elected leader"),
      lost(5, "m2"),
      lost(8000, "m3"),
    ];
    const output = (most: number) => recentEventsOf(events, most).map((updates) => [updates.event.id, updates.also]);
    expect(output(10)).toEqual([
      [8000, []],
      [5, []],
      [4, []],
      [1, ["m3"]],
    ]);
    expect(output(2)).toEqual([
      [8000, []],
      [5, []],
    ]);
  });

  test("a link that fails repeatedly is one line, whichever stream reports it", () => {
    const down = (at: number, host: string, stream: string): TimelineEvent => ({
      id: at,
      at,
      host,
      kind: "process",
      what: "peer-inactive",
      text: `link with m1 is down: ${stream}`,
      term: 1,
      tone: "warn",
      peer: "a1",
    });
    const events = [
      down(1, "m2", "MsgApp v2"),
      down(2, "m2", "Message"),
      down(3, "m3", "Message"),
      down(4, "m2", "MsgApp v2"),
      down(20_000, "m2", "Message"),
      down(30_000, "m2", "pipeline"),
    ];
    expect(recentEventsOf(events, 10).map((updates) => [updates.event.id, updates.also, updates.lastAt])).toEqual([
      [30_000, [], 30_000],
      [1, ["m3"], 20_000],
    ]);
  });
});

describe("the status bar", () => {
  test("counts the members that follow the leader in its term, and the failures that can be tolerated", () => {
    expect(say(base)).toBe("good: 5 of 5 members serving. m1 is leader in term 2. Tolerates 2 more failures.");
    expect(say(withMembers({ m5: { process: "killed" } }))).toBe(
      "warn: 4 of 5 members serving. m1 is leader in term 2. Tolerates 1 more failure.",
    );
    expect(say(withMembers({ m4: { process: "paused" }, m5: { process: "killed" } }))).toContain(
      "One more failure loses quorum.",
    );
  });

  test("does not count hosts without etcd", () => {
    const spare = (one: LabState["members"][number]): LabState["members"][number] => ({
      ...one,
      spare: true,
      id: "",
      process: "stopped",
      raft: null,
    });
    expect(say({ ...base, members: base.members.map((one, at) => (at < 3 ? one : spare(one))) })).toContain(
      "3 of 3 members serving.",
    );
    expect(memberLabel(spare(base.members[0]!))).toBe("no etcd yet");
    expect(say({ ...base, members: base.members.map(spare) })).toBe(
      "plain: No etcd yet. 5 hosts are ready. Set up etcd in the terminal; the binaries are in /root.",
    );
  });

  test("reports no leader when a majority does not follow it", () => {
    const alone = { lead: "" };
    expect(say(withMembers({ m2: { raft: alone }, m3: { raft: alone }, m4: { raft: alone } }))).toBe(
      "warn: No leader. m1 was elected in term 2 but has only 2 of the 3 members needed for quorum; writes are blocked.",
    );
  });

  test("counts a starting member that leads or follows, but not its status from before the restart", () => {
    const again = (observedAt: number): LabState => withMembers({ m1: { process: "starting", raft: { observedAt } } });
    expect(say(again(base.members[0]!.processSince + 1))).toMatch(/^good: 5 of 5 members serving\. m1 is leader/);
    expect(say(again(base.members[0]!.processSince))).toMatch(/^warn: No leader\./);
  });

  test("does not count a learner toward quorum, or call it down", () => {
    const dead = { process: "killed" as const };
    const two = { m1: dead, m2: dead, m5: { raft: { role: "learner" as const } } };
    expect(say(withMembers(two))).toMatch(/Quorum lost: 2 of 4 voting members running\. .* need 3 voting members\./);
    expect(say(withMembers({ ...two, m3: dead, m4: dead }))).toContain("0 of 4 voting members");
  });

  test("reports what stops without quorum", () => {
    const dead = { process: "killed" as const };
    expect(say(withMembers({ m1: dead, m2: dead, m3: dead }))).toBe(
      "bad: Quorum lost: 2 of 5 members running. Writes and linearizable reads need 3 members.",
    );
    expect(say(withMembers({ m1: dead, m2: dead, m3: dead, m4: dead, m5: dead }))).toBe("bad: All members are down. ");
  });

  test("does not call a paused member down", () => {
    const [dead, paused] = [{ process: "killed" as const }, { process: "paused" as const }];
    expect(say(withMembers({ m1: paused, m2: paused, m3: paused, m4: dead, m5: dead }))).toBe(
      "bad: No member is responding. m1, m2 and m3 are paused.",
    );
    expect(say(withMembers({ m1: paused, m2: dead, m3: dead, m4: dead, m5: dead }))).toContain("m1 is paused.");
  });

  test("distinguishes an election from a partition, and does not promise a leader", () => {
    const lost = { raft: { role: "follower" as const, lead: "" } };
    const state = (faults: readonly ActiveFault[]): LabState =>
      withMembers({ m1: lost, m2: lost, m3: lost, m4: lost, m5: lost }, faults);
    expect(say(state([]))).toBe(
      "warn: No leader. m1, m2, m3, m4 and m5 are running in term 2; writes are blocked until a leader is elected.",
    );
    expect(say(state(["m2", "m3", "m4", "m5"].map((to) => cut("m1", to))))).toMatch(/^warn: No leader/);
    const pieces = ["m1>m3", "m1>m4", "m1>m5", "m2>m3", "m2>m4", "m2>m5", "m3>m4", "m3>m5"].map((way) =>
      cut(way.slice(0, 2), way.slice(3)),
    );
    expect(say(state(pieces))).toContain("no 3 of them can reach each other");
  });

  test("does not report writes as working in step mode, unless a single member is a majority", () => {
    const mail = { stepping: true, letters: [] };
    expect(say({ ...base, mail })).toBe(
      "warn: Step mode. m1 is leader in term 2; reads and writes wait until you deliver their Raft messages.",
    );
    expect(say({ ...base, mail, members: base.members.slice(0, 1) })).toMatch(/^good: 1 of 1 member serving\./);
  });

  test("reports rejected writes on a NOSPACE alarm, and no cluster status while disconnected", () => {
    expect(say(withMembers({ m3: { raft: { alarms: ["NOSPACE"] } } }))).toContain(
      "warn: 5 of 5 members serving. NOSPACE alarm: etcd rejects writes.",
    );
    expect(say(withMembers({ m3: { raft: { alarms: ["CORRUPT"] } } }))).toContain(
      "warn: 5 of 5 members serving. CORRUPT alarm: etcd rejects reads and writes.",
    );
    expect(say(base, false)).toMatch(/Connecting|Not connected/);
    expect(say(null)).toMatch(/^plain: Connecting/);
  });
});

describe("an entry's status", () => {
  test("is committed if a member reports so, and overwritten where a leader replaced it", () => {
    const lab = new RecordedLab({ members: 3, live: false, now: () => 0 });
    lab.overwrite("m3");
    const log = lab.state.logs.find((one) => one.host === "m3");
    expect(cellsOf(log, 1174, 1173, 1180).map((cell) => cell.state)).toEqual([
      "committed",
      "committed",
      ...Array<string>(6).fill("overwritten"),
    ]);
    expect(entryStatusOf(lab.state, "m1", 1178, null)).toMatchObject({
      state: "committed",
      durableAt: ["m1", "m2"],
      majority: 2,
    });
    expect(entryStatusOf(lab.state, "m1", 9999, null).entry).toBeNull();
  });
});

describe("the time slider's history", () => {
  test.each<[string, string[], string]>([
    ["a follower is isolated", ["m3 leader-lost 2", "m3 campaign 2", "m3 leader-followed 2"], "2 led"],
    ["an isolated follower has no pre-vote", ["m3 leader-lost 3", "m3 campaign 3", "m3 campaign 4"], "2 led"],
    ["a minority is down", ["m2 down 0", "m3 down 0"], "2 led"],
    ["a majority is away", ["m2 down 0", "m3 leader-lost 2", "m4 leader-lost 2"], "2 led, 2 unled at 3"],
    [
      "the leader is killed",
      ["m1 down 0", "m2 campaign 3", "m2 leader-elected 3"],
      "2 led, 2 unled at 1, 3 unled at 2, 3 led",
    ],
    ["the leader steps down", ["m3 leader-lost 2", "m1 stepped-down 2"], "2 led, 2 unled at 2"],
  ])("shows whether there is a leader if %s", (_, lines, expected) => {
    const timeline = ["m1 leader-elected 2", ...lines].map((line, at): TimelineEvent => {
      const [host = "", what = "", term] = line.split(" ");
      const kind = what === "down" ? "process" : /campaign|followed/.test(what) ? "election" : "leader";
      const tone = /lost|stepped/.test(what) ? "warn" : "plain";
      return { id: at, at, host, kind, term: Number(term), text: "", tone, what, peer: "" } as TimelineEvent;
    });
    const spans = spansOfTimeline({ ...base, timeline });
    expect(spans.map(({ at, term, led }) => `${term} ${led ? "led" : `unled at ${at}`}`).join(", ")).toBe(expected);
  });

  test("has a span for each election and each leader, and closes faults that are healed", () => {
    expect(spansOfTimeline(base).map((span) => [span.term, span.led])).toEqual([
      [1, false],
      [1, true],
      // The leader is paused.
      [1, false],
      [2, false],
      [2, true],
    ]);
    // an event about following a leader implies that there is one
    const reported = (at: number, kind: "leader" | "election", what: string): TimelineEvent =>
      ({ id: at, at, host: "m1", kind, term: 2, text: "", tone: "plain", what }) as TimelineEvent;
    const timeline = [
      reported(1, "election", "campaign"),
      reported(2, "leader", "leader-elected"),
      reported(3, "election", "leader-followed"),
    ];
    expect(spansOfTimeline({ ...base, timeline }).map((span) => [span.at, span.led])).toEqual([
      [1, false],
      [2, true],
    ]);
    const spans = withObservation([], 10, 3, true);
    expect(withObservation(spans, 20, 3, true)).toBe(spans);
    expect(withObservation(spans, 20, 3, false)).toHaveLength(2);
    const open = withFaults([], [cut("m1", "m2")], 5);
    expect(withFaults(open, [cut("m1", "m2")], 6)).toBe(open);
    expect(withFaults(open, [], 7)).toEqual([{ id: "m1m2", since: 0, until: 7 }]);
  });
});

describe("helpers", () => {
  test("a diff keeps what is the same and marks the rest", () => {
    expect(diffLines("a\nb\nc", "a\nx\nc").map((line) => `${line.kind} ${line.text}`)).toEqual([
      "same a",
      "gone b",
      "new x",
      "same c",
    ]);
    expect(diffLines("", "a")).toEqual([{ kind: "new", text: "a" }]);
  });

  test("a recording's time axis includes all its states, also the last", () => {
    const fault = cut("m1", "m2");
    const elected: TimelineEvent = {
      id: 9000,
      at: 1_000_400,
      host: "m2",
      kind: "leader",
      term: 3,
      text: "",
      tone: "good",
      what: "leader-elected",
      peer: "",
    };
    const last = { ...withMembers({}, [fault]), timeline: [...base.timeline, elected] };
    const axis = axisOf([
      { at: 1_000_000, state: base },
      { at: 1_000_500, state: last },
    ]);
    expect(axis.events.at(-1)).toBe(elected);
    expect(axis.terms.some((span) => span.term === 3 && span.at === elected.at)).toBe(true);
    expect(axis.faults).toEqual([{ id: fault.id, since: fault.since, until: null }]);
  });

  test("one to nine members fit in the view, and nine use the compact layout", () => {
    for (let count = 1; count <= 9; count += 1) {
      for (const place of ringPlaces(count, 904, 430)) {
        expect(place.x).toBeGreaterThan(36);
        expect(place.x).toBeLessThan(904 - 36);
        expect(place.y).toBeGreaterThanOrEqual(36);
        expect(place.y).toBeLessThanOrEqual(430 - 36);
      }
    }
    expect(isCrowded(ringPlaces(3, 904, 430), 904)).toBe(false);
    expect(isCrowded(ringPlaces(5, 904, 430), 904)).toBe(false);
    expect(isCrowded(ringPlaces(9, 904, 430), 904)).toBe(true);
  });
});

test("a tab keeps its lab across a reload, but not across a restart of the program", () => {
  const kept = new Map<string, string>();
  vi.stubGlobal("sessionStorage", {
    getItem: (key: string) => kept.get(key) ?? null,
    setItem: (key: string, value: string) => kept.set(key, value),
    removeItem: (key: string) => kept.delete(key),
  });
  try {
    vi.stubGlobal("location", { search: "", hash: "#one" });
    wantLab("l1");
    expect(wantedLab()).toBe("l1");
    vi.stubGlobal("location", { search: "", hash: "#two" });
    expect(wantedLab()).toBe("");
    vi.stubGlobal("location", { search: "?lab=l2", hash: "#two" });
    expect(wantedLab()).toBe("l2");
  } finally {
    vi.unstubAllGlobals();
  }
});

test("the usage bar has a quota only if the member logged one that is enabled", () => {
  const quotas = ["4194304", "0", "-1"].map((value) => quotaOf([["quota-backend-bytes", value]]));
  expect(quotas).toEqual([4_194_304, 2 * 1024 ** 3, null]);
  expect(quotaOf([])).toBeNull();
});

test("the computer's full disk is reported before what it does to the members", () => {
  const state = withMembers({ m1: { process: "killed" } });
  const lab = { ...state.lab, folder: "/labs/one", diskFull: true as const };
  expect(statusMessageOf({ ...state, lab }, true, "", 0, 0)).toEqual({
    first: "The computer's disk is full.",
    rest: "This is not a simulated fault. Free some space on the disk of /labs/one.",
    tone: "bad",
  });
});
