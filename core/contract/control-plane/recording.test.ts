import { expect, it } from "vitest";
import { type ControlPlaneView, type HeldWatchEvent, NO_CONTROL_PLANE, type TrafficMark } from "./state.ts";
import { Redactor } from "../recording/cut.ts";
import { readSegment, segmentText } from "../recording/file.ts";
import type { Segment } from "../recording/state.ts";
import { Replay } from "../recording/replay.ts";

const server = { host: "m1", name: "kube-apiserver" } as const;
const object = { kind: "Pod", namespace: "private", name: "private-pod" };
const event: HeldWatchEvent = { id: "1", at: 1, to: server, type: "ADDED", object, revision: 7 };
const writes = [{ verb: "update", object, subresource: "", error: 'pods "private-pod" is forbidden' }];
const pod = {
  ...({ uid: "1", namespace: "private", name: "private-pod", owner: "", created: 7, node: "" } as const),
  ...({ phase: "Pending", runs: false, reason: 'persistentvolumeclaim "private" not found' } as const),
};
const step = { path: [server], controller: "", action: "create", kind: "Pod", count: 1, outcome: "done" } as const;
const view: ControlPlaneView = {
  ...NO_CONTROL_PLANE,
  stored: { workloads: [], pods: [], nodes: [], isPartial: true, unlisted: [{ pod, count: 2, host: "" }] },
  story: { id: 1, command: "", steps: [{ ...step, names: ["private-pod"], namespace: "private" }] },
  leases: [
    { namespace: "private", name: "private", holder: "", holderAt: null, renewedAt: 0, durationMs: 0, transitions: 0 },
  ],
  step: {
    stepping: true,
    held: [{ ...event, id: "2" }],
    delivered: [{ event, done: true, reconciliations: [{ controller: "kubelet", object, compared: [], writes }] }],
  },
};
const mark: TrafficMark = {
  id: 1,
  at: 2,
  kind: "request",
  path: [{ host: "", name: "client" }, server],
  verb: "get",
  resource: "pods",
  name: "private-pod",
  outcome: "done",
  revision: 7,
  heartbeat: false,
};

function segmentOf(changed: object, marks: readonly object[] = [mark]): Segment {
  const lab = { name: "lab", folder: "", version: "0", startedAt: 0 };
  const lists = { members: [], faults: [], logs: [], timeline: [], services: [], terminals: [] };
  const state = { lab, ...lists, mail: { stepping: false, letters: [] }, controlPlane: view };
  const changes = [
    { type: "control-plane", changed },
    { type: "traffic", marks: marks as TrafficMark[] },
  ] as const;
  return { key: { at: 0, state, terminals: {} }, frames: [{ at: 2, changes }] };
}

it("replays the control plane forward and backward", () => {
  const replay = new Replay(readSegment(segmentText(segmentOf({ leases: [] })), "a.qrec", 0));
  expect(replay.moveTo(2)).toContainEqual({ type: "traffic", marks: [mark] });
  expect(replay.state.controlPlane).toEqual({ ...view, leases: [] });
  replay.moveTo(1);
  expect(replay.state.controlPlane).toEqual(view);
});

it("omits the names of objects along with the keys", () => {
  const redacted = (...leftOut: ("keys" | "values")[]): string =>
    segmentText(new Redactor(leftOut).segment(segmentOf(view)));
  expect(redacted("values")).toContain("private");
  expect(redacted("keys")).not.toContain("private");
  expect(readSegment(redacted("keys"), "a.qrec", 0).frames).toHaveLength(1);
});

it.each([
  [{ leases: [...view.leases, ...view.leases] }, [], "leases: expected no duplicates"],
  [{ embedded: [{ host: "m1", name: "other" }] }, [], "embedded[0].name: expected one of"],
  [{ step: { stepping: true } }, [], "step.held: missing"],
  [{}, [{ ...mark, path: [] }], "path: expected a list of at least 2"],
])("refuses %j with the marks %j", (changed, marks, message) => {
  expect(() => readSegment(segmentText(segmentOf(changed, marks)), "a.qrec", 0)).toThrow(message);
});
