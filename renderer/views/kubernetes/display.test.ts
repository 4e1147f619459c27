/** The pure functions behind the Kubernetes view, tested without a browser. */
import { describe, expect, it } from "vitest";
import { NO_CONTROL_PLANE } from "../../../core/contract/control-plane/state.ts";
import { commandsOf, isListed, mayStillWrite } from "../../../core/contract/kubernetes/request-groups.ts";
import type {
  ApiserverView,
  EtcdOperation,
  FollowedRequest,
  KubeRequest,
  RequestStages,
  StreamFact,
} from "../../../core/contract/kubernetes/state.ts";
import { kubernetesText } from "../../text/kubernetes.ts";
import { apiWatchers } from "./api-watchers.ts";
import { stageRows } from "./request-stages.ts";
import { causeTree } from "./cause-tree.ts";
import { experiments } from "./experiments.ts";
import { whyNoDecision } from "./no-decision.ts";
import { commandStages } from "./command-stages.ts";
import { apiserverHealth } from "./apiserver-health.ts";

let ids = 0;
function request(what: Partial<KubeRequest>): KubeRequest {
  return {
    kind: "request",
    id: ++ids,
    host: "m1",
    life: 1,
    at: 0,
    ms: 2,
    from: "controller",
    verb: "update",
    group: "apps",
    resource: "deployments",
    subresource: "",
    namespace: "default",
    name: "web",
    uri: "",
    user: "",
    agent: "x",
    command: "",
    session: "",
    code: 0,
    reason: "",
    message: "",
    source: "etcd",
    resourceVersion: "",
    items: -1,
    owners: [],
    operations: [],
    moreOperations: 0,
    ...what,
  };
}
const operation = (what: Partial<EtcdOperation>): EtcdOperation => ({
  op: "put",
  key: "/registry/deployments/default/web",
  asked: 0,
  revision: 0,
  found: 0,
  keys: 0,
  at: 0,
  ms: 1,
  outcome: "done",
  error: "",
  ...what,
});

/** A request that created `revision`, caused by revision `cause`. */
function written(
  revision: number,
  cause: number,
  depth: number,
  what: Partial<KubeRequest>,
  heard: readonly string[] = [],
): FollowedRequest {
  const at = what.at ?? 0;
  return {
    request: request({ operations: [operation({ revision, at })], ...what }),
    depth,
    cause,
    because: depth === 0 ? "command" : "owned",
    written: [{ revision, key: "", entry: null, heard: heard.map((host) => ({ host, at: at + 5 })), told: [] }],
  };
}
const kubectl = { from: "http", agent: "kubectl/v1", command: "kubectl scale", code: 200 } as const;
const scale = written(20, 0, 0, { ...kubectl, verb: "patch", subresource: "scale", at: 100 }, ["m2", "m1"]);
const states = (followed: readonly FollowedRequest[]) =>
  commandStages(followed).map(({ name, state }) => `${name} ${state}`);

describe("the stages of a command", () => {
  it("advance as more of the trace arrives", () => {
    expect(states([scale])).toEqual([
      "client reached",
      "server reached",
      "etcd reached",
      "caches reached",
      "controllers waits",
      "again waits",
    ]);
    const stops = commandStages([
      scale,
      written(21, 20, 1, { agent: "deployment-controller", at: 150 }),
      written(24, 21, 2, { agent: "default-scheduler", at: 190 }),
    ]);
    expect(stops.map(({ words }) => words)).toEqual([
      "patch scale request",
      "m1: 200",
      "revision 20",
      "m1, m2",
      "deployment, scheduler",
      "2 more revisions, up to 24",
    ]);
    expect(stops.map(({ after }) => after)).toEqual([0, 0, 1, 5, 50, 92]);
  });

  it("stop where the request was served (etcd or a cache) or failed", () => {
    const read = (what: Partial<KubeRequest>): FollowedRequest => ({
      request: request({ ...kubectl, verb: "list", ...what }),
      depth: 0,
      cause: 0,
      because: "command",
      written: [],
    });
    expect(states([read({ operations: [operation({ op: "range", revision: 9 })] })])).toEqual([
      "client reached",
      "server reached",
      "etcd reached",
    ]);
    expect(states([read({ source: "cache", resourceVersion: "9" })])).toEqual([
      "client reached",
      "server reached",
      "caches reached",
    ]);
    const consistent = read({
      source: "cache",
      operations: [operation({ op: "get", key: "/registry/pods/", revision: 9 })],
    });
    expect(states([consistent])).toEqual(["client reached", "server reached", "etcd reached", "caches reached"]);
    expect(
      states([
        read({ code: 500, operations: [operation({ op: "range", outcome: "unavailable", error: "timed out" })] }),
      ]),
    ).toEqual(["client reached", "server failed", "etcd failed"]);
  });
});

describe("the effects of a command", () => {
  const set = written(21, 20, 1, { resource: "replicasets", name: "web-1" });
  const pods = [
    written(22, 21, 2, { resource: "pods", name: "a" }),
    written(23, 21, 2, { resource: "pods", name: "b" }),
  ] as const;
  const bound = written(25, 22, 3, { resource: "pods", name: "a" });
  const event = written(24, 22, 3, { resource: "events", name: "a.1" });
  const followed = [scale, set, ...pods, event, bound];

  it("are nested under their cause, regardless of arrival order", () => {
    expect(causeTree(followed, false).map(({ one, lines }) => [one.written[0]!.revision, lines])).toEqual([
      [21, [false]],
      [22, [false, true]],
      [25, [false, true, false]],
      [23, [false, false]],
    ]);
  });

  it("include Events only on request", () => {
    expect(causeTree(followed, true)).toHaveLength(5);
  });
});

it("a command is named after its main request, not its discovery requests", () => {
  const own = { ...kubectl, session: "s" };
  const [command] = commandsOf([
    request({ ...own, verb: "get", resource: "", uri: "/api" }),
    request({ ...own, verb: "patch" }),
    request({ ...own, verb: "get", resource: "pods" }),
  ]);
  expect(command).toMatchObject({ words: "kubectl scale", main: { verb: "patch", resource: "deployments" } });
});

describe("the list of commands", () => {
  const refused = {
    code: 401,
    message: "Unauthorized",
    stages: { passed: [], steps: [], refusal: { stage: "authentication" } },
  } as const;
  const discovery = { from: "http", verb: "get", resource: "", uri: "/api", code: 200 } as const;
  const results = (...requests: KubeRequest[]): string[] =>
    commandsOf(requests).filter(isListed).map(kubernetesText.result);

  it("labels a refused create with its code, even if a later object was written", () => {
    const own = { ...kubectl, session: "s", verb: "create" };
    expect(results(request({ ...own, code: 403 }), request({ ...own, name: "other", code: 201 }))).toEqual(["403"]);
  });

  it("does not count the 404 after a delete as a failure", () => {
    const own = { ...kubectl, session: "s" };
    const deletion = request({ ...own, verb: "delete", operations: [operation({ op: "delete", revision: 1000351 })] });
    expect(
      results(deletion, request({ ...own, verb: "get", code: 404, reason: "NotFound", message: "not found" })),
    ).toEqual(["r1000351"]);
  });

  it("has each call of curl, and a kubectl whose discovery was refused, but no health check", () => {
    const curl = { ...discovery, agent: "curl/8" };
    expect(
      results(
        request(curl),
        request({ ...curl, ...refused }),
        request({ ...curl, uri: "/readyz" }),
        request({ ...kubectl, ...discovery, session: "a" }),
        request({ ...kubectl, ...discovery, ...refused, session: "b" }),
        request({ ...discovery, ...refused, agent: "kube-probe/1.36", uri: "/livez" }),
      ),
    ).toEqual(["401", "401", "read"]);
  });
});

it("a write that timed out or was abandoned may still take effect, and a refused write may not", () => {
  const writes = [
    request({ code: 504, operations: [operation({ outcome: "unavailable" })] }),
    request({ reason: "ClientDisconnected" }),
    request({ code: 504, operations: [operation({ op: "get", outcome: "unavailable" })] }),
    request({ code: 409, operations: [operation({ outcome: "conflict" })] }),
  ];
  expect(writes.map(mayStillWrite)).toEqual([true, true, false, false]);
});

describe("the stages of a request", () => {
  const statesOf = (verb: string, stages: Omit<RequestStages, "steps">): string =>
    stageRows(request({ ...kubectl, verb, uri: "/api", code: stages.refusal ? 500 : 200 }), { ...stages, steps: [] })
      .map(({ state }) => state)
      .join(" ");
  const passed = ["authentication", "authorization", "decoding"] as const;

  it.each([
    ["create", { passed, refusal: { stage: "mutation" } }, "passed passed refused unreached unreached unreached"],
    [
      "create",
      { passed: passed.slice(0, 2), refusal: { stage: "decoding" } },
      "passed passed refused unreached unreached unreached unreached",
    ],
    [
      "create",
      { passed, refusal: { stage: "storage", during: "mutation" } },
      "passed passed unfinished unreached unreached refused",
    ],
    ["list", { passed: [...passed, "storage"] }, "passed passed skipped skipped skipped passed"],
    [
      "delete",
      { passed: [...passed, "mutation", "admission", "storage"] },
      "passed passed passed skipped passed passed",
    ],
  ] as const)("of a %s, from %j", (verb, stages, expected) => {
    expect(statesOf(verb, stages)).toBe(expected);
  });
});

it("a user's watches are apart from the components', with the list that follows a 410", () => {
  const client = { ...kubectl, user: "jane", group: "", resource: "pods" };
  const watch = (id: number, what: Partial<StreamFact>): StreamFact => ({
    ...client,
    kind: "stream",
    id,
    namespace: "",
    session: "",
    openedAt: id,
    asked: "",
    events: 0,
    bookmarks: 0,
    revision: 0,
    endedAt: null,
    ended: "",
    ...what,
  });
  const scheduler = { from: "controller", agent: "default-scheduler", user: "system:kube-scheduler" } as const;
  const streams = [
    watch(1, scheduler),
    watch(2, { ...scheduler, endedAt: 3 }),
    watch(3, { command: "" }),
    watch(10, { asked: "1", endedAt: 11, expired: true }),
    watch(30, { asked: "90" }),
  ];
  const list = (at: number, user = "jane"): KubeRequest =>
    request({ ...client, user, verb: "list", at, items: 2, resourceVersion: "90" });
  const server = { host: "m1", life: 1, runs: true, streams } as unknown as ApiserverView;
  const { own, components } = apiWatchers([server], [list(5), list(15, "joe"), list(20)]);
  expect(own).toMatchObject([
    { watch: { expired: true } },
    { at: 20, isAfterExpiry: true },
    { watch: { asked: "90" } },
  ]);
  expect(components).toMatchObject([{ name: "default-scheduler", open: 1, expired: 0, hosts: ["m1"] }]);
  expect(apiWatchers([{ ...server, runs: false }], []).components).toEqual([]);
});

describe("the health of an API server relative to etcd", () => {
  const etcd = { revision: 40, answeredAt: 1, highest: 90, forgotten: 0, failure: "", failedAt: 0, refused: "" };
  const server = (what: Partial<ApiserverView>): ApiserverView => ({
    host: "m1",
    life: 1,
    at: 1,
    runs: true,
    hello: { pid: 1, node: "m1", port: 6443, etcdServers: [], root: "/registry", watchCache: true },
    caches: [{ group: "", resource: "pods", revision: 90, objects: 1, state: "watching", failure: "", streams: 0 }],
    etcd,
    streams: [],
    missed: 0,
    ...what,
  });

  it.each([
    ["ahead", "its caches hold revisions that a restore rolled back", {}, 40],
    ["serves", "members report their revision slightly later", { etcd: { ...etcd, revision: 90 } }, 89],
    [
      "haunted",
      "etcd has passed what it had seen",
      { etcd: { ...etcd, revision: 95, highest: 95, forgotten: 90 } },
      95,
    ],
    ["away", "its calls fail", { etcd: { ...etcd, failure: "no leader" } }, 40],
    ["refused", "only reads are answered", { etcd: { ...etcd, revision: 90, refused: "NOSPACE" } }, 90],
    ["ended", "its process is gone", { runs: false }, 90],
  ] as const)("%s: %s", (status, _, what, revision) => {
    expect(apiserverHealth(server(what), revision).condition).toBe(status);
  });
});

it("experiments pause just enough members to lose quorum", () => {
  const paused = (hosts: string[]): string => experiments(hosts)[1]!.lines[0]!;
  expect(paused(["m1"])).toBe("fault pause m1");
  expect(paused(["m1", "m2", "m3"])).toBe("fault pause m2; fault pause m3");
  expect(paused(["m1", "m2", "m3", "m4"])).toBe("fault pause m3; fault pause m4");
});

describe("a pod without a scheduling decision", () => {
  const pod = { node: "", scheduler: "default-scheduler", gates: [], mirror: false, placedBy: "" };
  const lab = { name: "lab", folder: "", version: "", startedAt: 0 };
  const state = { lab, services: [], controlPlane: NO_CONTROL_PLANE };
  const embedded = [{ host: "m1", name: "kube-scheduler" }] as const;

  it.each([
    ["static pod", { mirror: true, node: "m1" }, {}],
    ["kubectl-run set spec.nodeName", { placedBy: "kubectl-run", node: "m1" }, {}],
    ["no decision is kept", { node: "m1" }, {}],
    ["asks for the scheduler mine", { scheduler: "mine" }, {}],
    ["scheduling gates", { gates: ["wait"] }, {}],
    ["No scheduler is running", {}, {}],
    ["rehearsal", {}, { lab: { ...lab, rehearsal: true } }],
    ["for this pod yet", {}, { controlPlane: { ...NO_CONTROL_PLANE, embedded } }],
    ["for this pod yet", {}, { lab: { ...lab, concealed: true } }],
  ] as const)("is explained with: %s", (words, fields, situation) => {
    expect(whyNoDecision({ ...pod, ...fields }, { ...state, ...situation })).toContain(words);
  });
});
