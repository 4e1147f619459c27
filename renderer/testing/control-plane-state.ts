/** Made-up states of Kubernetes labs, for the picture of the control plane. */
import { LEADS } from "../../core/contract/control-plane/components.ts";
import { type Connection, type LeaseView, NO_CONTROL_PLANE } from "../../core/contract/control-plane/state.ts";
import type { Endpoint } from "../../core/contract/control-plane/endpoint.ts";
import type { LabState } from "../../core/contract/state.ts";
import { RecordedLab } from "./recorded-lab.ts";

const LETTERS: Readonly<Record<string, Endpoint["name"]>> = {
  c: "kube-controller-manager",
  s: "kube-scheduler",
  k: "kubelet",
  l: "haproxy",
  a: "kube-apiserver",
  e: "etcd",
};

/** "m1s" is the scheduler on m1. Any other letter than those above is a client. */
export const at = (code: string): Endpoint => ({ host: code.slice(0, 2), name: LETTERS[code.slice(2)] ?? "client" });

/**
 * @param hosts the letters of each host's programs, such as "cskae cskae cskae kl k"
 * @param etcd supplies the members and the faults, with one member for each host
 */
export function controlPlaneState(
  hosts: string,
  now: number,
  etcd: Pick<RecordedLab, "state"> = new RecordedLab({ members: hosts.split(" ").length, live: false, now: () => now }),
): LabState {
  const programs = hosts.split(" ").flatMap((letters, n) => letters.split("").map((one) => at(`m${n + 1}${one}`)));
  const all = (wanted: Endpoint["name"]): Endpoint[] => programs.filter(({ name }) => name === wanted);
  const targetsOf = ({ host, name }: Endpoint): Endpoint[] => {
    if (name === "etcd") return [];
    if (name === "haproxy") return all("kube-apiserver");
    const targets = all(name === "kube-apiserver" ? "etcd" : "kube-apiserver");
    const local = targets.filter((one) => one.host === host);
    if (local.length > 0) return local;
    return name === "kube-apiserver" ? targets : [...all("haproxy"), ...targets].slice(0, 1);
  };
  const connections = [at("m0-"), ...programs].flatMap((from) =>
    targetsOf(from).map((to): Connection => ({ from, to, watches: 2 })),
  );
  const lease = (namespace: string, name: string, holderAt: Endpoint, durationMs: number): LeaseView => ({
    namespace,
    name,
    holder: holderAt.host,
    holderAt,
    renewedAt: now,
    durationMs,
    transitions: 0,
  });
  const leases = [
    ...[all("kube-controller-manager")[0]!, all("kube-scheduler").at(-1)!].map((one) =>
      lease("kube-system", one.name, one, 15_000),
    ),
    ...all("kubelet").map((one) => lease("kube-node-lease", one.host, one, 40_000)),
  ];
  const leads = (program: Endpoint): boolean =>
    leases.some(({ name, holderAt }) => name === program.name && holderAt === program);
  const { state } = etcd;
  return {
    ...state,
    members: state.members.map((member) =>
      all("etcd").some(({ host }) => host === member.host)
        ? member
        : { ...member, spare: true, id: "", clusterId: "", process: "stopped", raft: null },
    ),
    services: programs.map((program) => ({ ...program, active: "active", detail: leads(program) ? LEADS : "" })),
    controlPlane: { ...NO_CONTROL_PLANE, connections, leases },
  };
}
