import type { Changes } from "./change.ts";

export const NODES = {
  noKubeProxyVersion: {
    since: 33,
    what: "The kubelet leaves `kubeProxyVersion` in the status of its Node empty.",
    source: "#129713",
  },
  apiserverCloudFlagsRemoved: {
    since: 33,
    what: "The API server refuses `--cloud-provider` and `--cloud-config`.",
    source: "#130162",
  },
  kubeletCloudConfigFlagRemoved: {
    since: 34,
    what: "The kubelet refuses `--cloud-config`.",
    source: "#130161",
  },
  registerSchedulableFlagRemoved: {
    since: 34,
    what: "The kubelet refuses `--register-schedulable`.",
    source: "#122384",
  },
  podInfraImageFlagRemoved: {
    since: 35,
    what: "The kubelet refuses `--pod-infra-container-image`.",
    source: "#133779",
  },
  imagesWithoutShell: {
    since: 35,
    what: "The etcd image has no shell, like the other control-plane images. It has only `etcd`, `etcdctl` and `etcdutl`.",
    source: "#134251",
  },
  containerd2: {
    since: 35,
    what: "kubeadm warns about a runtime as old as containerd 1.7, so the hosts run containerd 2.2.",
    source: "#134906",
  },
  cadvisorFlagsRemoved: {
    since: 37,
    what: "The kubelet refuses cAdvisor's flags, such as `--containerd`, except `--housekeeping-interval`.",
    source: "#139870",
  },
  serviceSyncsFlagRemoved: {
    since: 37,
    what: "The controller manager refuses `--concurrent-service-syncs`.",
    source: "#138002",
  },
} as const satisfies Changes;
