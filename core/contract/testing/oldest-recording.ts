/**
 * The fields that every stored recording has, with a sample of each kind of object.
 *
 * If this file does not compile, a new field is required, and older recordings would be refused. Do not add the field
 * here. Declare it with `v.exactOptional(schema)` or `v.exactOptional(schema, default)`. Add only a new kind of object,
 * with the fields that it has from the start.
 */
import type * as v from "valibot";
import type { fileHeader } from "../recording/file.ts";
import type { recordedKey } from "../recording/keys.ts";
import type { keyFrame, recordedFrame } from "../recording/state.ts";

const [at, host, id, term, index, revision] = [1, "m1", "1", 2, 3, 4];
const server = { host, name: "kube-apiserver" } as const;
const object = { kind: "Pod", namespace: "default", name: "web" };
const storedObject = { uid: id, namespace: "default", name: "web", owner: "", created: revision };
const entry = { index, term, operation: "put", key: "a", bytes: 1, at };
const watchEvent = { id, at, to: server, type: "ADDED", object, revision } as const;
const span = { from: at, to: at };
const facts = { lab: "lab", product: "0.1.0", ...span, savedAt: at, note: "", leftOut: [] };

const raft = {
  ...({ role: "leader", term, vote: id, lead: id, firstIndex: 1, lastIndex: index, commit: index } as const),
  ...{ applied: index, revision, compactRevision: 0, electionElapsed: 0, electionTimeout: 10, tickMs: 100 },
  ...{ stepping: false, votes: { [id]: true }, dbSize: 1, dbSizeInUse: 1, fsyncMs: 1, watchers: 0, leases: 0 },
  ...{ keys: 1, alarms: ["NOSPACE"], residentBytes: 1, observedAt: at },
  progress: [{ id, match: index, next: index, state: "probe" as const, active: true, inflight: 0 }],
};
const member = {
  ...{ host, id, clusterId: id, clientUrl: "", peerUrl: "", processSince: at, pid: 1, failure: "", raft },
  process: "running" as const,
};
const message = { at, from: host, to: id, type: "MsgApp", term, index, reject: false };
const entries = [{ term, operation: "put", key: "a" }];
const mail = { stepping: true, letters: [{ ...message, id, logTerm: term, entries, entryCount: 1, commit: index }] };
const lab = { name: "lab", folder: "", version: "0.1.0", startedAt: at };
const faults = [{ id, kind: "cut" as const, host, to: "m2", amount: 0, since: at, text: "" }];
const events = [{ id: 1, at, host, kind: "note", term, text: "", tone: "plain", what: "", peer: "" } as const];
const services = [{ host, name: "etcd", active: "active" as const, detail: "" }];
const terminals = [{ id, host }];

const reconciliation = {
  controller: "kubelet",
  object,
  compared: [{ what: "pods", desired: "1", actual: "0" }],
  writes: [{ verb: "update", object, subresource: "", error: "" }],
};
const storyStep = {
  ...({ controller: "", action: "create", kind: "Pod", count: 1, outcome: "done" } as const),
  ...{ path: [server], names: ["web"], replication: { leader: host, copies: [host] } },
};
const controlPlane = {
  connections: [{ from: server, to: server, watches: 0 }],
  leases: [{ namespace: "", name: "", holder: "", holderAt: server, renewedAt: at, durationMs: 1, transitions: 0 }],
  embedded: [server],
  step: {
    stepping: true,
    held: [watchEvent],
    delivered: [{ event: watchEvent, reconciliations: [reconciliation], done: true }],
  },
  stored: {
    workloads: [{ ...storedObject, kind: "Job" as const, desired: 1, actual: 1 }],
    pods: [{ ...storedObject, node: host, phase: "Running" as const, runs: true, reason: "" }],
    unlisted: [
      { pod: { ...storedObject, node: host, phase: "Running" as const, runs: true, reason: "" }, count: 2, host },
    ],
    nodes: [{ name: host, host, ready: true, cordoned: false, cpu: 0, memory: 0, systemPods: 0 }],
  },
  running: [{ host, uid: id, name: "web" }],
  restarts: [{ program: server, at }],
  kubectl: { host, works: true },
  story: { id: 1, command: "", steps: [storyStep] },
};

const watcher = {
  ...{ stream: 1, id: 1, client: "", program: "", key: "YQ==", rangeEnd: "", startRevision: 0 },
  ...{ nextRevision: revision, synced: true, eventsSent: 0, progressNotify: false, since: at },
};
const watching = {
  ...{ host, at, revision, watchers: [watcher], watcherCount: 1, streamCount: 1, timesLeases: true, leaseCount: 1 },
  leases: [{ id, grantedSeconds: 1, leftMs: 1, keys: ["YQ=="], keyCount: 1 }],
};
const snapshot = {
  ...({ host, path: "/a.db", kind: "file", bytes: 1, at, state: "damaged", digest: "wrong" } as const),
  report: { hash: "", revision, keys: 1, size: 1, version: "", term, index, members: [host] },
  damage: { file: "/a.db", offset: 0, expected: "", found: "", text: "" },
};
const steps = [{ step: "sent" as const, host, peer: id, at, detail: "" }];
const sample = {
  ...{ at, fsyncMs: 1, commitMs: 1, committed: 1, pending: 0, dbBytes: 1, dbBytesInUse: 1, residentBytes: 1 },
  roundTripMs: { [id]: 1 },
};
const trafficMark = {
  ...({ id: 1, at, kind: "request", verb: "get", resource: "pods", name: "web", outcome: "done" } as const),
  ...{ path: [server, server], revision, heartbeat: false },
};

export const OLDEST_HEADER = {
  format: "quorum-lab-recording",
  version: 1,
  ...facts,
  keys: { spans: [span], grain: { ms: 0, until: at } },
  segments: [span],
} satisfies v.InferInput<typeof fileHeader>;

export const OLDEST_KEY_FRAME = {
  at,
  state: {
    ...{ members: [member], faults, mail, timeline: events, services, terminals, controlPlane },
    lab: { ...lab, recording: { ...facts, file: "a.qrec" } },
    logs: [{ host, entries: [entry], overwritten: [entry], durableIndex: index }],
  },
  terminals: { [id]: "$ " },
  answers: { ways: [{ request: id, operation: "put", key: "a", index, term, steps }], samples: { [host]: [sample] } },
  views: { watching: { [host]: watching }, snapshots: [snapshot] },
} satisfies v.InferInput<typeof keyFrame>;

export const OLDEST_FRAME = {
  at,
  changes: [
    { type: "lab", lab },
    { type: "member", member },
    { type: "member-removed", host },
    { type: "mail", mail },
    { type: "faults", faults },
    { type: "log", host, appended: [entry], truncatedFrom: 0, firstIndex: 0, durableIndex: index },
    { type: "timeline", events },
    { type: "control-plane", changed: {} },
    { type: "services", services },
    { type: "terminals", terminals },
    { type: "terminal.closed", id, code: 0 },
    {
      type: "messages",
      marks: [{ ...message, id: 1, entries: 1, bytes: 1, outcome: "dropped", reason: "" }],
      unsampled: 0,
    },
    { type: "traffic", marks: [trafficMark] },
    { type: "terminal.output", id, data: "" },
    { type: "watching", watching },
    { type: "snapshots", snapshots: [snapshot], searched: true },
  ],
} satisfies v.InferInput<typeof recordedFrame>;

export const OLDEST_KEY = {
  key: "YQ==",
  steps: [{ at, revision, createRevision: revision, version: 1, lease: "", valueBytes: 1, value: "YQ==" }],
} satisfies v.InferInput<typeof recordedKey>;
