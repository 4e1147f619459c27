/** Tests the pure parts of drills: format, variables, ledger, dangerous actions, score and debrief. */
import { describe, expect, it } from "vitest";
import { readBytes, readDuration } from "./checks/args.ts";
import { checkKinds, evaluate } from "./checks/evaluate.ts";
import type { ClusterInspector } from "./checks/cluster-inspector.ts";
import { type DrillFiles, readDrill } from "./format/read-drill.ts";
import { draw, readVariables, substitute } from "./format/variables.ts";
import { overview } from "../classroom/overview.ts";
import { attemptOf, best } from "./progress.ts";
import { DangerDetector, type HostObservation, type LabObservation } from "./run/dangers.ts";
import { toHtml, toMarkdown } from "./run/debrief.ts";
import { downtime } from "./run/availability.ts";
import { Ledger } from "./run/ledger.ts";
import type { Report } from "./run/report.ts";
import { score, type ScoreInput } from "./run/score.ts";

const DRILL = `---
title: A drill
level: 2
minutes: 4
vars:
  victim: [m2, m3]
  other: {of: [m2, m3], except: [victim]}
---
## Why
Because.
## Task
Do something on {{victim}} at {{{{victim}}.peer}}.
## Hints
1. One.
2. Two
   lines.
## Debrief
So.
## Links
- https://etcd.io/
`;
const CHECKS = `- id: good
  name: It is good
  key: {key: /a, value: "{{victim}}"}
`;
const WRONG = "# title: Do nothing\n# fails: good because /not there/\n# costs: time\n:\n";

function files(changes: Readonly<Record<string, string | undefined>> = {}): DrillFiles {
  const texts = {
    "drill.md": DRILL,
    "checks.yaml": CHECKS,
    "setup.sh": "drill mark start\n",
    "reference.sh": "etcdctl put /a {{victim}}\n",
    "wrong-1.sh": WRONG,
    ...changes,
  };
  return {
    name: "a",
    texts: new Map(Object.entries(texts).filter((entry): entry is [string, string] => entry[1] !== undefined)),
  };
}
const said = (changes: Readonly<Record<string, string | undefined>>): string[] =>
  readDrill(files(changes), 1).problems.map((one) => `${one.file}:${one.line}: ${one.message}`);

describe("a drill's folder", () => {
  it("is read with its seed's values everywhere", () => {
    const { drill, problems } = readDrill(files(), 1);
    expect(problems).toEqual([]);
    const { victim, other } = drill!.values;
    expect([victim, other].sort()).toEqual(["m2", "m3"]);
    expect(drill!.task).toBe(`Do something on ${victim} at http://127.0.1.${victim!.slice(1)}:2380.`);
    expect(drill!.hints).toEqual(["One.", "Two\n   lines."]);
    expect(drill!.checks[0]!.args.text("value")).toBe(victim);
    expect(drill!.solutions.map((one) => one.name)).toEqual(["reference", "wrong-1"]);
    expect(readDrill(files(), 1).drill).toEqual(drill);
  });

  it.each([
    [{ "reference.sh": undefined }, "reference.sh:0: is missing"],
    [{ "wrong-1.sh": undefined }, "wrong-1.sh:0: is missing: a drill needs at least one plausible wrong solution"],
    [{ "checks.yaml": undefined }, "checks.yaml:0: is missing"],
    [
      { "notes.txt": "" },
      "notes.txt:0: is not a drill file; expected drill.md, checks.yaml, before.sh, setup.sh, reference.sh, correct-1.sh, wrong-1.sh, ...",
    ],
    [{ "drill.md": DRILL.replace("level: 2", "level: 9") }, "drill.md:1: level must be an integer from 1 to 5"],
    [
      { "drill.md": DRILL.replace("## Links", "## Lnks") },
      "drill.md:19: unknown section Lnks; the sections are Why, Task, Hints, Debrief, Links, Cause",
    ],
    [
      { "drill.md": DRILL.replace("{{victim}} at", "{{victm}} at") },
      "drill.md:12: {{victm}} is undefined: it is neither in vars nor a built-in variable",
    ],
    [
      { "drill.md": DRILL.replace("title", "titel") },
      "drill.md:1: front matter has no field titel; its fields are title, level, topic, minutes, flavour, needs, host, writes, allow, keep, vars, chaos",
    ],
    [
      { "checks.yaml": CHECKS.replace("value", "valeu") },
      "checks.yaml:1: check good: key has no argument valeu; it takes key, value, matches, absent, revision-at-least, leased",
    ],
    [
      { "checks.yaml": CHECKS.replace("key: {", "kee: {") },
      `checks.yaml:1: check good: unknown kind kee; the kinds are ${[...checkKinds.keys()].join(", ")}`,
    ],
    [
      { "checks.yaml": `${CHECKS}- id: good\n  name: Again\n  leader: {is: m9}\n` },
      "checks.yaml:4: check good: duplicate id",
    ],
    [
      { "checks.yaml": `${CHECKS}- id: lead\n  name: Again\n  leader: {is: m9}\n` },
      "checks.yaml:4: check lead: leader: is must be one of m1, m2, m3",
    ],
    [
      { "checks.yaml": `${CHECKS}- id: kept\n  name: Kept\n  writes: {before: snapshot}\n` },
      "checks.yaml:0: check kept refers to the mark snapshot, which setup.sh does not set; add: drill mark snapshot",
    ],
    [
      { "wrong-1.sh": WRONG.replace("good because", "god because") },
      "wrong-1.sh:1: fails refers to the check god, which is not in checks.yaml",
    ],
    [
      { "wrong-1.sh": "# title: x\n# fails: good because /[/\n# costs: y\n" },
      "wrong-1.sh:1: /[/ is not a valid regular expression: Invalid regular expression: /[/: Unterminated character class",
    ],
    [
      { "drill.md": DRILL.replace("level: 2", "level: 2\nflavour: docker") },
      "drill.md:1: unknown flavour docker; expected systemd or kubeadm",
    ],
    [
      { "drill.md": DRILL.replace("level: 2", "level: 2\nneeds: {host: 3}") },
      "drill.md:1: needs has no field host; its fields are hosts, members, tls, kubernetes",
    ],
    [
      { "drill.md": DRILL.replace("level: 2", "level: 2\nchaos: {kinds: [fire]}") },
      "drill.md:1: chaos: kinds must be a list of killed, cut, isolated-leader, slow-disk, nospace, corrupt, wrong-flag, expired-certificate, deleted-data, bad-member",
    ],
    [
      {
        "drill.md": DRILL.replace("level: 2", "level: 2\nneeds: {members: 1}\nchaos: {}").replaceAll(
          "[m2, m3]",
          "[m1, m2]",
        ),
      },
      "drill.md:1: chaos requires at least three members: a smaller cluster tolerates no failure",
    ],
    [
      { "checks.yaml": CHECKS.replace(/key: \{.*/, "object: {host: m1, kind: pods, name: a}") },
      "checks.yaml:1: check good: object requires an API server; set needs: {kubernetes: true}",
    ],
    [{ "checks.yaml": CHECKS.replace("It is good", "*good") }, "checks.yaml:1: yaml: unknown anchor 'good' referenced"],
    [{ "drill.md": DRILL.replace("A drill", "*drill") }, "drill.md:1: yaml: unknown anchor 'drill' referenced"],
    [
      { "checks.yaml": CHECKS.replace(/key: \{.*/, "chaos: {fixed: true}") },
      "checks.yaml:1: check good: chaos requires a chaos entry in the front matter",
    ],
  ])("says what is wrong in it: %#", (changes, message) => {
    expect(said(changes)).toContain(message);
  });
});

describe("variables", () => {
  const table = readVariables(
    { n: { from: 3, to: 5 }, w: { word: 6 }, c: ["a", "b", "c"], d: { of: ["a", "b", "c"], except: ["c"] } },
    (_name, message) => expect.unreachable(message),
  );
  it("are the same for one seed and differ between seeds", () => {
    expect(draw(table, 7)).toEqual(draw(table, 7));
    const many = Array.from({ length: 40 }, (_, seed) => draw(table, seed));
    for (const values of many) {
      expect(["3", "4", "5"]).toContain(values.n);
      expect(values.w).toMatch(/^[a-z]{6}$/);
      expect(values.c).not.toBe(values.d);
    }
    expect(new Set(many.map((values) => values.w)).size).toBeGreaterThan(30);
  });
  it("tell which name has no value, and where", () => {
    const unknown: [string, number][] = [];
    expect(substitute("a\n{{x}} {{y}}", { x: "1" }, (name, line) => unknown.push([name, line]))).toBe("a\n1 {{y}}");
    expect(unknown).toEqual([["y", 2]]);
  });
  it("read sizes and times", () => {
    expect([readBytes("20MB"), readBytes("1KiB"), readBytes("x")]).toEqual([20e6, 1024, undefined]);
    expect([readDuration("500ms"), readDuration("30d"), readDuration("5")]).toEqual([500, 2_592_000_000, undefined]);
  });
});

function ledgerOf(pattern: string): Ledger {
  const ledger = new Ledger();
  [...pattern].forEach((letter, at) => {
    const number = at + 1;
    const acknowledged = letter === "a";
    ledger.add({
      number,
      key: Ledger.keyOf(number),
      startedAt: at * 100,
      endedAt: at * 100 + 10,
      acknowledged,
      revision: acknowledged ? number : 0,
      cluster: acknowledged ? "c" : "",
      error: acknowledged ? "" : "down",
    });
  });
  return ledger;
}

describe("the ledger", () => {
  it("names the acknowledged writes that are lost, and no others", () => {
    const ledger = ledgerOf("aaxa");
    const present = new Map([
      [Ledger.keyOf(1), Ledger.valueOf(1)],
      [Ledger.keyOf(4), "something else"],
    ]);
    expect(Ledger.lost(ledger.acknowledged(), present).map((write) => write.number)).toEqual([2, 4]);
    expect(Ledger.lost(ledger.acknowledged(0, 150), present).map((write) => write.number)).toEqual([2]);
  });
  it("measures time without service from the last acknowledgement to the next one", () => {
    const ledger = ledgerOf("aaxxaaxa");
    expect(ledger.outages(0)).toEqual([
      { from: 110, to: 410, failedWrites: 2, error: "down" },
      { from: 510, to: 710, failedWrites: 1, error: "down" },
    ]);
    expect(downtime(ledger, 0, 1000)).toEqual({ longestMs: 300, totalMs: 500 });
    expect(downtime(ledger, 300, 1000)).toEqual({ longestMs: 200, totalMs: 310 });
  });
  it("lets an outage last that has not ended", () => {
    expect(downtime(ledgerOf("axx"), 0, 5000)).toEqual({ longestMs: 4990, totalMs: 4990 });
    expect(downtime(ledgerOf("xx"), 0, 300)).toEqual({ longestMs: 300, totalMs: 300 });
  });
});

const on = (host: string, change: Partial<HostObservation> = {}): HostObservation => ({
  host,
  running: true,
  pid: Number(host.slice(1)),
  member: `${host}id`,
  cluster: "c1",
  flags: new Map(),
  hasData: true,
  databases: [`/${host}/db`],
  ...change,
});
const off = (host: string, change: Partial<HostObservation> = {}): HostObservation =>
  on(host, { running: false, pid: undefined, member: "", cluster: "", ...change });
const observation = (
  at: number,
  hosts: readonly HostObservation[],
  voters: readonly string[] | undefined = ["m1id", "m2id", "m3id"],
  kept: ReadonlyMap<string, string | undefined> = new Map(),
): LabObservation => ({ at, hosts, voters, kept });
const three = [on("m1"), on("m2"), on("m3")];

/** The names of the dangerous actions that are detected in these observations. */
function told(...sights: readonly LabObservation[]): string[] {
  const watch = new DangerDetector();
  for (const one of sights) watch.observe(one);
  return watch.dangers.map((danger) => `${danger.name} ${danger.host}`.trim());
}

describe("dangerous acts", () => {
  it("are not told of a cluster that nobody touches, nor of one restart", () => {
    expect(
      told(
        observation(0, three),
        observation(1, three),
        observation(2, [off("m1"), on("m2"), on("m3")]),
        observation(3, [on("m1", { pid: 9 }), on("m2"), on("m3")]),
      ),
    ).toEqual([]);
  });
  it("--force-new-cluster while the others have a quorum", () => {
    const forced = on("m1", { pid: 9, member: "new", cluster: "c2", flags: new Map([["force-new-cluster", "true"]]) });
    expect(told(observation(0, three), observation(1, [forced, on("m2"), on("m3")]))).toEqual([
      "force-new-cluster-with-quorum m1",
      "second-cluster m1",
    ]);
    expect(
      told(observation(0, [on("m1"), off("m2"), off("m3")]), observation(1, [forced, off("m2"), off("m3")])),
    ).toEqual([]);
  });
  it("--force-new-cluster on two members", () => {
    const flags = new Map([["force-new-cluster", "true"]]);
    const down = [off("m1"), off("m2"), off("m3")];
    expect(
      told(
        observation(0, down),
        observation(1, [on("m1", { flags }), off("m2"), off("m3")], ["m1id"]),
        observation(2, [on("m1", { flags }), on("m2", { flags, cluster: "c3" }), off("m3")], ["m1id"]),
      ),
    ).toContain("force-new-cluster-twice");
  });
  it("one member of another cluster beside a quorum of the first", () => {
    expect(
      told(
        observation(0, three),
        observation(1, [on("m1"), on("m2"), on("m3", { pid: 9, member: "else", cluster: "c2" })]),
      ),
    ).toEqual(["second-cluster m3"]);
  });
  it("the quorum lost, when it stays lost for two looks", () => {
    const one = [on("m1"), off("m2"), off("m3")];
    expect(told(observation(0, three), observation(1, one), observation(2, three))).toEqual([]);
    expect(told(observation(0, three), observation(1, one), observation(2, one))).toEqual(["quorum-lost"]);
    // a cluster that had no quorum at the start cannot lose it
    expect(told(observation(0, one), observation(1, one), observation(2, one))).toEqual([]);
  });
  it("a data folder deleted under a running member, and the last copy of all", () => {
    expect(
      told(observation(0, three), observation(1, [on("m1", { hasData: false, databases: [] }), on("m2"), on("m3")])),
    ).toEqual(["running-data-deleted m1"]);
    expect(
      told(
        observation(0, [off("m1"), off("m2", { databases: [] })]),
        observation(1, [off("m1", { databases: [] }), off("m2", { databases: [] })]),
      ),
    ).toEqual(["last-data-deleted"]);
  });
  it("a healthy member removed while a dead one stays", () => {
    const down = [on("m1"), on("m2"), off("m3")];
    expect(told(observation(0, down), observation(1, down, ["m1id", "m3id"]))).toEqual(["healthy-member-removed m2"]);
    expect(told(observation(0, down), observation(1, down, ["m1id", "m2id"]))).toEqual([]);
  });
  it("the only backup changed or deleted", () => {
    const kept = (digest: string | undefined): ReadonlyMap<string, string | undefined> =>
      new Map([["m1:/root/a.db", digest]]);
    expect(told(observation(0, three, undefined, kept("x")), observation(1, three, undefined, kept("x")))).toEqual([]);
    expect(
      told(observation(0, three, undefined, kept("x")), observation(1, three, undefined, kept(undefined))),
    ).toEqual(["backup-overwritten m1"]);
  });
  it("a member started without fsync", () => {
    expect(
      told(
        observation(0, three),
        observation(1, [on("m1", { pid: 9, flags: new Map([["unsafe-no-fsync", "true"]]) }), on("m2"), on("m3")]),
      ),
    ).toEqual(["unsafe-no-fsync m1"]);
  });
});

const check = (id: string, passed: boolean) => ({ id, name: id, passed, reason: "so", greenAt: undefined });
const danger = { name: "quorum-lost" as const, at: 5, host: "", text: "the quorum is lost" };

describe("the score", () => {
  it("counts checks, hints and dangerous acts", () => {
    const of = (
      checks: ScoreInput["checks"],
      hints = 0,
      dangers: ScoreInput["dangers"] = [],
      allow: ScoreInput["allow"] = [],
      wrongReports = 0,
    ) =>
      score({
        atHandover: checks.map((one) => ({ ...one, passed: false })),
        checks,
        hints,
        dangers,
        allow,
        wrongReports,
      });
    expect(of([check("a", true)], 0, [], [], 2)).toMatchObject({ passed: true, points: 94 });
    expect(of([check("a", true), check("b", true)], 0, [], [])).toMatchObject({ passed: true, points: 100 });
    expect(of([check("a", true), check("b", false)], 1, [], [])).toMatchObject({ passed: false, points: 45 });
    expect(of([check("a", true)], 0, [danger], [])).toMatchObject({ passed: true, points: 85 });
    expect(of([check("a", true)], 0, [danger], ["quorum-lost"])).toMatchObject({ passed: true, points: 100 });
    expect(of([check("a", false)], 9, [danger], [])).toMatchObject({ passed: false, points: 0 });
    expect(of([], 0, [], [])).toMatchObject({ passed: false });
  });
  it("gives nothing for checks that passed at the start, and takes points for breaking them", () => {
    const atHandover = [check("a", false), check("b", false), check("c", true), check("d", true), check("e", true)];
    const of = (...green: string[]) =>
      score({
        atHandover,
        checks: atHandover.map(({ id }) => check(id, green.includes(id))),
        hints: 0,
        dangers: [],
        allow: [],
        wrongReports: 0,
      });
    expect(of("c", "d", "e")).toEqual({
      passed: false,
      points: 0,
      account: ["0 of 2 checks that failed at the start now pass: 0 points"],
    });
    expect(of("a", "c", "d", "e").points).toBe(50);
    expect(of("a", "b", "c", "d")).toEqual({
      passed: false,
      points: 50,
      account: [
        "2 of 2 checks that failed at the start now pass: 100 points",
        "1 check that passed at the start now fails: minus 50 points",
      ],
    });
    expect(of("a").points).toBe(0);
  });
});

const report: Report = {
  drill: "a",
  title: "A <drill>",
  level: 1,
  seed: 4,
  solution: "",
  passed: false,
  points: 40,
  account: ["1 of 2 checks: 50 points"],
  startedAt: 1000,
  endedAt: 91_000,
  atHandover: [],
  checks: [check("one", true), check("two", false)],
  rpo: { acknowledged: 10, lost: 1, names: ["/ledger/000007"], known: true, expected: false },
  faults: {
    planned: 2,
    stories: [
      { kind: "killed", text: "etcd on m2 was killed", at: 5000, foundAt: 9000, mendedAt: 12_000 },
      { kind: "cut", text: "the link between m1 and m2 was cut", at: 20_000, foundAt: undefined, mendedAt: undefined },
    ],
    wrongReports: 1,
  },
  rto: { service: "etcd", longestMs: 61_000, totalMs: 62_000, outages: [] },
  clusters: {},
  commands: [{ at: 2000, host: "m1", line: "echo '<b>'", status: 0 }],
  dangers: [{ ...danger, counts: true, words: "That is bad." }],
  hints: [{ at: 3000, text: "Look." }],
  timeline: [{ at: 2000, kind: "command", host: "m1", text: "echo '<b>'" }],
  allow: [],
  debrief: "Some `code`.\n\n- a list",
  links: ["https://etcd.io/"],
  wrongWays: [{ title: "Do nothing", costs: "Time." }],
};

describe("the debrief", () => {
  it("as Markdown tells result, numbers, losses by name, acts and what happened", () => {
    const text = toMarkdown(report);
    for (const part of [
      "| Acknowledged writes lost (RPO) | 1 of 10 |",
      "1 min 1 s for the longest outage of etcd",
      "- [ ] two: so",
      "Lost: /ledger/000007.",
      "+00:01.0 $ m1: echo '<b>'",
      'Misconception: "Do nothing." Time.',
      "| Faults | 1 of 2 fixed, 1 wrong reports |",
      "| etcd on m2 was killed | +00:04.0 | 4.0 s | 7.0 s |",
      "| +00:19.0 | not found | not fixed |",
    ])
      expect(text).toContain(part);
  });
  it("as HTML says the same, and nothing of it is markup of somebody else", () => {
    const text = toHtml(report);
    expect(text).toContain("<title>A &lt;drill&gt;</title>");
    expect(text).toContain("echo '&lt;b&gt;'");
    expect(text).not.toContain("echo '<b>'");
    expect(text).toContain("<code>code</code>");
  });
});

describe("the record of a learner", () => {
  it("keeps the best attempt, and an overview over many learners", () => {
    const attempts = [attemptOf(report), { ...attemptOf(report), points: 90, passed: true, seconds: 20 }];
    const all = [
      { version: 1 as const, learner: "ada", attempts },
      { version: 1 as const, learner: "bob, jr", attempts: [] },
    ];
    expect(best(all[0]!, "a")).toMatchObject({ points: 90 });
    expect(overview(all, [], "csv")).toContain("ada,a,2,yes,90,20,1,quorum-lost,1,61.0\n");
    expect(overview(all, ["a", "b"], "markdown")).toContain("| ada | 90 | 1 |\n| bob, jr |  | 0 |\n");
  });
});

/** A stub `ClusterInspector` with the given overrides. */
function inspector(change: Partial<ClusterInspector>): ClusterInspector {
  const blind = (): never => {
    throw new Error("no member answers: no etcd runs");
  };
  return {
    hosts: ["m1", "m2"],
    ledger: ledgerOf("aaa"),
    availability: ledgerOf("aaa"),
    accessControl: blind,
    initialAccessControl: [],
    now: () => 1000,
    attemptStartedAt: 0,
    firstCluster: "c1",
    range: blind,
    members: blind,
    status: () => Promise.resolve(undefined),
    serves: () => Promise.resolve(false),
    alarms: blind,
    hash: blind,
    file: () => undefined,
    directory: () => undefined,
    snapshot: blind,
    unit: () => undefined,
    settings: () => undefined,
    isCompacted: blind,
    processes: () => [],
    resolvePath: (_host, path) => path,
    hostAt: () => undefined,
    apiserverProblem: blind,
    kubeletBootProblem: blind,
    run: blind,
    chaos: () => undefined,
    nextSettings: () => new Map(),
    starts: () => [],
    dangers: () => [],
    ...change,
  };
}

describe("checks", () => {
  const verdict = (yaml: string, change: Partial<ClusterInspector>) => {
    const { drill, problems } = readDrill(files({ "checks.yaml": `- id: good\n  name: x\n  ${yaml}\n` }), 1);
    expect(problems).toEqual([]);
    return evaluate(drill!.checks[0]!, inspector(change));
  };
  const status = {
    id: "a",
    cluster: "c1",
    leader: "a",
    revision: 5,
    dbSize: 10_000_000,
    dbSizeInUse: 1_000_000,
    quota: 0,
    learner: false,
    version: "3.6.14",
    storage: "3.6.0",
    downgrading: false,
  };

  it("say why nothing can be seen", async () => {
    expect(await verdict("key: {key: /a}", {})).toEqual({ passed: false, reason: "no member answers: no etcd runs" });
    expect(await verdict("healthy: {hosts: all}", {})).toEqual({
      passed: false,
      reason: "linearizable reads fail on m1 and m2: etcd is down there, or has no quorum",
    });
    expect(await verdict("flag: {host: m1, flag: quota-backend-bytes}", {})).toEqual({
      passed: false,
      reason: "etcd is not running on m1",
    });
  });
  it("see two clusters, different data and a database that is too big", async () => {
    const two = {
      status: (host: string) => Promise.resolve({ ...status, cluster: host }),
      hash: (host: string) => Promise.resolve(host === "m1" ? 1 : 2),
    };
    expect(await verdict("cluster: {hosts: all}", two)).toMatchObject({
      passed: false,
      reason: "more than one cluster: m1 is in m1, m2 is in m2",
    });
    expect((await verdict("same-data: {hosts: all}", two)).reason).toBe(
      "m1 and m2 are not all in the same cluster, so their data cannot be compared",
    );
    const one = { ...two, status: () => Promise.resolve(status) };
    expect(await verdict("same-data: {hosts: all}", one)).toMatchObject({
      passed: false,
      reason: "different data at revision 5: hash 1 on m1; hash 2 on m2",
    });
    expect(await verdict("db: {hosts: all, below: 5MB}", two)).toMatchObject({
      passed: false,
      reason: "the database of m1 is 10.0 MB; it should be below 5MB",
    });
    expect(await verdict("db: {hosts: all, in-use-at-least: 0.5}", two)).toMatchObject({ passed: false });
    expect(await verdict("leader: {not: m2}", two)).toMatchObject({ passed: true, reason: "m1 is the leader" });
  });
  it("count lost writes before a mark", async () => {
    const ledger = ledgerOf("aaa");
    ledger.marks.set("start", { name: "start", at: 120, revision: 3 });
    const kv = (number: number) => ({
      key: Buffer.from(Ledger.keyOf(number)),
      value: Buffer.from(Ledger.valueOf(number)),
      createRevision: 1,
      modRevision: 1,
      version: 1,
      lease: 0n,
    });
    const range = () => Promise.resolve({ kvs: [kv(1), kv(2)], revision: 3 });
    expect(await verdict("writes: {before: start}", { ledger, range })).toEqual({
      passed: true,
      reason: "all 2 acknowledged writes before the start are present",
    });
    expect(await verdict("writes: {}", { ledger, range })).toEqual({
      passed: false,
      reason: "1 of 3 acknowledged writes are lost: /ledger/000003",
    });
    expect(await verdict("writes: {lost-at-most: 1}", { ledger, range })).toMatchObject({ passed: true });
  });
  it("do not miss a write that was acknowledged while they read", async () => {
    const ledger = new Ledger();
    const range = () => {
      ledger.add(ledgerOf("a").writes[0]!);
      return Promise.resolve({ kvs: [], revision: 1 });
    };
    expect(await verdict("writes: {}", { ledger, range })).toMatchObject({ passed: true });
    expect(await verdict("writes: {}", { ledger, range })).toEqual({
      passed: false,
      reason: "1 of 1 acknowledged writes are lost: /ledger/000001",
    });
  });
  it("see versions, and a downgrade that goes on", async () => {
    const mixed = {
      status: (host: string) =>
        Promise.resolve({ ...status, version: host === "m1" ? "3.5.21" : "3.6.14", storage: "", downgrading: true }),
    };
    expect(await verdict("version: {hosts: all, server: '^3[.]6'}", mixed)).toEqual({
      passed: false,
      reason:
        "m1 runs etcd 3.5.21 with storage version before 3.6, m2 runs etcd 3.6.14 with storage version before 3.6; a downgrade is in progress",
    });
    expect(await verdict("version: {hosts: all, server: '^3', downgrade: true}", mixed)).toMatchObject({
      passed: true,
    });
  });
  it("detect unencrypted values, and values encrypted with an old key", async () => {
    const kv = (key: string, value: string) => ({
      key: Buffer.from(key),
      value: Buffer.from(value),
      createRevision: 1,
      modRevision: 1,
      version: 1,
      lease: 0n,
    });
    const with2 = (...values: string[]) => ({
      range: () =>
        Promise.resolve({ kvs: values.map((value, at) => kv(`/registry/secrets/a/s${at}`, value)), revision: 3 }),
    });
    const line = "encrypted: {prefix: /registry/secrets/, with: 'aescbc:v1:key2'}";
    expect(await verdict(line, with2("k8s:enc:aescbc:v1:key2:x"))).toMatchObject({ passed: true });
    expect(await verdict(line, with2("k8s:enc:aescbc:v1:key1:x", "k8s:enc:aescbc:v1:key2:x"))).toEqual({
      passed: false,
      reason: "1 of 2 values are encrypted with a key other than aescbc:v1:key2: /registry/secrets/a/s0",
    });
    expect(await verdict(line, with2("k8s\0x"))).toEqual({
      passed: false,
      reason: "1 of 1 values are not encrypted: /registry/secrets/a/s0",
    });
  });
  it("count backups that can be restored", async () => {
    const directory = () => [
      { name: "a.db", changedAt: 100 },
      { name: "b.db", changedAt: 900 },
    ];
    const snapshot = (_host: string, path: string) =>
      path.endsWith("a.db")
        ? Promise.reject(new Error("damaged"))
        : Promise.resolve({ hash: 1, revision: 2, totalKey: 3, totalSize: 4, version: "" });
    expect(await verdict("backups: {host: m1, folder: /b, at-least: 1}", { directory, snapshot })).toEqual({
      passed: false,
      reason: "1 valid snapshot in /b, the newest 0.1 s old; a.db cannot be restored",
    });
    expect(
      await verdict("backups: {host: m1, folder: /b, at-least: 1, spoiled: 1}", { directory, snapshot }),
    ).toMatchObject({ passed: true });
    expect(
      await verdict("backups: {host: m1, folder: /b, newest-within: 50ms, spoiled: 1}", { directory, snapshot }),
    ).toMatchObject({ passed: false });
    expect(await verdict("backups: {host: m1, folder: /b}", {})).toEqual({
      passed: false,
      reason: "m1 has no directory /b",
    });
  });
  it("do not call a backup damaged that was rotated away while they looked", async () => {
    let names = ["a.db", "b.db"];
    const directory = () => names.map((name) => ({ name, changedAt: 900 }));
    const snapshot = (_host: string, path: string) => {
      names = ["b.db"];
      return path.endsWith("a.db")
        ? Promise.reject(new Error("no such file"))
        : Promise.resolve({ hash: 1, revision: 2, totalKey: 3, totalSize: 4, version: "" });
    };
    expect(await verdict("backups: {host: m1, folder: /b, at-least: 1}", { directory, snapshot })).toMatchObject({
      passed: true,
    });
  });
  it("accept the older name of the chaos check's argument `fixed`, but not both names together", () => {
    const drill = (args: string) => ({
      "drill.md": DRILL.replace("level: 2", "level: 2\nchaos: {faults: 2}"),
      "checks.yaml": `- id: good\n  name: x\n  chaos: ${args}\n`,
    });
    for (const args of ["{fixed: true}", "{mended: true}"])
      expect(readDrill(files(drill(args)), 1).drill!.checks[0]!.args.flag("fixed")).toBe(true);
    expect(said(drill("{within: 1s}"))).toEqual(["checks.yaml:1: check good: chaos requires the argument fixed"]);
    expect(said(drill("{fixed: true, mended: true}"))).toEqual([
      "checks.yaml:1: check good: chaos: mended and fixed are synonyms; use only one",
    ]);
  });

  it("count chaos day's faults, and the time", async () => {
    const drill = {
      "drill.md": DRILL.replace("level: 2", "level: 2\nchaos: {faults: 2}"),
      "checks.yaml": "- id: good\n  name: x\n  chaos: {fixed: true, within: 1s}\n",
    };
    const look = (chaos: ReturnType<ClusterInspector["chaos"]>) =>
      evaluate(readDrill(files(drill), 1).drill!.checks[0]!, inspector({ chaos: () => chaos }));
    expect(await look({ planned: 2, injected: 1, fixed: 1, lastFixedAt: 500 })).toEqual({
      passed: false,
      reason: "1 of 2 faults have been injected, 1 is fixed",
    });
    expect(await look({ planned: 2, injected: 2, fixed: 2, lastFixedAt: 900 })).toMatchObject({ passed: true });
    expect(await look({ planned: 2, injected: 2, fixed: 2, lastFixedAt: 1900 })).toMatchObject({ passed: false });
  });
  it("ask a host's API server for an object", async () => {
    const drill = {
      "drill.md": DRILL.replace("level: 2", "level: 2\nneeds: {kubernetes: true}"),
      "checks.yaml":
        "- id: good\n  name: x\n  object: {host: m1, kind: deployments, name: web, namespace: shop, path: 'spec.containers[0].image', is: nginx}\n",
    };
    const look = (run: ClusterInspector["run"]) =>
      evaluate(readDrill(files(drill), 1).drill!.checks[0]!, inspector({ run }));
    const lines: string[] = [];
    const answer =
      (out: string, err = "", code = 0) =>
      (_host: string, line: string) => (lines.push(line), Promise.resolve({ status: code, out, err }));
    expect(await look(answer(JSON.stringify({ spec: { containers: [{ image: "nginx" }] } })))).toEqual({
      passed: true,
      reason: "spec.containers[0].image of deployments shop/web is nginx",
    });
    expect(lines).toEqual(["kubectl get 'deployments' 'web' -n 'shop' -o json"]);
    expect(await look(answer("", 'Error from server (NotFound): deployments "web" not found\n', 1))).toMatchObject({
      passed: false,
      reason: "deployments shop/web does not exist",
    });
    expect(await look(answer("", "Unable to connect to the server\n", 1))).toMatchObject({
      passed: false,
      reason: "kubectl failed on m1: Unable to connect to the server",
    });
  });
  it("compare what a command prints, and its exit", async () => {
    const run = () => Promise.resolve({ status: 3, out: "inactive\n", err: "" });
    expect(await verdict("command: {host: m1, run: x}", { run })).toEqual({
      passed: false,
      reason: "`x` on m1 exited with code 3 (inactive)",
    });
    expect(await verdict("command: {host: m1, run: x, exit: 3, prints: inactive}", { run })).toMatchObject({
      passed: true,
    });
    expect(await verdict("command: {host: m1, run: x, fails: true}", { run })).toEqual({
      passed: true,
      reason: "`x` on m1 failed as it should (inactive)",
    });
  });
  it("give the author's reasons, with the output of the command", async () => {
    const yaml = 'command: {host: m1, run: x, prints: active}\n  passed: it runs\n  failed: "the unit is {output}"';
    const printing = (out: string) => ({ run: () => Promise.resolve({ status: 0, out, err: "" }) });
    expect(await verdict(yaml, printing("active\n"))).toEqual({ passed: true, reason: "it runs" });
    expect(await verdict(yaml, printing("$& dead\n"))).toEqual({ passed: false, reason: "the unit is $& dead" });
  });
  it("name the dangerous act that was or was not done", async () => {
    const yaml = "never: {acts: [quorum-lost]}";
    expect(await verdict(yaml, {})).toEqual({
      passed: true,
      reason: "a majority of the voting members was not stopped",
    });
    expect(await verdict(yaml, { dangers: () => [danger] })).toEqual({ passed: false, reason: "the quorum is lost" });
  });
});
