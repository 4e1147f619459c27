/** Checks the other files that the API server's flags name, unless kubeadm creates them on a new host. */
import { certificatesIn } from "../../../base/tls/chain-problem.ts";
import { BREAKS } from "./consequences.ts";
import type { PkiContext } from "./context.ts";
import type { SavedFile } from "./copy.ts";
import { type FileCheck, unusable } from "./file-check.ts";
import { dayOf, expiryOf, isSameKey, publicHalf } from "./pem.ts";

/** From pkg/kubeapiserver/options of kubernetes v1.36, and pkg/server/options of k8s.io/apiserver v0.38. */
const CONFIGURATION_FLAGS = [
  "admission-control-config-file",
  "audit-policy-file",
  "audit-webhook-config-file",
  "authentication-config",
  "authentication-token-webhook-config-file",
  "authorization-config",
  "authorization-policy-file",
  "authorization-webhook-config-file",
  "egress-selector-config-file",
  "storage-compression-config",
  "tls-sni-cert-key",
  "token-auth-file",
  "tracing-config-file",
];
/** Each flag of a certificate, with the flag of its key. */
const CERTIFICATE_FLAGS: Readonly<Record<string, string | undefined>> = {
  "client-ca-file": undefined,
  "etcd-cafile": undefined,
  "kubelet-certificate-authority": undefined,
  "oidc-ca-file": undefined,
  "peer-ca-file": undefined,
  "requestheader-client-ca-file": undefined,
  "etcd-certfile": "etcd-keyfile",
  "kubelet-client-certificate": "kubelet-client-key",
  "proxy-client-cert-file": "proxy-client-key-file",
  "tls-cert-file": "tls-private-key-file",
};
/** The CAs have rules of their own, and kubeadm issues the other certificates again. */
const KUBEADM = /^(ca|front-proxy-(ca|client)|apiserver(-kubelet-client)?)\.(crt|key)$/;
const KUBEADM_ETCD = /^(etcd\/ca|apiserver-etcd-client)\.(crt|key)$/;
/** The operating system's bundles of public CAs. */
const SYSTEM_BUNDLES = ["/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt"];

export function namedFiles({ copy, layout, now }: PkiContext): FileCheck[] {
  const isNeeded = (name: string): boolean =>
    !KUBEADM.test(name) &&
    (layout.hasExternalEtcd || !KUBEADM_ETCD.test(name)) &&
    !SYSTEM_BUNDLES.includes(layout.shown(name));
  const filesOf = (flag: string): SavedFile[] =>
    layout
      .filesOf(flag)
      .filter(isNeeded)
      .map((name) => copy.file(name));
  const checks = CONFIGURATION_FLAGS.flatMap((flag) => filesOf(flag).map((file) => checkFile(file, flag)));
  for (const [flag, keyFlag] of Object.entries(CERTIFICATE_FLAGS)) {
    const files = filesOf(flag);
    checks.push(...files.map((file) => checkCertificates(file, flag, keyFlag !== undefined, now)));
    if (keyFlag !== undefined) checks.push(...filesOf(keyFlag).map((file) => checkKey(file, keyFlag, files)));
  }
  return checks;
}

/** @param problem of the file's text */
function checkFile(file: SavedFile, flag: string, problem?: string): FileCheck {
  if (file.text !== undefined && problem === undefined)
    return {
      name: file.name,
      result: "not-checked",
      detail: `is there for --${flag}, but the snapshot does not show its content`,
      needs: "evidence of their content, which no snapshot has. All of them are there",
    };
  const gap = unusable(file, flag.startsWith("etcd-") ? BREAKS.externalEtcdClient : BREAKS.namedFile, problem);
  return { ...gap, detail: `${gap.detail} (--${flag})` };
}

/** @param isChain a chain depends on its first certificate, while a bundle needs any valid CA */
function checkCertificates(file: SavedFile, flag: string, isChain: boolean, now: number): FileCheck {
  if (file.text === undefined) return checkFile(file, flag);
  const certificates = certificatesIn(file.text).slice(0, isChain ? 1 : undefined);
  if (certificates.length === 0) return checkFile(file, flag, "has no certificate in PEM");
  const expiry = Math.max(...certificates.map(expiryOf));
  if (expiry > now) return checkFile(file, flag);
  return { ...checkFile(file, flag, `expired on ${dayOf(expiry)}`), result: "expired", breaks: BREAKS.expiredFile };
}

function checkKey(file: SavedFile, flag: string, certificateFiles: readonly SavedFile[]): FileCheck {
  const key = publicHalf(file);
  if (typeof key !== "object") return checkFile(file, flag, key);
  const certificates = certificateFiles.flatMap(({ text }) => certificatesIn(text).slice(0, 1));
  const matches = certificates.length === 0 || certificates.some(({ publicKey }) => isSameKey(publicKey, key));
  return checkFile(file, flag, matches ? undefined : "is not the key of its certificate");
}
