/** The systemd unit of kube-apiserver. */
import type { HostAddress } from "../addresses.ts";
import { DEFAULT_CLUSTER, defaultNode } from "../../programs/kubeadm/configuration.ts";
import { apiserverFlags } from "../../programs/kubeadm/files/manifests.ts";
import { KUBE_PKI } from "./kubernetes-pki.ts";

export const APISERVER_UNIT = "/etc/systemd/system/kube-apiserver.service";

/**
 * Uses the flags that kubeadm would set. Type=notify: kube-apiserver sends READY=1 once it listens, whether or not etcd
 * is reachable.
 * @param etcd the member on the same host; plaintext if it has no CA
 */
export function apiserverUnit(
  own: HostAddress,
  etcd: { readonly url: string; readonly ca: string | undefined },
): string {
  const external = {
    endpoints: [etcd.url],
    ...(etcd.ca !== undefined && {
      caFile: etcd.ca,
      certFile: KUBE_PKI.etcdClientCert,
      keyFile: KUBE_PKI.etcdClientKey,
    }),
  };
  const flags = apiserverFlags({
    cluster: { ...DEFAULT_CLUSTER, etcd: { external } },
    node: { ...defaultNode(own.host, own.address), port: own.apiserverPort },
  });
  return `[Unit]
Description=Kubernetes API server
Documentation=https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/
After=etcd.service

[Service]
Type=notify
ExecStart=${["/usr/local/bin/kube-apiserver", ...flags].join(" \\\n  ")}
Restart=on-failure
RestartSec=2

[Install]
WantedBy=multi-user.target
`;
}
