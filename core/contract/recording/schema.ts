/**
 * Validates the contents of a recording. The file is untrusted: anything that could crash the UI or make it render
 * without bound is rejected. Unknown fields are accepted and not checked.
 */
import type { Endpoint, HeldWatchEvent } from "../control-plane/state.ts";
import type { RecordedKey } from "./key-change-log.ts";
import { COMPONENT_NAMES } from "../control-plane/components.ts";
import { HOSTS_MAX as ZONE_HOSTS_MAX } from "../labs/state.ts";
import { bad, BASE64 } from "../validators.ts";
import { LOG_WINDOW, OVERWRITTEN_WINDOW, TIMELINE_WINDOW } from "../state.ts";
import {
  type KeyFrame,
  NOTE_CHARS_MAX,
  SAMPLES_RECORDED,
  type RecordedChange,
  type RecordedFrame,
  type RecordingFacts,
  TERMINAL_TAIL_CHARS,
  TRACES_RECORDED,
} from "./state.ts";
import {
  NAMES_MAX,
  POD_PHASES,
  STEPS_MAX,
  STORED_MAX,
  STORY_ACTIONS,
  STORY_OUTCOMES,
  WORKLOAD_KINDS,
} from "../control-plane/workloads.ts";
import { ZONE_NAME_CHARS_MAX } from "../zones/state.ts";

type Shape = (value: unknown, name: string) => void;

const HOSTS_MAX = 100;
const MANY = 10_000;
const SEGMENTS_MAX = 100_000;

const words: Shape = (value, name) => typeof value === "string" || bad(`${name}: expected a string`);
const amount: Shape = (value, name) =>
  (typeof value === "number" && Number.isFinite(value)) || bad(`${name}: expected a number`);
const truth: Shape = (value, name) => typeof value === "boolean" || bad(`${name}: expected true or false`);

const upTo =
  (chars: number): Shape =>
  (value, name) =>
    (typeof value === "string" && value.length <= chars) ||
    bad(`${name}: expected a string of at most ${chars} characters`);

const one =
  (...allowed: readonly string[]): Shape =>
  (value, name) =>
    (typeof value === "string" && allowed.includes(value)) || bad(`${name}: expected one of ${allowed.join(", ")}`);

const orNull =
  (shape: Shape): Shape =>
  (value, name) =>
    void (value === null || shape(value, name));

const ifThere =
  (shape: Shape): Shape =>
  (value, name) =>
    void (value === undefined || shape(value, name));

const list =
  (shape: Shape, most: number, least = 0): Shape =>
  (value, name) => {
    if (!Array.isArray(value) || value.length > most) bad(`${name}: expected a list of at most ${most}`);
    if (value.length < least) bad(`${name}: expected a list of at least ${least}`);
    for (const [at, item] of value.entries()) shape(item, `${name}[${at}]`);
  };

/** A list whose items have unique names, which the UI uses as rendering keys. */
const distinct =
  (shape: Shape, most: number, nameOf: (item: Readonly<Record<string, unknown>>) => unknown): Shape =>
  (value, name) => {
    list(shape, most)(value, name);
    const items = value as readonly Readonly<Record<string, unknown>>[];
    const names = new Set(items.map(nameOf));
    if (names.size < items.length) bad(`${name}: expected no duplicates`);
  };

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function fields(shapes: Readonly<Record<string, Shape>>): Shape {
  const all = Object.entries(shapes);
  return (value, name) => {
    if (!isObject(value)) return bad(`${name}: expected an object`);
    for (const [field, shape] of all) shape(value[field], `${name}.${field}`);
  };
}

const named =
  (shape: Shape, most: number): Shape =>
  (value, name) => {
    if (!isObject(value) || Object.keys(value).length > most)
      return bad(`${name}: expected an object of at most ${most} fields`);
    for (const [field, item] of Object.entries(value)) shape(item, `${name}.${field}`);
  };

const processStates = one("starting", "running", "paused", "stopped", "killed", "failed");
const roles = one("leader", "follower", "candidate", "pre-candidate", "learner");
const tones = one("plain", "good", "warn", "bad");

const raft = fields({
  role: roles,
  term: amount,
  vote: words,
  lead: words,
  firstIndex: amount,
  lastIndex: amount,
  commit: amount,
  applied: amount,
  revision: amount,
  compactRevision: amount,
  electionElapsed: amount,
  electionTimeout: amount,
  tickMs: amount,
  stepping: truth,
  votes: named(truth, HOSTS_MAX),
  progress: list(
    fields({ id: words, match: amount, next: amount, state: words, active: truth, inflight: amount }),
    HOSTS_MAX,
  ),
  dbSize: amount,
  dbSizeInUse: amount,
  fsyncMs: amount,
  watchers: amount,
  leases: amount,
  keys: amount,
  alarms: list(words, HOSTS_MAX),
  residentBytes: amount,
  observedAt: amount,
});
const member = fields({
  host: words,
  id: words,
  clusterId: words,
  clientUrl: words,
  peerUrl: words,
  process: processStates,
  processSince: amount,
  pid: orNull(amount),
  failure: words,
  raft: orNull(raft),
  impossible: ifThere(named(words, HOSTS_MAX)),
  spare: ifThere(truth),
  zone: ifThere(upTo(ZONE_NAME_CHARS_MAX)),
  real: ifThere(words),
  expired: ifThere(amount),
});
const entry = fields({ index: amount, term: amount, operation: words, key: words, bytes: amount, at: amount });
const fault = fields({
  id: words,
  kind: words,
  host: words,
  to: words,
  amount,
  since: amount,
  text: words,
  zones: ifThere(list(upTo(ZONE_NAME_CHARS_MAX), 2, 1)),
  causedBy: ifThere(words),
});
const heldMessageEntry = fields({ term: amount, operation: words, key: words });
const heldMessage = fields({
  id: words,
  at: amount,
  from: words,
  to: words,
  type: words,
  term: amount,
  logTerm: amount,
  index: amount,
  entries: list(heldMessageEntry, MANY),
  entryCount: amount,
  commit: amount,
  reject: truth,
});
const byId = (item: Readonly<Record<string, unknown>>): unknown => item["id"];
const byHost = (item: Readonly<Record<string, unknown>>): unknown => item["host"];
const mail = fields({ stepping: truth, letters: distinct(heldMessage, MANY, byId) });
const event = fields({
  id: amount,
  at: amount,
  host: words,
  kind: words,
  term: amount,
  text: words,
  tone: tones,
  what: words,
  peer: words,
  hosts: ifThere(list(words, ZONE_HOSTS_MAX)),
  peers: ifThere(list(words, ZONE_HOSTS_MAX)),
});
const mark = fields({
  id: amount,
  at: amount,
  from: words,
  to: words,
  type: words,
  term: amount,
  index: amount,
  entries: amount,
  bytes: amount,
  reject: truth,
  outcome: one("delivered", "dropped"),
  reason: words,
  like: ifThere(amount),
});
const service = fields({
  host: words,
  name: words,
  active: one("active", "inactive", "failed", "activating"),
  detail: words,
  staleCaches: ifThere(truth),
});
const terminal = fields({ id: words, host: words });
const lab = fields({
  name: words,
  folder: words,
  version: words,
  startedAt: amount,
  concealed: ifThere(truth),
  diskFull: ifThere(truth),
});
const members = distinct(member, HOSTS_MAX, byHost);
const faults = distinct(fault, MANY, byId);
const services = distinct(service, MANY, (item) => `${String(item["host"])} ${String(item["name"])}`);
const terminals = distinct(terminal, HOSTS_MAX, byId);

const endpoint = fields({ host: words, name: one(...COMPONENT_NAMES, "etcd", "client") });
const trafficMark = fields({
  id: amount,
  at: amount,
  kind: one("request", "event"),
  path: list(endpoint, HOSTS_MAX, 2),
  verb: words,
  resource: words,
  name: words,
  outcome: one("done", "refused", "failed"),
  revision: amount,
  heartbeat: truth,
  like: ifThere(amount),
});
const objectLabel = fields({ kind: words, namespace: words, name: words });
const watchEvent = fields({
  id: words,
  at: amount,
  to: endpoint,
  type: one("ADDED", "MODIFIED", "DELETED"),
  object: objectLabel,
  revision: amount,
});
const reconciliation = fields({
  controller: words,
  object: objectLabel,
  compared: distinct(fields({ what: words, desired: words, actual: words }), HOSTS_MAX, (item) => item["what"]),
  writes: list(fields({ verb: words, object: objectLabel, subresource: words, error: words }), HOSTS_MAX),
});
const delivery = fields({ event: watchEvent, reconciliations: list(reconciliation, HOSTS_MAX), done: truth });
const endpointName = (item: unknown): string => `${(item as Endpoint).host} ${(item as Endpoint).name}`;
const byUid = (item: Record<string, unknown>): unknown => item["uid"];
const storedObject = { uid: words, namespace: words, name: words, owner: words, created: amount };
const stored = fields({
  workloads: distinct(
    fields({ ...storedObject, kind: one(...WORKLOAD_KINDS), desired: amount, actual: amount }),
    STORED_MAX * WORKLOAD_KINDS.length,
    byUid,
  ),
  pods: distinct(
    fields({ ...storedObject, node: words, phase: one(...POD_PHASES), runs: truth, reason: words }),
    STORED_MAX,
    byUid,
  ),
  nodes: list(
    fields({
      name: words,
      host: words,
      ready: truth,
      cordoned: truth,
      cpu: amount,
      memory: amount,
      systemPods: amount,
    }),
    STORED_MAX,
  ),
});
const storyStep = fields({
  path: list(endpoint, HOSTS_MAX, 1),
  controller: words,
  action: one(...STORY_ACTIONS),
  kind: words,
  names: list(words, NAMES_MAX),
  count: amount,
  nodes: ifThere(list(words, STORED_MAX)),
  reason: ifThere(words),
  replicas: ifThere(list(amount, 2, 2)),
  outcome: one(...STORY_OUTCOMES),
  code: ifThere(amount),
  stage: ifThere(words),
  replication: ifThere(fields({ leader: words, copies: list(words, HOSTS_MAX) })),
});
const controlPlaneParts = {
  stored: ifThere(orNull(stored)),
  running: ifThere(list(fields({ host: words, uid: words, name: words }), MANY)),
  restarts: ifThere(list(fields({ program: endpoint, at: amount }), MANY)),
  story: ifThere(orNull(fields({ id: amount, command: words, steps: list(storyStep, STEPS_MAX, 1) }))),
  connections: distinct(
    fields({ from: endpoint, to: endpoint, watches: amount, lost: ifThere(truth) }),
    MANY,
    (item) => `${endpointName(item["from"])} ${endpointName(item["to"])}`,
  ),
  leases: distinct(
    fields({
      namespace: words,
      name: words,
      holder: words,
      holderAt: orNull(endpoint),
      renewedAt: amount,
      durationMs: amount,
      transitions: amount,
    }),
    HOSTS_MAX,
    (item) => `${String(item["namespace"])}/${String(item["name"])}`,
  ),
  embedded: distinct(endpoint, MANY, endpointName),
  step: fields({
    stepping: truth,
    held: distinct(watchEvent, MANY, byId),
    delivered: distinct(delivery, HOSTS_MAX, (item) => (item["event"] as HeldWatchEvent).id),
  }),
};
const changedParts = Object.fromEntries(
  Object.entries(controlPlaneParts).map(([part, shape]) => [part, ifThere(shape)]),
);

const state = fields({
  controlPlane: ifThere(fields(controlPlaneParts)),
  lab,
  members,
  faults,
  mail,
  services,
  terminals,
  logs: distinct(
    fields({
      host: words,
      entries: distinct(entry, LOG_WINDOW, (item) => item["index"]),
      overwritten: list(entry, OVERWRITTEN_WINDOW),
      durableIndex: amount,
    }),
    HOSTS_MAX,
    byHost,
  ),
  timeline: distinct(event, TIMELINE_WINDOW, byId),
});

const keyText: Shape = (value, name) =>
  (typeof value === "string" && BASE64.test(value)) || bad(`${name}: expected base64`);
const watcher = fields({
  stream: amount,
  id: amount,
  client: words,
  program: words,
  key: keyText,
  rangeEnd: keyText,
  startRevision: amount,
  nextRevision: amount,
  synced: truth,
  eventsSent: amount,
  progressNotify: truth,
  since: amount,
});
const lease = fields({
  id: words,
  grantedSeconds: amount,
  leftMs: amount,
  keys: list(keyText, MANY),
  keyCount: amount,
});
const watching = fields({
  host: words,
  at: amount,
  revision: amount,
  watcherCount: amount,
  streamCount: amount,
  timesLeases: truth,
  leaseCount: amount,
  watchers: distinct(watcher, MANY, (item) => `${String(item["stream"])} ${String(item["id"])}`),
  leases: distinct(lease, MANY, byId),
});
const report = fields({
  hash: words,
  revision: amount,
  keys: amount,
  size: amount,
  version: words,
  term: amount,
  index: amount,
  members: list(words, HOSTS_MAX),
});
const snapshot = fields({
  host: words,
  path: words,
  kind: one("file", "database", "raft"),
  bytes: amount,
  at: amount,
  state: one("waiting", "checking", "sound", "damaged", "live"),
  digest: one("right", "wrong", "none", "unread"),
  report: orNull(report),
  damage: orNull(fields({ file: words, offset: orNull(amount), expected: words, found: words, text: words })),
});
const snapshots = distinct(snapshot, MANY, (item) => `${String(item["host"])}:${String(item["path"])}`);
const views = fields({ watching: named(watching, HOSTS_MAX), snapshots: orNull(snapshots) });

const changes: { readonly [K in RecordedChange["type"]]: Shape } = {
  lab: fields({ lab }),
  member: fields({ member }),
  "member-removed": fields({ host: words }),
  mail: fields({ mail }),
  faults: fields({ faults }),
  log: fields({
    host: words,
    appended: list(entry, LOG_WINDOW),
    truncatedFrom: amount,
    firstIndex: amount,
    durableIndex: amount,
  }),
  timeline: fields({ events: list(event, MANY), replaces: ifThere(truth) }),
  messages: fields({ marks: list(mark, MANY), unsampled: amount }),
  "control-plane": fields({ changed: fields(changedParts) }),
  traffic: fields({ marks: list(trafficMark, MANY) }),
  services: fields({ services }),
  terminals: fields({ terminals }),
  "terminal.output": fields({ id: words, data: words }),
  "terminal.closed": fields({ id: words, code: amount }),
  watching: fields({ watching }),
  snapshots: fields({ snapshots, searched: truth }),
};

const change: Shape = (value, name) => {
  const type = isObject(value) ? value["type"] : undefined;
  if (typeof type !== "string" || !Object.hasOwn(changes, type))
    return bad(`${name}.type: expected a change, found ${JSON.stringify(type) ?? "none"}`);
  changes[type as RecordedChange["type"]](value, name);
};

const step = fields({
  step: one(
    "received",
    "proposed",
    "appended",
    "sent",
    "dropped",
    "arrived",
    "durable",
    "acknowledged",
    "committed",
    "applied",
    "answered",
    "watched",
    "failed",
  ),
  host: words,
  peer: words,
  at: amount,
  detail: words,
});
const stepName = (item: Readonly<Record<string, unknown>>): unknown =>
  `${String(item["step"])} ${String(item["host"])} ${String(item["peer"])}`;
const way = fields({
  request: words,
  operation: words,
  key: words,
  index: amount,
  term: amount,
  steps: distinct(step, MANY, stepName),
});
const sample = fields({
  at: amount,
  fsyncMs: amount,
  commitMs: amount,
  committed: amount,
  pending: amount,
  dbBytes: amount,
  dbBytesInUse: amount,
  residentBytes: amount,
  roundTripMs: named(amount, HOSTS_MAX),
});
const answers = fields({ ways: list(way, TRACES_RECORDED), samples: named(list(sample, SAMPLES_RECORDED), HOSTS_MAX) });
const keyFrame = fields({
  at: amount,
  state,
  terminals: named(upTo(TERMINAL_TAIL_CHARS), HOSTS_MAX),
  answers: ifThere(answers),
  views: ifThere(views),
});
const frame = fields({ at: amount, changes: list(change, MANY) });
const between = fields({ from: amount, to: amount });
const facts = fields({
  lab: upTo(NOTE_CHARS_MAX),
  product: upTo(NOTE_CHARS_MAX),
  from: amount,
  to: amount,
  savedAt: amount,
  note: upTo(NOTE_CHARS_MAX),
  leftOut: list(one("terminals", "keys", "values"), 3),
  segments: list(between, SEGMENTS_MAX),
  keys: ifThere(fields({ spans: list(between, MANY), grain: fields({ ms: amount, until: amount }) })),
  keyParts: ifThere(amount),
});
const keyStep = fields({
  at: amount,
  revision: amount,
  createRevision: amount,
  version: amount,
  lease: words,
  valueBytes: amount,
  value: orNull(keyText),
});
const keptKey = fields({ key: keyText, steps: list(keyStep, MANY) });

/** @throws CommandError "bad-argument", naming the field and what was expected */
export function checkKeyFrame(value: unknown): KeyFrame {
  keyFrame(value, "key");
  return value as KeyFrame;
}

/** @throws CommandError */
export function checkFrame(value: unknown): RecordedFrame {
  frame(value, "frame");
  return value as RecordedFrame;
}

/** Validates one key and its versions, which must be in chronological order. @throws CommandError */
export function checkRecordedKey(value: unknown): RecordedKey {
  keptKey(value, "key");
  const { steps } = value as RecordedKey;
  if (steps.length === 0 || steps.some((step, at) => at > 0 && step.at < steps[at - 1]!.at))
    bad("key.steps: expected at least one, in chronological order");
  return value as RecordedKey;
}

/** Validates a file's header, including its list of segments. @throws CommandError */
export function checkFacts(value: unknown): RecordingFacts {
  facts(value, "header");
  const { from, to, segments } = value as RecordingFacts & {
    readonly segments: readonly { readonly from: number; readonly to: number }[];
  };
  if (segments.length === 0) bad("header.segments: expected at least one");
  let last = from;
  for (const [at, span] of segments.entries()) {
    if (span.from < last || span.to < span.from || span.to > to)
      bad(`header.segments[${at}]: expected times in order from ${last} to ${to}`);
    last = span.to;
  }
  return value as RecordingFacts;
}
