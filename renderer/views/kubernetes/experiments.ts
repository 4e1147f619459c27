/** Terminal commands that show the difference between an API server's cache and etcd. Pure. */
import { kubernetesText } from "../../text/kubernetes.ts";

const t = kubernetesText.experiments;

export interface Experiment {
  readonly name: keyof typeof t.all;
  readonly lines: readonly string[];
}

/** A read that allows stale data, which the API server answers from its watch cache. */
const FROM_MEMORY = "kubectl get --raw '/apis/apps/v1/deployments?resourceVersion=0'";
const GATEWAY =
  "curl -s --cacert $ETCDCTL_CACERT --cert $ETCDCTL_CERT --key $ETCDCTL_KEY https://127.0.0.1:2379/v3/maintenance/alarm";

/** @param hosts the hosts of the voting members */
export function experiments(hosts: readonly string[]): Experiment[] {
  // Pause enough members to lose the quorum. Take the last ones, because the active terminal is on the first.
  const gone = hosts.slice(-(hosts.length - Math.floor(hosts.length / 2)));
  return [
    { name: "memory", lines: ["kubectl get deployments", FROM_MEMORY] },
    {
      name: "away",
      lines: [
        gone.map((host) => `fault pause ${host}`).join("; "),
        "kubectl get deployments --request-timeout=5s",
        FROM_MEMORY,
        "fault heal",
      ],
    },
    {
      name: "refuses",
      lines: [
        `${GATEWAY} -d '{"action":"ACTIVATE","alarm":"NOSPACE"}'`,
        "kubectl create deployment late --image=nginx",
        "kubectl get deployments",
        "etcdctl alarm disarm",
      ],
    },
    { name: "past", lines: ["etcdctl snapshot save past.db", "kubectl create deployment later --image=nginx"] },
  ];
}
