/** The pure functions behind the picture of the control plane, tested without a browser. */
import { describe, expect, test } from "vitest";
import type { TrafficMark } from "../../../core/contract/control-plane/state.ts";
import type { LabState } from "../../../core/contract/state.ts";
import type { ActiveFault } from "../../../core/contract/faults/state.ts";
import { clusterStatusOf } from "../../derive/cluster-status.ts";
import { hasControlPlane } from "../../derive/control-plane.ts";
import { draggedPlace, FACTS_WIDTH, NODE_RADIUS, type Point } from "../cluster/geometry.ts";
import { Layer, layOut, nearestBox, type Rectangle } from "./layout.ts";
import { routeOf } from "./routes.ts";
import { columnsOf, keyOf, linkKey, linksOf } from "./topology.ts";
import { statusOf } from "./status.ts";
import { isNotable, TrafficQueue } from "./traffic-queue.ts";
import { at, controlPlaneState } from "../../testing/control-plane-state.ts";

const NOW = 1_000_000;
const HA = "cskae cskae cskae k k";
const ha = controlPlaneState(HA, NOW);
const links = (state: LabState) => linksOf(state, clusterStatusOf(state));
const isIn = (box: Rectangle, { x, y }: Point): boolean =>
  x > box.x && x < box.x + box.width && y > box.y && y < box.y + box.height;
const overlap = (a: Rectangle, b: Rectangle): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
const fault = (kind: ActiveFault["kind"], host: string, part: string): ActiveFault =>
  ({ kind, host, part, to: "" }) as ActiveFault;

describe("the layout", () => {
  test.each([
    ["one host", "cskae"],
    ["two workers", HA],
    ["a load balancer on a worker", "cskae cskae cskae kl k"],
    ["load balancers on the control planes", "csklae csklae csklae k k"],
    ["external etcd", "cska cska l ke ke ke"],
    ["nine hosts", "cskae cskae cskae cskae cskae l k k k"],
  ])("with %s, no boxes overlap, and no possible line crosses a box", (_, hosts) => {
    const columns = columnsOf(controlPlaneState(hosts, NOW));
    for (const [width, height] of [
      [902, 410],
      [480, 200],
      [1800, 900],
    ] as const) {
      const layout = layOut(columns, width, height);
      const boxes = [...layout.boxes.values()];
      const problems: string[] = [];
      for (const a of boxes) {
        const frame = layout.hosts.find(({ host }) => host === a.endpoint.host) ?? { ...layout, x: 0, y: 0 };
        if (!isIn(frame, a) || !isIn(frame, { x: a.x + a.width, y: a.y + a.height }))
          problems.push(`${keyOf(a.endpoint)} leaves its host`);
        for (const b of boxes.filter((one) => one !== a)) {
          const pair = linkKey(a.endpoint, b.endpoint);
          if (overlap(a, b)) problems.push(`${pair} overlap`);
          const route = routeOf(layout, a.endpoint, b.endpoint) ?? [];
          const points = route.slice(1).flatMap((to, n) => [to, { x: to.x, y: (to.y + route[n]!.y) / 2 }]);
          for (const box of boxes.filter((one) => one !== a && one !== b))
            if (points.some((point) => isIn(box, point))) problems.push(`${pair} crosses ${keyOf(box.endpoint)}`);
          for (const area of [layout.stored!, layout.tray!, ...layout.hosts.map(({ podArea }) => podArea)])
            if (overlap(a, area) || points.some((point) => isIn(area, point))) problems.push(`${pair} meets the pods`);
        }
      }
      expect(problems).toEqual([]);
    }
  });

  test("three control planes and two workers fit at 1280x800; nine hosts scroll and stay readable", () => {
    const five = layOut(columnsOf(controlPlaneState("cskae cskae cskae kl k", NOW)), 902, 410);
    expect(five.scale).toBeGreaterThan(0.9);
    expect([five.width * five.scale, five.height * five.scale].map(Math.round)).toEqual([902, 410]);
    const nine = layOut(columnsOf(controlPlaneState("cskae ".repeat(9).trim(), NOW)), 902, 410);
    expect(nine.scale).toBe(0.8);
    expect(nine.width * nine.scale).toBeGreaterThan(902);
  });

  const layout = layOut(columnsOf(ha), 902, 410);

  test("no line joins two components, or a component and etcd", () => {
    expect(routeOf(layout, at("m1s"), at("m1k"))).toBeUndefined();
    expect(routeOf(layout, at("m1s"), at("m1e"))).toBeUndefined();
    expect(routeOf(layout, at("m1a"), at("m4k"))).toEqual(routeOf(layout, at("m4k"), at("m1a"))!.reverse());
  });

  test("the arrow keys stay in a layer, or go to the nearest box of the next", () => {
    const move = (from: string, key: string) => nearestBox(layout, layout.boxes.get(from)!, key);
    expect(move("m1-kubelet", "ArrowRight")?.endpoint).toEqual(at("m2c"));
    expect(move("m5-kubelet", "ArrowDown")?.endpoint).toEqual(at("m3a"));
    expect(move("m2-etcd", "ArrowUp")?.layer).toBe(Layer.servers);
    expect(move("clients", "ArrowRight")).toBeUndefined();
  });
});

describe("a component's status", () => {
  const status = (state: LabState, code: string, now = NOW): string => {
    const { tone, state: words, leads, faults } = statusOf(state, clusterStatusOf(state), at(code), now);
    return `${tone} ${words}${leads ? " (outlined)" : ""} ${faults}`.trim();
  };

  test("follows its Lease", () => {
    expect(status(ha, "m3s")).toBe("good leader (outlined)");
    expect(status(ha, "m1s")).toBe("idle standby");
    expect(status(ha, "m3s", NOW + 15_000)).toBe("warn no Lease");
  });

  test("is standby while the Lease names the process from before a restart", () => {
    expect(status({ ...ha, services: ha.services.map((one) => ({ ...one, detail: "running" })) }, "m3s")).toBe(
      "idle standby",
    );
  });

  test("of an API server that nobody has started is gray", () => {
    const services = [{ host: "m1", name: "kube-apiserver", active: "inactive", detail: "" } as const];
    expect(status({ ...ha, services, controlPlane: { ...ha.controlPlane!, leases: [] } }, "m1a")).toBe(
      "idle not started",
    );
  });

  test("is not standby without a leader election", () => {
    expect(status({ ...ha, controlPlane: { ...ha.controlPlane!, leases: [] } }, "m1s")).toBe("good running");
  });

  test("names its own faults, and an isolation cuts its line", () => {
    const faults = [fault("component-paused", "m3", "kube-scheduler"), fault("component-isolated", "m4", "kubelet")];
    const state = { ...ha, faults };
    expect(["m3s", "m4k", "m3k"].map((code) => status(state, code))).toEqual([
      "warn paused (outlined)",
      "warn isolated",
      "good running",
    ]);
    expect(links(state).filter(({ kind }) => kind === "cut")).toMatchObject([{ from: at("m4k") }]);
  });

  test("of an API server is impaired while its etcd member does not serve", () => {
    const connections = [{ from: at("m2a"), to: at("m2e"), watches: 1 }];
    const paused = (...hosts: string[]): LabState => ({
      ...ha,
      controlPlane: { ...ha.controlPlane!, connections },
      faults: hosts.map((host) => ({ id: host, kind: "paused", host, to: "", amount: 0, since: 0, text: "" })),
      members: ha.members.map((one) => (hosts.includes(one.host) ? { ...one, process: "paused" } : one)),
    });
    expect([status(paused(), "m2a"), links(paused())[0]!.kind]).toEqual(["good running", "open"]);
    expect([status(paused("m2"), "m2a"), links(paused("m2"))[0]!.kind]).toEqual(["warn waiting for etcd", "failing"]);
    expect(status(paused("m2", "m3"), "m1a")).toBe("warn waiting for etcd");
  });

  test("of an etcd that has never joined is not drawn, unlike that of a stopped member", () => {
    const three = controlPlaneState("cskae cskae cskae", NOW);
    const added = { ...three.members[0]!, host: "m9", id: "", clusterId: "", process: "stopped", raft: null } as const;
    const members = [...three.members.map((one) => ({ ...one, process: "stopped" as const })), added];
    const withEtcd = columnsOf({ ...three, members }).filter(({ programs }) => programs.includes("etcd"));
    expect(withEtcd.map(({ host }) => host)).toEqual(["m1", "m2", "m3"]);
  });

  test("of an embedded component is that of its API server", () => {
    const state: LabState = {
      ...ha,
      services: [{ host: "m1", name: "kube-apiserver", active: "inactive", detail: "" }],
      controlPlane: { ...ha.controlPlane!, connections: [], embedded: [at("m1s")] },
    };
    expect(columnsOf(state)[0]!.programs).toEqual(["kube-scheduler", "kube-apiserver", "etcd"]);
    expect(status(state, "m1s")).toBe("bad stopped");
    expect(links(state)).toMatchObject([{ kind: "embedded", to: at("m1a") }]);
  });

  test("in an older recording comes from its service, and no line is invented", () => {
    const { controlPlane: _, ...rest } = ha;
    expect(hasControlPlane(rest)).toBe(false);
    const services = ha.services.map((one) => ({
      ...one,
      pod: true as const,
      detail: one.host === "m2" ? "leads" : "",
    }));
    const old = { ...rest, services };
    expect(hasControlPlane(old)).toBe(true);
    expect([status(old, "m2s"), status(old, "m3s")]).toEqual(["good leader (outlined)", "idle standby"]);
    expect(links(old)).toEqual([]);
  });
});

describe("traffic", () => {
  const mark = (time: number, verb: string, path: string, more: Partial<TrafficMark> = {}): TrafficMark => ({
    id: time,
    at: time,
    kind: verb === verb.toUpperCase() ? "event" : "request",
    path: path.split(" ").map(at),
    verb,
    resource: "pods",
    name: "web",
    outcome: "done",
    revision: 7,
    heartbeat: false,
    ...more,
  });
  const turnsOf = (queue: TrafficQueue): number[][] => {
    const turn = queue.next();
    return turn === undefined ? [] : [turn.marks.map(({ id }) => id), ...turnsOf(queue)];
  };

  test("gets a caption if it is a write, an event or a client's request", () => {
    expect(
      [
        mark(1, "create", "m1c m1a m1e"),
        mark(1, "ADDED", "m1e m1a m1s"),
        mark(1, "list", "m1- m1a"),
        mark(1, "list", "m1c m1a"),
        mark(1, "update", "m1c m1a m1e", { heartbeat: true }),
        mark(1, "create", "m1c m1a m1e", { resource: "events" }),
        mark(1, "update", "m1c m1a", { outcome: "refused" }),
        mark(1, "create", "m1c m1a", { outcome: "refused" }),
      ].map(isNotable),
    ).toEqual([true, true, true, false, false, false, false, true]);
  });

  test("is shown in its real order, with an event going to all its watchers at once", () => {
    const queue = new TrafficQueue();
    queue.add([mark(2, "MODIFIED", "m2e m2a m2s"), mark(3, "MODIFIED", "m1e m1a m1c")]);
    queue.add([mark(1, "patch", "m1- m1a m1e"), mark(4, "MODIFIED", "m2e m2a m2s", { revision: 8 })]);
    queue.add([mark(5, "MODIFIED", "m2e m2a m2s", { revision: 8 })]);
    expect(turnsOf(queue)).toEqual([[1], [2, 3], [4]]);
  });

  test("does not merge an event into the same kind of event from before its cause", () => {
    const queue = new TrafficQueue();
    const bound = { revision: 8 };
    queue.add([mark(1, "ADDED", "m1e m1a m1s"), mark(3, "ADDED", "m1e m1a m1k", bound)]);
    queue.add([mark(2, "create", "m1s m1a m1e", bound)]);
    expect(turnsOf(queue)).toEqual([[1], [2], [3]]);
  });

  test("of an earlier command is skipped when a client writes, but not when it reads", () => {
    const queue = new TrafficQueue();
    queue.add([mark(1, "create", "m1c m1a m1e")]);
    queue.add([mark(5000, "list", "m1- m1a")]);
    expect(queue.next()?.marks).toMatchObject([{ id: 1 }]);
    queue.add([mark(9000, "delete", "m1- m1a m1e")]);
    expect(turnsOf(queue)).toEqual([[9000]]);
  });

  test("that would lag too far is dropped, but a client's request is kept", () => {
    const queue = new TrafficQueue();
    const flood = Array.from({ length: 100 }, (_, n) => mark(n, "create", "m1c m1a m1e"));
    queue.add([...flood, mark(200, "delete", "m1- m1a m1e")]);
    const turns = turnsOf(queue);
    expect([turns.length, turns.at(-1)]).toEqual([8, [200]]);
  });
});

test("the card of a dragged member stays inside the ring's box", () => {
  for (let x = -50; x <= 900; x += 25) {
    const place = draggedPlace({ x, y: 100 }, 848, 480);
    const edge = place.x + (place.side === "left" ? -1 : 1) * (NODE_RADIUS + FACTS_WIDTH);
    expect(edge, `dragged to ${x}`).toBeGreaterThanOrEqual(0);
    expect(edge, `dragged to ${x}`).toBeLessThanOrEqual(848);
  }
});
