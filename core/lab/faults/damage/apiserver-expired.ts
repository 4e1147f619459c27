/** Replaces the serving certificate of a host's API server with an identical one that expired yesterday. */
import { readFileSync } from "node:fs";
import { expiredCopy } from "../../../base/tls/expired-copy.ts";
import { KUBE_PKI } from "../../../hosts/apiserver/kubernetes-pki.ts";
import { type DamagePlanner, existing } from "./damage.ts";

export const damage: DamagePlanner = (host, now) => {
  const read = (path: string): Buffer => readFileSync(existing(host, path));
  const instead = expiredCopy(read(KUBE_PKI.apiserverCert), read(KUBE_PKI.ca), read(KUBE_PKI.caKey), new Date(now));
  return {
    text: `the API server certificate of ${host.name} expired yesterday`,
    changes: [{ how: "moved", real: existing(host, KUBE_PKI.apiserverCert), instead }],
  };
};
