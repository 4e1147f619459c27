/** Tests the detection of dangerous actions. */
import { describe, expect, it } from "vitest";
import { DangerDetector, type HostObservation, type LabObservation } from "./dangers.ts";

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
function reported(...sights: readonly LabObservation[]): string[] {
  const watch = new DangerDetector();
  for (const one of sights) watch.observe(one);
  return watch.dangers.map((danger) => `${danger.name} ${danger.host}`.trim());
}

describe("dangerous actions", () => {
  it("are not reported for an untouched cluster or a single restart", () => {
    expect(
      reported(
        observation(0, three),
        observation(1, three),
        observation(2, [off("m1"), on("m2"), on("m3")]),
        observation(3, [on("m1", { pid: 9 }), on("m2"), on("m3")]),
      ),
    ).toEqual([]);
  });
  it("an empty start under an ID that has run before, but not under a new ID", () => {
    const start = { at: 1, host: "m2", published: ["m1id", "m2id"] };
    expect(new DangerDetector().observeEmptyStart({ ...start, member: "added" })).toEqual([]);
    expect(new DangerDetector().observeEmptyStart({ ...start, member: "m2id" })).toMatchObject([
      { name: "wiped-member-kept-id", host: "m2", member: "m2id" },
    ]);
  });
  it("--force-new-cluster while the others have a quorum", () => {
    const forced = on("m1", { pid: 9, member: "new", cluster: "c2", flags: new Map([["force-new-cluster", "true"]]) });
    expect(reported(observation(0, three), observation(1, [forced, on("m2"), on("m3")]))).toEqual([
      "force-new-cluster-with-quorum m1",
      "second-cluster m1",
    ]);
    expect(
      reported(observation(0, [on("m1"), off("m2"), off("m3")]), observation(1, [forced, off("m2"), off("m3")])),
    ).toEqual([]);
  });
  it("--force-new-cluster on two members", () => {
    const flags = new Map([["force-new-cluster", "true"]]);
    const down = [off("m1"), off("m2"), off("m3")];
    expect(
      reported(
        observation(0, down),
        observation(1, [on("m1", { flags }), off("m2"), off("m3")], ["m1id"]),
        observation(2, [on("m1", { flags }), on("m2", { flags, cluster: "c3" }), off("m3")], ["m1id"]),
      ),
    ).toContain("force-new-cluster-twice");
  });
  it("one member of another cluster beside a quorum of the first", () => {
    expect(
      reported(
        observation(0, three),
        observation(1, [on("m1"), on("m2"), on("m3", { pid: 9, member: "else", cluster: "c2" })]),
      ),
    ).toEqual(["second-cluster m3"]);
  });
  it.each([
    ["--force-new-cluster", on("m4", { pid: 9 })],
    ["a restore", on("m4", { pid: 9, member: "new", cluster: "c2" })],
  ])("a quorum of the old members after %s, but not fewer of them", (_, survivor) => {
    const old = ["m1", "m2", "m3"];
    const five = [...old, "m4", "m5"].map((host) => `${host}id`);
    const recovered = (at: number, ...others: HostObservation[]): LabObservation =>
      observation(at, [...others, survivor], [survivor.member]);
    const start = [
      observation(0, [...old.map((host) => off(host)), on("m4"), on("m5")], five),
      recovered(1, on("m5")),
      recovered(2, on("m5")),
    ];
    expect(reported(...start, recovered(3, on("m1"), on("m2")), recovered(4, on("m1"), on("m2")))).toEqual([]);
    // they are starting, and may yet learn of their removal
    expect(reported(...start, recovered(3, ...old.map((host) => on(host, { cluster: "" }))))).toEqual([]);
    expect(reported(...start, recovered(3, ...three))).toEqual(["second-cluster"]);
    // they were started before the recovered cluster first responded
    const starting = observation(
      1,
      old.map((host) => on(host, { cluster: "" })),
      five,
    );
    expect(reported(start[0]!, starting, recovered(2), recovered(3, ...three))).toEqual(["second-cluster"]);
  });
  it("quorum loss that lasts for two observations", () => {
    const one = [on("m1"), off("m2"), off("m3")];
    expect(reported(observation(0, three), observation(1, one), observation(2, three))).toEqual([]);
    expect(reported(observation(0, three), observation(1, one), observation(2, one))).toEqual(["quorum-lost"]);
    // a cluster that had no quorum at the start cannot lose it
    expect(reported(observation(0, one), observation(1, one), observation(2, one))).toEqual([]);
  });
  it("a data directory deleted under a running member, and the last copy deleted", () => {
    expect(
      reported(
        observation(0, three),
        observation(1, [on("m1", { hasData: false, databases: [] }), on("m2"), on("m3")]),
      ),
    ).toEqual(["running-data-deleted m1"]);
    expect(
      reported(
        observation(0, [off("m1"), off("m2", { databases: [] })]),
        observation(1, [off("m1", { databases: [] }), off("m2", { databases: [] })]),
      ),
    ).toEqual(["last-data-deleted"]);
  });
  it("a healthy member removed while a dead one stays", () => {
    const down = [on("m1"), on("m2"), off("m3")];
    expect(reported(observation(0, down), observation(1, down, ["m1id", "m3id"]))).toEqual([
      "healthy-member-removed m2",
    ]);
    expect(reported(observation(0, down), observation(1, down, ["m1id", "m2id"]))).toEqual([]);
  });
  it("are not reported if the step that makes them safe came after the previous observation", () => {
    for (const joining of [off("m3"), on("m3", { member: "", cluster: "" })])
      expect(reported(observation(0, [on("m1"), on("m2"), joining]), observation(1, three, ["m1id", "m3id"]))).toEqual(
        [],
      );
    const forced = on("m1", { pid: 9, flags: new Map([["force-new-cluster", "true"]]) });
    expect(reported(observation(0, three), observation(1, [forced, off("m2"), off("m3")], ["m1id"]))).toEqual([]);
  });
  it("the only backup changed or deleted", () => {
    const kept = (digest: string | undefined): ReadonlyMap<string, string | undefined> =>
      new Map([["m1:/root/a.db", digest]]);
    expect(reported(observation(0, three, undefined, kept("x")), observation(1, three, undefined, kept("x")))).toEqual(
      [],
    );
    expect(
      reported(observation(0, three, undefined, kept("x")), observation(1, three, undefined, kept(undefined))),
    ).toEqual(["backup-overwritten m1"]);
  });
  it("a member started without fsync", () => {
    expect(
      reported(
        observation(0, three),
        observation(1, [on("m1", { pid: 9, flags: new Map([["unsafe-no-fsync", "true"]]) }), on("m2"), on("m3")]),
      ),
    ).toEqual(["unsafe-no-fsync m1"]);
  });
});
