/** What Kubernetes says about etcd: kubeadm, the kubelet, kubectl and kube-apiserver. */
import type { Meaning } from "../problems.ts";
import { type Conditions, ENDPOINT, type Message, report } from "./message.ts";

export const LEARNER_BEHIND = "A new member is still a learner, because it has not caught up with the leader.";

/** See cmd/kubeadm/app/util/etcd/etcd.go, and https://github.com/kubernetes/kubeadm/issues: 1642, 1712 and 2036. */
export const KUBEADM = [
  report("peer-unreachable", "etcd cluster is not healthy: failed to dial endpoint", {
    topic: ENDPOINT,
    summary:
      "A member that the cluster lists does not answer, so kubeadm adds no other until it is started or removed.",
  }),
  report("learner-stuck", "error execution phase * can only promote a learner member", { summary: LEARNER_BEHIND }),
  report("learner-stuck", "error execution phase * the etcd member * is not started", {
    summary: "kubeadm added a learner, but its etcd never connected to the cluster.",
  }),
  // Every join has these for a few seconds.
  report("learner-behind", ["can only promote a learner member", "rpc not supported for learner"], {
    becomes: { problem: "learner-stuck", afterMs: 60_000 },
    endedBy: ["promoted"],
    summary: LEARNER_BEHIND,
  }),
  report("promoted", "learner was promoted as a voting member"),
  report("address-in-use", "]: Port 2379 is in use", { with: /ERROR Port-23(?:79|80)\]/ }),
  report("data-directory-not-empty", "[ERROR DirAvailable * etcd is not empty"),
  report("member-exists", "etcdserver: Peer URLs already exists"),
  report("join-timeout", "timeout waiting for etcd cluster to be available"),
  report("cluster-check-failed", [
    "etcd cluster is not healthy",
    "execution phase check-etcd",
    "error syncing endpoints with etc",
    "[ERROR ExternalEtcdVersion]",
  ]),
];

/** Pods such as etcd-operator-... have etcd in their names too. */
export const ETCD_POD = String.raw`(?:[\w.-]{0,200}-)?etcd(?!-(?:operator|backup|defrag|druid|guard|pre-upgrade|snapshot))(?:-[\w.-]{1,200})?`;

/** A row of `kubectl get pods`, and the state of a container in `kubectl describe pod`. */
function podStatus(means: Meaning, states: readonly string[], conditions: Conditions = {}): Message[] {
  const row = new RegExp(String.raw`^(?:[\w-]{1,63} {1,64})?(${ETCD_POD}) {1,128}\d/\d `);
  const reasons = states.map((state) => `Reason: ${state}`);
  return [
    report(means, states, { with: row, topic: row, ...conditions }),
    report(means, reasons, { inside: "etcd-container", ...conditions }),
  ];
}

/** An event in `kubectl describe pod`, also if the paste lacks the pod's name, or a row of `kubectl get events`. */
const event = { notInside: "other-pod", with: new RegExp(String.raw`^(?:Normal|Warning) | pod/${ETCD_POD} `) } as const;

/** From a kubelet 1.34, and the reports kubernetes/kubernetes#110177 and apache/apisix-helm-chart#346. */
export const PODS = [
  ...podStatus("out-of-memory", ["OOMKilled"], {
    summary: "etcd's container was killed, because it ran out of memory.",
  }),
  ...podStatus("image-unavailable", ["ImagePullBackOff", "ErrImagePull"]),
  report("image-unavailable", ["Failed to pull image", "Back-off pulling image"], {
    with: /image \\{0,3}"[\w./:-]{0,200}\betcd[:@]/,
  }),
  report("pod-unschedulable", "FailedScheduling", event),
  report("pod-started", ["Successfully assigned", "Started container"], event),
  report("stopped-by-signal", "Pod sandbox changed, it will be killed", {
    notInside: "other-pod",
    with: /^Normal {1,16}SandboxChanged .{1,16}\(x\d{1,9} over /,
    summary: "etcd did not crash: the kubelet keeps stopping it, because the pod's sandbox changes.",
  }),
  report("crash-loop", ["restarting failed container=etcd pod=", "restarting failed container etcd in pod"], {
    topic: /pod[= ]([a-z\d.-]{1,253}_[a-z\d-]{1,63}\([\da-f-]{32,36}\))/,
  }),
  report("crash-loop", "Back-off restarting failed container", event),
  ...podStatus("crash-loop", ["CrashLoopBackOff"]),
  report("probe-failed", ["Container etcd failed * probe", 'Probe failed * containerName="etcd"']),
  report("probe-failed", " probe failed:", event),
];

/** See the reports kubernetes/kubernetes#71287 and #104786, and k3s-io/k3s#8672. */
export const API_SERVER = [
  report("api-server-without-etcd", [
    "[-]etcd failed",
    "[-]etcd-readiness failed",
    "[-]etcd-override-* failed",
    "check failed: etcd",
  ]),
  report("api-server-without-etcd", [
    "error creating storage factory",
    "Unable to create storage backend",
    "error waiting for etcd connection",
  ]),
  report("api-server-timeout", "Timeout: request did not complete within requested timeout"),
];
