/** kube-apiserver as a unit of a systemd host, and what earlier versions had in its place. */
import { existsSync, readFileSync, rmSync } from "node:fs";
import type { HostFiles } from "../../userland/world.ts";
import type { HostAddress } from "../addresses.ts";
import { DEFAULT_CLUSTER, defaultNode } from "../../programs/kubeadm/configuration.ts";
import { apiserverFlags } from "../../programs/kubeadm/files/manifests.ts";
import { KUBE_PKI } from "./kubernetes-pki.ts";

export const APISERVER_UNIT = "/etc/systemd/system/kube-apiserver.service";
const WANTED = "/etc/systemd/system/multi-user.target.wants/kube-apiserver.service";
/** how the unit of labs from before there was an API server in them described itself */
const WATCHER = "(here: only watches etcd)";

/**
 * With the flags that kubeadm would give it. Type=notify: kube-apiserver says READY=1 when it listens, whether or not etcd answers.
 * @param etcd the member of its own host; without an authority it speaks plaintext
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

/**
 * Takes away the unit of an earlier version, which had no API server to start, so that the host gets today's; it is enabled no longer.
 * @returns false where there is none
 */
export function retireWatcherUnit(tree: HostFiles): boolean {
  const path = tree.real(APISERVER_UNIT);
  if (!existsSync(path) || !readFileSync(path, "utf8").includes(WATCHER)) return false;
  rmSync(path);
  rmSync(`${tree.root}${WANTED}`, { force: true });
  return true;
}
