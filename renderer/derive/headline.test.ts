/** The facts of a Kubernetes lab, and the headline that is worded from them. */
import { describe, expect, test } from "vitest";
import type { ControlPlaneView } from "../../core/contract/control-plane/state.ts";
import type { StoredPod, StoredWorkload } from "../../core/contract/control-plane/workloads.ts";
import type { LabState } from "../../core/contract/state.ts";
import { controlPlaneState } from "../testing/control-plane-state.ts";
import { etcdLab, etcdLabWithout, NOW } from "../testing/lab-states.ts";
import { statusMessageOf } from "./headline.ts";
import { factsOf } from "./observed-facts.ts";

const object = (uid: string, owner = "") => ({ uid, name: uid, namespace: "default", owner, created: 1 });
const workload = (kind: StoredWorkload["kind"], uid: string, owner = ""): StoredWorkload => ({
  ...object(uid, owner),
  ...{ kind, desired: 4, actual: 4 },
});
const pod = (uid: string, node: string, more: Partial<StoredPod> = {}): StoredPod => ({
  ...object(uid, "web-1"),
  ...{ node, phase: "Running", runs: true, reason: "", ...more },
});
const PODS = [pod("a", "m4"), pod("b", "m4"), pod("c", "m4"), pod("d", "m5")];
const WORKS = { host: "m1", works: true };
const FAILS = { host: "m1", works: false };
const base = controlPlaneState("cskae cskae cskae kl k", NOW);

interface Scene {
  readonly kubectl?: ControlPlaneView["kubectl"];
  readonly pods?: readonly StoredPod[];
  /** the nodes that run none of their pods */
  readonly lost?: readonly string[];
  readonly from?: LabState;
}

function labOf({ kubectl = WORKS, pods = PODS, lost = [], from = base }: Scene): LabState {
  const nodes = ["m4", "m5"].map((name) => ({
    ...{ name, host: name, ready: !lost.includes(name), cordoned: false, cpu: 0, memory: 0, systemPods: 0 },
  }));
  const workloads = [workload("Deployment", "web"), workload("ReplicaSet", "web-1", "web"), workload("Job", "job")];
  const running = pods.flatMap(({ uid, name, node, runs }) =>
    runs && !lost.includes(node) ? { uid, name, host: node } : [],
  );
  return { ...from, controlPlane: { ...from.controlPlane!, kubectl, running, stored: { nodes, workloads, pods } } };
}

function headline(state: LabState): string {
  const { first, rest, tone } = statusMessageOf(state, true, "", 0, NOW);
  return `${tone}: [${first}] ${rest}`;
}

const m4Off: LabState = {
  ...base,
  services: base.services.map((one) => (one.host === "m4" ? { ...one, active: "failed" } : one)),
  faults: [{ id: "off", kind: "powered-off", host: "m4", to: "", amount: 0, since: NOW, text: "" }],
};

describe("the facts", () => {
  test("have no kubectl and no pods without Kubernetes", () => {
    expect(factsOf(etcdLab().state)).toMatchObject({ kubectl: null, pods: null, quorum: "yes" });
  });

  test("count a Deployment's replicas once, and a Job's pods until they finish", () => {
    const job = [pod("j", "m5", { owner: "job" }), pod("k", "m5", { owner: "job", phase: "Succeeded", runs: false })];
    expect(factsOf(labOf({ pods: [...PODS, ...job] })).pods).toMatchObject({ running: 5, wanted: 5, gone: 0 });
  });

  test("include the pods that the lab only counts", () => {
    const lab = labOf({ lost: ["m4"] });
    const unlisted = [{ pod: pod("e", "m4"), count: 500, host: "" }];
    const stored = { ...lab.controlPlane!.stored!, isPartial: true as const, unlisted };
    expect(factsOf({ ...lab, controlPlane: { ...lab.controlPlane!, stored } }).pods).toMatchObject({
      running: 1,
      gone: 503,
    });
  });

  test("do not call a pod gone that a working kubelet is just starting", () => {
    const { controlPlane, ...state } = labOf({});
    const late = { ...state, controlPlane: { ...controlPlane!, running: controlPlane!.running!.slice(1) } };
    expect(factsOf(late).pods).toMatchObject({ running: 3, gone: 0 });
    expect(factsOf({ ...late, faults: m4Off.faults }).pods).toMatchObject({ running: 3, gone: 1 });
  });

  test("do not know the quorum in step mode", () => {
    expect(factsOf({ ...base, mail: { stepping: true, letters: [] } }).quorum).toBe("unknown");
  });

  test("do not trust a request from before the quorum was lost", async () => {
    const from = controlPlaneState("cskae cskae cskae", NOW, await etcdLabWithout(["m2", "m3"]));
    expect(factsOf(labOf({ from }))).toMatchObject({ kubectl: "unknown", quorum: "no" });
    expect(headline(labOf({ from, kubectl: FAILS }))).toBe(
      "bad: [kubectl fails on m1. Quorum lost: 1 of 3 etcd members running.] 4 of 4 pods running.",
    );
  });
});

describe("the headline", () => {
  test("says what works only where that was observed", () => {
    expect(headline(labOf({}))).toMatch(/^good: .* kubectl works on m1\. 4 of 4 pods running\.$/);
    expect(headline(base)).not.toMatch(/kubectl|pod/);
  });

  test("says that the pods of a host that is off are gone", () => {
    expect(headline(labOf({ from: m4Off, kubectl: FAILS, lost: ["m4"] }))).toBe(
      "bad: [kubectl fails on m1. 3 pods on m4 are gone. 1 of 4 pods running.] No load balancer is running. Host m4 is down. etcd: 3 of 3 members serving.",
    );
  });

  test("is red when kubectl fails, although every program runs", () => {
    expect(headline(labOf({ kubectl: FAILS }))).toBe(
      "bad: [kubectl fails on m1.] 4 of 4 pods running. etcd: 3 of 3 members serving.",
    );
  });

  test("warns of pods that cannot start, but not of pods that are starting", () => {
    const waiting = (reason: string): string =>
      headline(labOf({ pods: PODS.with(0, pod("a", "m4", { phase: "Pending", runs: false, reason })) }));
    expect(waiting("ImagePullBackOff")).toMatch(/^warn: \[3 of 4 pods running\.\] kubectl works/);
    expect(waiting("ContainerCreating")).toMatch(/^good: .* 3 of 4 pods running\.$/);
  });

  test("has only the symptoms while a drill hides its cause", () => {
    const members = base.members.map((one) => ({ ...one, raft: one.raft && { ...one.raft, alarms: ["NOSPACE"] } }));
    const from = { ...m4Off, members, lab: { ...base.lab, id: "drill~1", concealed: true as const } };
    expect(headline(labOf({ from, kubectl: FAILS, lost: ["m4"] }))).toBe(
      "bad: [kubectl fails on m1. 3 pods are gone. 1 of 4 pods running.] etcd rejects writes. etcd: 3 of 3 members serving.",
    );
  });

  test.each([
    ["own", /Run kubeadm init/],
    ["drill~1", /^plain: \[No cluster yet\.\] $/],
    ["lesson~1", /^plain: \[No cluster yet\.\] $/],
  ])("suggests kubeadm only outside drills and lessons: %s", (id, expected) => {
    const members = base.members.map((one) => ({ ...one, spare: true, process: "stopped", raft: null }) as const);
    expect(headline({ ...base, members, lab: { ...base.lab, id } })).toMatch(expected);
  });
});
