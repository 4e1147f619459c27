import type { Changes } from "./change.ts";

export const KUBEADM = {
  probePort: {
    since: 34,
    what: "The probes in the static Pod manifests use the named port `probe-port`.",
    source: "#132776",
  },
  manifestsWithoutTimestamp: {
    since: 34,
    what: "The static Pod manifests have no `creationTimestamp: null`.",
    source: "#130989",
  },
  kubeadmErrorPrefix: { since: 34, what: "Errors start with `error:`.", source: "#132080" },
  preflightReportFirst: {
    since: 34,
    what: "Failed preflight checks are listed before the error, which is only `preflight checks failed`.",
    source: "cmd/kubeadm/app/preflight/checks.go",
  },
  waitsForAllComponents: {
    since: 34,
    what: "`init` and `join` always wait for the API server, the controller manager and the scheduler. In 1.33 this is a beta feature, which the lab leaves off.",
    source: "#132594",
  },
  instanceConfig: {
    since: 34,
    what: "The CRI socket is in `/var/lib/kubelet/instance-config.yaml`, which kubeadm merges into `config.yaml`. It is no longer a kubelet flag or a node annotation.",
    source: "#131981",
  },
  externalEtcdMinimum: {
    since: 34,
    what: "External etcd must be 3.5.24 or later. Late patch releases of 1.32 and 1.33 require this too.",
    source: "cmd/kubeadm/app/constants/constants.go",
  },
  kubeletLocalMode: {
    since: 35,
    what: "The kubelet of a control-plane node always uses that node's API server. `join` has the phases `etcd-join` and `kubelet-wait-bootstrap`. In 1.33 and 1.34 this is a beta feature, which the lab leaves off.",
    source: "#134106",
  },
  kubeadmOmitsPauseFlag: {
    since: 35,
    what: "`kubeadm-flags.env` has no `--pod-infra-container-image`.",
    source: "#133778",
  },
  httpEndpoints: {
    since: 35,
    what: "`etcd.external.httpEndpoints` names the URLs at which the preflight check requests `/version`.",
    source: "#134890",
  },
  extraArgsKeepOrder: {
    since: 36,
    what: "`extraArgs` follow the default flags in their given order, instead of being sorted with them.",
    source: "#135400",
  },
  noFlexVolumeMount: {
    since: 36,
    what: "The controller manager has no `flexvolume-dir` volume.",
    source: "cmd/kubeadm/app/phases/controlplane/volumes.go",
  },
  waitsForLearnerStart: {
    since: 36,
    what: "`join` waits until the etcd learner has started before it tries to promote it.",
    source: "#136014",
  },
  etcdCheckByQuorum: {
    since: 36,
    what: "The etcd health check of `join` passes if a majority of the voting members is healthy (added in a patch release).",
    source: "#138538",
  },
  initUsesLocalApiserver: {
    since: 36,
    what: "`init` sends its requests to the local API server, so it needs no working load balancer (added in a patch release).",
    source: "#138449",
  },
  kubeletApiAdminBinding: {
    since: 36,
    what: "`apiserver-kubelet-client.crt` is not in `kubeadm:cluster-admins`. The ClusterRoleBinding `kubeadm:apiserver-kubelet-client` gives it access to kubelets (added in a patch release).",
    source: "#138958",
  },
  etcdBackupLayout: {
    since: 36,
    what: "The `kubeadm-backup-etcd` directory of an upgrade has the contents of the data directory, instead of that directory itself (added in a patch release).",
    source: "#143433",
  },
  v1beta3Removed: { since: 37, what: "The configuration API `kubeadm.k8s.io/v1beta3` is removed.", source: "#136016" },
  explicitProxyMode: { since: 37, what: "The kube-proxy configuration has `mode: iptables`.", source: "#139777" },
  proxyPatchTarget: { since: 37, what: "`--patches` has the target `kubeproxydaemonset`.", source: "#138090" },
} as const satisfies Changes;
