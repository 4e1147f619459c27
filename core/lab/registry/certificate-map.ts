/** The certificates of a host as they lie there now: who has signed each, found by its signature, and what it is for, known by its place. */
import { X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import type { HostFiles } from "../../hosts/shell/world.ts";
import type { CertificateUse, HeldCertificate } from "../contract/kubernetes.ts";

const K = "/etc/kubernetes";
const ETCD = "/etc/etcd/pki";

const PLACES: Readonly<Record<CertificateUse, readonly string[]>> = {
  authority: [`${K}/pki/ca.crt`, `${K}/pki/etcd/ca.crt`, `${ETCD}/ca.crt`, `${K}/pki/front-proxy-ca.crt`],
  apiserver: [`${K}/pki/apiserver.crt`],
  admin: [`${K}/admin.conf`, `${K}/super-admin.conf`, "/root/.kube/config"],
  "controller-manager": [`${K}/controller-manager.conf`],
  scheduler: [`${K}/scheduler.conf`],
  kubelet: [`${K}/kubelet.conf`],
  "to-kubelet": [`${K}/pki/apiserver-kubelet-client.crt`],
  "to-etcd": [`${K}/pki/apiserver-etcd-client.crt`],
  "etcd-server": [`${K}/pki/etcd/server.crt`, `${ETCD}/server.crt`],
  "etcd-peer": [`${K}/pki/etcd/peer.crt`, `${ETCD}/peer.crt`],
  "etcd-client": [`${K}/pki/etcd/healthcheck-client.crt`, `${ETCD}/client.crt`],
  "front-proxy": [`${K}/pki/front-proxy-client.crt`],
  "kubelet-server": ["/var/lib/kubelet/pki/kubelet.crt"],
};

export function certificateMap(files: HostFiles): HeldCertificate[] {
  const found = Object.entries(PLACES).flatMap(([use, paths]) =>
    paths.flatMap((path) => {
      const certificate = read(files, path);
      return certificate === undefined ? [] : [{ use: use as CertificateUse, path, certificate }];
    }),
  );
  const authorities = found.filter(({ use }) => use === "authority");
  return found.map(({ use, path, certificate }) => ({
    use,
    path,
    subject: certificate?.subject.replaceAll("\n", ", ") ?? "",
    names: certificate?.subjectAltName?.replace(/DNS:|IP Address:/g, "") ?? "",
    endsAt: certificate === null ? null : Date.parse(certificate.validTo),
    authority: use === "authority" ? path : (authorities.find((one) => one.certificate !== null && certificate?.verify(one.certificate.publicKey))?.path ?? ""),
  }));
}

/** @returns undefined: there is no such file; null: it holds no certificate */
function read(files: HostFiles, path: string): X509Certificate | null | undefined {
  let text: string | undefined;
  try {
    text = readFileSync(files.real(path), "utf8");
    if (path.endsWith(".crt")) return new X509Certificate(text);
    const [, inline, value = ""] = /client-certificate(-data)?"?:\s*"?([^\s",]+)/.exec(text) ?? [];
    return new X509Certificate(inline === undefined ? readFileSync(files.real(value)) : Buffer.from(value, "base64"));
  } catch {
    return text === undefined ? undefined : null;
  }
}
