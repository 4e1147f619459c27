/** The kubeadm configuration of a host that the lab sets up in advance. Pure. */
import { ETCD_RELEASES } from "../../base/platform/etcd-versions.ts";
import { type Argument, DEFAULT_CLUSTER, defaultNode, type Plan } from "../../programs/kubeadm/configuration.ts";
import { type HostAddress, metricsPort, sidePort } from "../addresses.ts";
import { endpointText } from "../apiserver/load-balancer.ts";
import type { MemberPlan } from "../member/member-files.ts";

const argumentsOf = (flags: Readonly<Record<string, string | number>>): { extraArgs: Argument[] } => ({
  extraArgs: Object.entries(flags).map(([name, value]) => ({ name, value: String(value), isDefault: true })),
});

/** All members are bootstrapped together. If hosts share an address, each has its own ports. */
export function preparedPlan({ own, cluster, state, etcd, real, kubernetes, endpoint }: MemberPlan): Plan {
  const url = (host: HostAddress, port: number): string => `https://${host.address}:${port}`;
  const [client, local, peer] = [
    url(own, own.clientPort),
    `https://127.0.0.1:${own.clientPort}`,
    url(own, own.peerPort),
  ];
  const member = {
    "advertise-client-urls": client,
    "initial-advertise-peer-urls": peer,
    "initial-cluster": cluster.map((one) => `${one.host}=${url(one, one.peerPort)}`).join(","),
    ...(state === "existing" && { "initial-cluster-state": state }),
    "listen-client-urls": [...new Set([local, client])].join(","),
    "listen-metrics-urls": `http://127.0.0.1:${metricsPort(own)}`,
    "listen-peer-urls": peer,
  };
  const listening = (usual: number): object =>
    sidePort(own, usual) === usual ? {} : argumentsOf({ "secure-port": sidePort(own, usual) });
  return {
    cluster: {
      ...DEFAULT_CLUSTER,
      kubernetesVersion: kubernetes,
      ...(endpoint !== undefined && { controlPlaneEndpoint: endpointText(endpoint) }),
      etcd: {
        local: {
          ...DEFAULT_CLUSTER.etcd.local!,
          ...argumentsOf(member),
          ...(real !== undefined && { imageTag: `${real}-0` }),
        },
      },
      apiServer: argumentsOf({ "etcd-servers": local }),
      controllerManager: listening(10_257),
      scheduler: listening(10_259),
    },
    node: { ...defaultNode(own.host, own.address), port: own.apiserverPort },
    etcd: real ?? (etcd === "3.6" ? undefined : ETCD_RELEASES[etcd]),
  };
}
