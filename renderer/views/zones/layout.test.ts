/** How the pictures and the form of a new lab arrange zones, tested without a browser. */
import { describe, expect, test } from "vitest";
import type { LabState } from "../../../core/contract/state.ts";
import type { ActiveFault } from "../../../core/contract/faults/state.ts";
import type { Zone } from "../../../core/contract/zones/state.ts";
import { clusterStatusOf } from "../../derive/cluster-status.ts";
import { listedFaultsOf } from "../../derive/down-members.ts";
import { hostGroupsOf, LANES_MAX, latenciesOf, obstacleTo, statesOf } from "../../derive/zones.ts";
import { zonesForHosts } from "../../overlay/labs/host-zones.ts";
import { NODE_RADIUS, type Point, ringPlaces } from "../cluster/geometry.ts";
import { layOutRing } from "../cluster/ring-layout.ts";
import { layOut, type Rectangle } from "../control-plane/layout.ts";
import { statusOf } from "../control-plane/status.ts";
import { columnsOf } from "../control-plane/topology.ts";
import { LABEL_HEIGHT, LANE_HEIGHT, lanesHeight } from "./frames.ts";
import { at, controlPlaneState } from "../../testing/control-plane-state.ts";

/** One letter for the zone of each host; "-" for a host in no zone. */
const groupsOf = (zones: string): Zone[] =>
  hostGroupsOf(zones.split("").map((zone, n) => ({ host: `m${n + 1}`, zone: zone.replace("-", "") })));
const fault = (kind: ActiveFault["kind"], fields: Partial<ActiveFault>): ActiveFault =>
  ({ kind, host: "", to: "", amount: 0, ...fields }) as ActiveFault;
const latency = (pair: string): ActiveFault => fault("zone-latency", { zones: pair.split(""), amount: 40 });
const contains = (outer: Rectangle, { x, y, width, height }: Rectangle): boolean =>
  x >= outer.x && y >= outer.y && x + width <= outer.x + outer.width && y + height <= outer.y + outer.height;
const belowLabel = (frame: Rectangle): Rectangle => ({
  ...frame,
  y: frame.y + LABEL_HEIGHT,
  height: frame.height - LABEL_HEIGHT,
});
const areSideBySide = (frames: readonly Rectangle[], width: number): boolean =>
  frames.every((frame, n) => frame.x >= 0 && frame.x + frame.width <= (frames[n + 1]?.x ?? width));

function stateOf(hosts: string, zones: string): LabState {
  const state = controlPlaneState(hosts, 0);
  const members = state.members.map((member, n) => (zones[n] === "-" ? member : { ...member, zone: zones[n]! }));
  return { ...state, members };
}

function distanceToLink(point: Point, a: Point, b: Point): number {
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const share = Math.max(0, Math.min(1, ((point.x - a.x) * dx + (point.y - a.y) * dy) / (dx * dx + dy * dy)));
  return Math.hypot(a.x + share * dx - point.x, a.y + share * dy - point.y);
}

test("hosts of a zone are adjacent, and hosts without a zone come last", () => {
  expect(groupsOf("-abcab").map(({ name, hosts }) => `${name}:${hosts.join()}`)).toEqual([
    "a:m2,m5",
    "b:m3,m6",
    "c:m4",
    ":m1",
  ]);
});

describe("etcd's picture", () => {
  /** At 1280x800; beside a lesson; above the queue of step mode; on a large screen. */
  const ROOMS = [
    [904, 440],
    [520, 440],
    [520, 230],
    [1800, 900],
  ] as const;

  test("without zones is the plain ring", () => {
    const layout = layOutRing(groupsOf("-----"), 904, 440);
    expect(layout).toMatchObject({ scale: 1, frames: [], cards: "full" });
    expect([...layout.places.values()]).toEqual(ringPlaces(5, 904, 440));
  });

  test("for every split of up to nine hosts, each member is inside its zone and overlaps no other", () => {
    const splits = (hosts: number): number[][] =>
      hosts === 0
        ? [[]]
        : Array.from({ length: hosts }, (_, n) => splits(hosts - n - 1).map((rest) => [n + 1, ...rest])).flat();
    const problems: string[] = [];
    for (const sizes of [1, 2, 3, 4, 5, 6, 7, 8, 9].flatMap(splits))
      for (const [width, height] of ROOMS) {
        const zones = sizes.map((size, n) => "abcdefghi"[n]!.repeat(size)).join("");
        const groups = groupsOf(zones);
        const layout = layOutRing(groups, width, height);
        const places = [...layout.places.values()];
        const complain = (what: string): number => problems.push(`${zones} in ${width}x${height}: ${what}`);
        if (!areSideBySide(layout.frames, layout.width)) complain("zones overlap");
        for (const [n, { hosts }] of groups.entries())
          for (const host of hosts) {
            const { x, y } = layout.places.get(host)!;
            const box = { x: x - NODE_RADIUS, y: y - NODE_RADIUS, width: 2 * NODE_RADIUS, height: 2 * NODE_RADIUS };
            if (!contains(belowLabel(layout.frames[n]!), box)) complain(`${host} leaves its zone`);
            // A single zone has the plain ring, which does not shrink.
            const near = places.filter((other) => Math.hypot(other.x - x, other.y - y) < 2 * NODE_RADIUS);
            if (groups.length > 1 && near.length > 1) complain(`${host} overlaps a member`);
          }
      }
    expect(problems).toEqual([]);
  });

  test.each(["abc", "aab", "aaabb", "aabbc", "abcab", "aabbcc", "aaabc", "abbc", "abc-"])(
    "with the zones %s, no link runs through a third member",
    (zones) => {
      for (const [width, height] of ROOMS) {
        const places = [...layOutRing(groupsOf(zones), width, height, 2 * LANE_HEIGHT).places.values()];
        const distances = places.flatMap((a, n) =>
          places
            .slice(n + 1)
            .flatMap((b) => places.filter((c) => c !== a && c !== b).map((c) => distanceToLink(c, a, b))),
        );
        expect(Math.min(...distances), `${width}x${height}`).toBeGreaterThan(NODE_RADIUS);
      }
    },
  );

  test.each(["abc", "aab", "aaabb", "aabbc"])("the zones %s have full cards at 1280x800, and fit a lesson", (zones) => {
    expect(layOutRing(groupsOf(zones), 904, 440, 2 * LANE_HEIGHT)).toMatchObject({ scale: 1, cards: "full" });
    const narrow = layOutRing(groupsOf(zones), 520, 440, 2 * LANE_HEIGHT);
    expect(narrow.cards).not.toBe("none");
    expect(narrow.scale).toBeGreaterThan(0.9);
  });
});

describe("the control plane's picture", () => {
  test.each([
    ["cskae", "a", "m1"],
    ["cskae cskae cskae kl k", "abcab", "m1 m4 m2 m5 m3"],
    ["l cska cska ke ke ke", "-ababc", "m2 m4 m3 m5 m6 m1"],
    ["cskae cskae cskae cskae cskae l k k k", "abcdefghi", "m1 m2 m3 m4 m5 m6 m7 m8 m9"],
  ])("frames the hosts %s in the zones %s", (hosts, zones, order) => {
    const columns = columnsOf(stateOf(hosts, zones));
    expect(columns.map(({ host }) => host).join(" ")).toBe(order);
    for (const [width, height] of [
      [902, 410],
      [480, 200],
      [1800, 900],
    ] as const) {
      const layout = layOut(columns, width, height, { below: LANE_HEIGHT });
      const clients = layout.boxes.get("clients")!;
      expect(
        areSideBySide(
          [...layout.zones, clients].toSorted((a, b) => a.x - b.x),
          layout.width,
        ),
      ).toBe(true);
      for (const [n, host] of layout.hosts.entries()) {
        const frame = layout.zones.find(({ zone }) => zone === columns[n]!.zone)!;
        expect(contains(belowLabel(frame), host), host.host).toBe(true);
        expect(frame.y).toBeGreaterThanOrEqual(0);
        expect(frame.y + frame.height + LANE_HEIGHT).toBeLessThanOrEqual(layout.height);
      }
    }
  });

  test("five control planes in three zones fit at 1280x800", () => {
    const { width, scale } = layOut(columnsOf(stateOf("cskae cskae cskae cskae cskae", "aabbc")), 902, 410);
    expect(width * scale).toBeCloseTo(902);
  });

  test("has no frames without zones", () => {
    expect(layOut(columnsOf(stateOf("cskae k", "--")), 902, 410).zones).toEqual([]);
  });

  test("marks a member's own latency, but not that of its zone", () => {
    const own = fault("delay", { host: "m1", to: "m2", amount: 10 });
    const caused = { ...own, amount: 40, causedBy: "zone-latency:a+b" };
    const state = { ...stateOf("cskae cskae cskae", "abc"), faults: [own, latency("ab"), caused] };
    expect(statusOf(state, clusterStatusOf(state), at("m1e"), 0).faults).toBe("+10 ms");
    expect(listedFaultsOf("lab", state.faults)).toEqual([own, latency("ab")]);
  });
});

test.each([
  ["cut", "aab", "", ""],
  ["cut", "aa-", "", ""],
  ["cut", "aaa", "", "All hosts are in this zone"],
  ["delay", "aa-", "", "The lab has no other zone"],
  ["cut", "abc", "drill", "Not available while the drill hides its faults"],
  ["cut", "abc", "m3", "real etcd"],
  ["delay", "abc", "m1", "real etcd"],
  ["delay", "aab", "m3", "real etcd"],
  ["delay", "abc", "m3", ""],
] as const)("a %s of zone a in the zones %s, with the obstacle %j, is blocked by %j", (kind, zones, obstacle, why) => {
  const { lab, members, ...rest } = stateOf("cskae cskae cskae", zones);
  const impossible = { cut: "real etcd", delay: "real etcd" };
  const state: LabState = {
    ...rest,
    lab: { ...lab, ...(obstacle === "drill" && { concealed: true }) },
    members: members.map((member) => (member.host === obstacle ? { ...member, impossible } : member)),
  };
  expect(obstacleTo(kind, "a", state)).toBe(why);
});

test("each latency has one line, and neighbors share a row", () => {
  const latencies = latenciesOf(groupsOf("cba"), ["ab", "ac", "bc"].map(latency));
  expect(latencies.map(({ zones, lane }) => `${zones.join("")} ${lane}`)).toEqual(["cb 0", "ba 0", "ca 1"]);
  expect(lanesHeight(latencies)).toBe(2 * LANE_HEIGHT);
  expect(lanesHeight([])).toBe(0);
});

test("the latencies between nine zones take limited room", () => {
  const names = "abcdefghi".split("");
  const pairs = names.flatMap((a, n) => names.slice(n + 1).map((b) => latency(a + b)));
  const latencies = latenciesOf(groupsOf(names.join("")), pairs);
  expect(latencies).toHaveLength(36);
  expect(lanesHeight(latencies)).toBe((LANES_MAX + 1) * LANE_HEIGHT);
});

test("a zone is partly off once one of its hosts is powered on", () => {
  const [a, b] = groupsOf("aab");
  const off = [fault("zone-off", { zones: ["a"] }), ...["m1", "m2"].map((host) => fault("powered-off", { host }))];
  expect(statesOf(a!, [...off, fault("zone-isolated", { zones: ["a"] })])).toEqual(["off", "isolated"]);
  expect(statesOf(a!, off.slice(0, -1))).toEqual(["partly-off"]);
  expect(statesOf(b!, off)).toEqual([]);
});

test.each([
  ["a,b,c", 5, "a,b,c,a,b"],
  ["a,a,b", 5, "a,a,b,b,a"],
  ["a,a,b", 2, "a,a"],
  ["a,,b", 4, "a,,b,"],
  ["", 2, ","],
])("in a new lab, the zones %j for %i hosts become %j", (entered, hosts, zones) => {
  expect(zonesForHosts(entered.split(","), hosts).join()).toBe(zones);
});
