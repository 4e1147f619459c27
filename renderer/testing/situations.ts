/** The main situations of the picture of the control plane, as states that need no cluster. */
import type { ControlPlaneView } from "../../core/contract/control-plane/state.ts";
import type { LabState } from "../../core/contract/state.ts";
import type { ActiveFault } from "../../core/contract/faults/state.ts";
import type { StoredPod, StoredWorkload, StoryStep } from "../../core/contract/control-plane/workloads.ts";
import { at, controlPlaneState } from "./control-plane-state.ts";
import { RecordedLab } from "./recorded-lab.ts";

const WITH_WORKERS = "cskae cskae cskae kl k";
const NO_CPU = "0/5 nodes are available: 2 Insufficient cpu, 3 node(s) had untolerated taint(s).";

interface Application {
  readonly name: string;
  readonly namespace?: string;
  /** of each pod; "" leaves it pending */
  readonly nodes: readonly string[];
}

/** Adds Deployments to a state. Their pods run, unless their host is in `dead`. */
function withApplications(
  state: LabState,
  applications: readonly Application[],
  dead: readonly string[] = [],
): LabState {
  const [workloads, pods]: [StoredWorkload[], StoredPod[]] = [[], []];
  for (const { name, namespace = "default", nodes } of applications) {
    const set = `${name}-6d4f9c7b8d`;
    const common = {
      namespace,
      created: 100 + pods.length,
      desired: nodes.length,
      actual: nodes.filter((node) => node !== "").length,
    };
    workloads.push(
      { ...common, kind: "Deployment", uid: namespace + name, name, owner: "" },
      { ...common, kind: "ReplicaSet", uid: namespace + set, name: set, owner: namespace + name },
    );
    for (const node of nodes) {
      const uid = `${set}-${(40_000_000 + 7919 * pods.length).toString(36)}`;
      const status =
        node === ""
          ? ({ phase: "Pending", runs: false, reason: NO_CPU } as const)
          : ({ phase: "Running", runs: true, reason: "" } as const);
      pods.push({ uid, name: uid, namespace, owner: namespace + set, created: 100 + pods.length, node, ...status });
    }
  }
  const nodes = state.services
    .filter(({ name }) => name === "kubelet")
    .map(({ host }) => {
      const count = pods.filter(({ node }) => node === host).length;
      return {
        name: host,
        host,
        ready: !dead.includes(host),
        cordoned: false,
        cpu: Math.min(100, 5 + 20 * count),
        memory: Math.min(100, 2 + 9 * count),
        systemPods: 2,
      };
    });
  const running = pods
    .filter(({ runs, node }) => runs && !dead.includes(node))
    .map(({ uid, name, node }) => ({ host: node, uid, name }));
  return withView(state, { stored: { workloads, pods, nodes }, running, restarts: [], story: null });
}

const withView = (state: LabState, view: Partial<ControlPlaneView>): LabState => ({
  ...state,
  controlPlane: { ...state.controlPlane!, ...view },
});

function step(
  path: string,
  action: StoryStep["action"],
  kind: string,
  names: readonly string[],
  more: Partial<StoryStep> = {},
): StoryStep {
  const replication = { leader: "m1", copies: ["m1", "m2", "m3"] };
  return {
    path: path.split(" ").map(at),
    controller: "",
    action,
    kind,
    names,
    count: names.length,
    outcome: "done",
    replication,
    ...more,
  };
}

const told = (state: LabState, ...steps: StoryStep[]): LabState =>
  withView(state, { story: { id: 1, command: "kubectl create", steps } });
const fault = (kind: ActiveFault["kind"], host: string, to = ""): ActiveFault => ({
  id: `${kind} ${host} ${to}`,
  kind,
  host,
  to,
  amount: 0,
  since: 0,
  text: `${host} to ${to} is cut`,
});

/** The etcd of the first three hosts, one election timeout after these members were killed. */
async function lab(hosts: string, now: number, killed: readonly string[] = []): Promise<LabState> {
  const count = hosts.split(" ").length;
  const etcd = new RecordedLab({ members: Math.min(3, count), live: false, now: () => now });
  for (const host of killed) await etcd.execute("member.kill", { host });
  etcd.step(15);
  const { state } = etcd;
  const workers = Array.from({ length: count - state.members.length }, (_, n) => ({
    ...state.members[0]!,
    host: `m${n + 4}`,
  }));
  return controlPlaneState(hosts, now, { state: { ...state, members: [...state.members, ...workers] } });
}

export async function situations(now: number): Promise<Record<string, LabState>> {
  const healthy = await lab(WITH_WORKERS, now);
  const web = { name: "web", nodes: ["m4", "m5", "m4"] };
  const running = withApplications(healthy, [web]);
  const pods = running.controlPlane!.stored!.pods.map(({ name }) => name);
  const many = (count: number, ...nodes: string[]): string[] =>
    Array.from({ length: count }, (_, n) => nodes[n % nodes.length]!);
  const cuts = ["m1", "m2", "m4", "m5"].flatMap((host) => [fault("cut", host, "m3"), fault("cut", "m3", host)]);
  const create = (more: Partial<StoryStep>): StoryStep => step("m1- m4l m1a", "create", "Deployment", ["api"], more);
  const zoned = withApplications(await lab("cskae cskae cskae", now), [
    { name: "web", nodes: ["m1", "m2", "m3", "m3"] },
  ]);
  const large = withApplications(healthy, [{ name: "web", nodes: many(400, "m4", "") }]);
  const [placed, pending] = large.controlPlane!.stored!.pods;
  const mixed = withApplications(healthy, [
    { name: "job", nodes: ["m4"] },
    ...Array.from({ length: 7 }, (_, n) => ({ name: `app${n}`, nodes: ["m4"] })),
  ]).controlPlane!;
  return {
    "more pods than the state lists": withView(large, {
      stored: {
        ...large.controlPlane!.stored!,
        isPartial: true,
        unlisted: [
          { pod: placed!, count: 18, host: "m4" },
          { pod: pending!, count: 82, host: "" },
        ],
      },
    }),
    "a completed pod among running pods": withView(healthy, {
      ...mixed,
      stored: {
        ...mixed.stored!,
        pods: mixed.stored!.pods.map((pod, n) => (n === 0 ? { ...pod, phase: "Succeeded", runs: false } : pod)),
      },
      running: mixed.running!.slice(1),
    }),
    "one name in two namespaces": withApplications(
      healthy,
      ["shop", "bank"].map((namespace) => ({ name: "web", namespace, nodes: [...many(6, "m4"), "m5"] })),
    ),
    "a worker that is off": {
      ...withApplications(healthy, [web]),
      faults: [{ ...fault("powered-off", "m5"), text: "m5 is powered off" }],
    },
    "step mode": withView(running, { step: { stepping: true, held: [], delivered: [] } }),
    "an empty cluster": withApplications(healthy, []),
    "a Deployment and its story": told(
      running,
      step("m1- m4l m2a m2e", "create", "Deployment", ["web"]),
      step("m1c m1a m1e", "create", "ReplicaSet", ["web-6d4f9c7b8d"]),
      step("m1c m1a m1e", "create", "Pod", pods),
      step("m3s m3a m3e", "bind", "Pod", pods, { nodes: ["m4", "m5"] }),
      step("m4k m4l m1a m1e", "start", "Pod", [pods[0]!, pods[2]!]),
      step("m5k m4l m1a m1e", "start", "Pod", [pods[1]!]),
    ),
    "pods without a node": withApplications(healthy, [{ name: "big", nodes: ["m4", "m5", "", "", "", ""] }]),
    "two hundred pods": withApplications(healthy, [
      { name: "a-deployment-with-a-very-long-name", nodes: many(120, "m4", "m5") },
      ...Array.from({ length: 10 }, (_, n) => ({ name: `worker-mw${n}`, nodes: many(8, "m4", "m5", "") })),
    ]),
    "a dead node": withApplications(
      {
        ...healthy,
        services: healthy.services.map((one) => (one.host === "m5" ? { ...one, active: "inactive" } : one)),
      },
      [web],
      ["m5"],
    ),
    "a restore": withView(running, {
      running: [...running.controlPlane!.running!.slice(1), { host: "m5", uid: "new", name: "api-5b7d8f6c9d-q8wzx" }],
    }),
    "a lost quorum with a waiting request": told(
      withApplications(await lab(WITH_WORKERS, now, ["m2", "m3"]), [web]),
      create({ outcome: "waiting" }),
    ),
    "a partition": { ...running, faults: cuts },
    "a refusal, and restarts": withView(
      told(running, create({ outcome: "refused", code: 403, stage: "authorization" })),
      {
        restarts: ["m2e", "m2a", "m2c", "m2s"].map((code) => ({ program: at(code), at: now })),
      },
    ),
    "a bad image": withView(running, {
      stored: {
        ...running.controlPlane!.stored!,
        pods: running.controlPlane!.stored!.pods.map((pod) => ({
          ...pod,
          phase: "Pending",
          runs: false,
          reason: "ImagePullBackOff",
        })),
      },
      running: [],
    }),
    "one host": withApplications(await lab("cskae", now), [{ name: "web", nodes: ["m1", "m1"] }]),
    "two zones": {
      ...zoned,
      members: zoned.members.map((member) => ({ ...member, zone: member.host === "m3" ? "dc2" : "dc1" })),
    },
  };
}
