/** etcd and the control plane as static pods, with kubeadm's paths. */
import type { TlsFiles } from "../../../contract/rehearsal/state.ts";
import { inEtcdContainer, ownClient, whereToRun } from "../etcdctl.ts";
import { selfManaged } from "../self-managed/index.ts";
import type { Settings } from "../self-managed/service.ts";
import { chain, continued, latencyFromMetrics, sentences, step } from "../steps.ts";
import { toolsFromImage } from "../tools-from-image.ts";

export const MANIFESTS = "/etc/kubernetes/manifests";
export const PKI = "/etc/kubernetes/pki";
export const RENEW_ALL = "kubeadm certs renew all";
/** Also of a container that has exited. */
export const ETCD_CONTAINER_LOG = "crictl logs $(crictl ps -a -q --latest --name '^etcd')";

/** The kubelet would run a copy in its own directory. The runbook uses the same place. */
export const STOPPED = `${MANIFESTS}.stopped`;
const TLS: TlsFiles = {
  ca: `${PKI}/etcd/ca.crt`,
  cert: `${PKI}/etcd/healthcheck-client.crt`,
  key: `${PKI}/etcd/healthcheck-client.key`,
};
/** By name, because kube-vip's manifest must stay. */
const CONTROL_PLANE = "kube-{apiserver,controller-manager,scheduler}.yaml";

/** It can be repeated. */
const stopPods = (manifests: string, process: string): string =>
  chain(
    `mkdir -p ${STOPPED}`,
    `for file in ${MANIFESTS}/${manifests}; do\n  [ ! -e "$file" ] || mv "$file" ${STOPPED}/; done`,
    `while pgrep -x ${process} > /dev/null; do echo "${process} still runs"; sleep 2; done`,
  );
const startPods = (manifests: string): string => `mv ${STOPPED}/${manifests} ${MANIFESTS}/`;

/** A kubelet that has started while no API server answered, as after a reboot in an incident, stops no pod. */
const ifStuck = (kill: string): string =>
  `If the process still runs after two minutes, press Ctrl-C, run \`${kill}\`, and repeat.`;
const RESTART_KUBELET = "If etcd does not start within a minute, run `systemctl restart kubelet`.";

/** admin.conf has the load balancer's address, where another host's API server may answer. */
const WAIT_FOR_API_SERVER = chain(
  `server=$(awk '/advertise-address.endpoint:/ {print $2}' ${MANIFESTS}/kube-apiserver.yaml | xargs)`,
  continued(
    'until kubectl --kubeconfig=/etc/kubernetes/admin.conf --server="https://$server"',
    "--request-timeout=5s get --raw /readyz; do sleep 3; done",
  ),
);

/** kubeadm writes one flag on each line, and always --name. */
function edit(settings: Settings): string {
  const added = Object.entries(settings).flatMap(([flag, value]) =>
    value === undefined ? [] : `\\n\\1--${flag}=${value}`,
  );
  return continued(
    `sed -i -E -e '/- --(${Object.keys(settings).join("|")})(=|$)/d'`,
    added.length === 0 ? "" : `-e 's|^( *- )--name=.*|&${added.join("")}|'`,
    `${STOPPED}/etcd.yaml`,
  );
}

export const KUBEADM = selfManaged({
  page: "https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/",
  // kubeadm does not install etcdctl on the host.
  client: ownClient((situation, target) => ({
    program: inEtcdContainer(TLS),
    note: whereToRun(situation, target, "control-plane host"),
  })),
  howToStop: `move kube-apiserver.yaml and then etcd.yaml out of ${MANIFESTS}, and wait until each has exited`,
  hasTools: false,
  getTools: step(
    "On every control-plane host, install etcdutl from etcd's image. Without containerd, take the same release from https://github.com/etcd-io/etcd/releases.",
    `command -v etcdutl || {\n${toolsFromImage().replace(/^/gm, "  ")}\n}`,
  ),
  dataDirectory: ({ dataDirectory }) => dataDirectory || "/var/lib/etcd",
  diskLatency: latencyFromMetrics,
  stop: (who) => step(`On the host of ${who}, stop etcd. ${ifStuck("pkill -x etcd")}`, stopPods("etcd.yaml", "etcd")),
  configure: (text, settings) =>
    step(sentences(text, settings["initial-cluster"] ? "INITIAL_CLUSTER is that value." : ""), edit(settings)),
  start: (text) => step(`${text} ${RESTART_KUBELET}`, startPods("etcd.yaml")),
  retry: step(`The kubelet starts etcd again by itself, with the settings in ${MANIFESTS}/etcd.yaml. Check it.`),
  // Beside an API server without etcd, the kubelet blocks for a minute or more on each change of a static pod.
  controlPlane: {
    stop: (where) =>
      step(
        `On ${where}, stop the control plane before etcd. Workloads keep running. ${ifStuck("pkill -KILL '^kube-(apiserver|controller|scheduler)'")}`,
        stopPods(CONTROL_PLANE, "kube-apiserver"),
      ),
    start: (where) => [
      step(`On ${where}, start the control plane.`, startPods(CONTROL_PLANE)),
      step(
        `On ${where}, wait for the API server. If errors go on after a minute or two, press Ctrl-C, and read its log in /var/log/pods.`,
        WAIT_FOR_API_SERVER,
      ),
    ],
  },
  // https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/
  renewCertificates: () => [
    step("On each control-plane host, renew the certificates. This cannot renew a CA.", RENEW_ALL),
    step(
      "On one host at a time, restart the control plane and etcd. This takes a minute or two, and prints errors until the API server is ready. Then replace every copy of /etc/kubernetes/admin.conf.",
      chain(
        stopPods(CONTROL_PLANE, "kube-apiserver"),
        stopPods("etcd.yaml", "etcd"),
        startPods("etcd.yaml"),
        startPods(CONTROL_PLANE),
        WAIT_FOR_API_SERVER,
      ),
    ),
  ],
});
