/** Issues an export's certificates. The lab's own are for other addresses, and anyone with the saved lab has their keys. */
import { CertificateAuthority, newPrivateKey, validity } from "../../base/tls/certificate-authority.ts";
import { PEER_NAME } from "./containers.ts";
import type { ExportPlan } from "./plan.ts";

const CA_DAYS = 3650;
const CERTIFICATE_DAYS = 365;

/** @returns the files of the directory `tls` by name; none if the export has no TLS */
export function issueCertificates(plan: ExportPlan, hostnames: readonly string[], now: Date): Record<string, string> {
  if (!plan.tls) return {};
  const ca = CertificateAuthority.make(`${plan.project} CA`, now, CA_DAYS);
  const issue = (file: string, name: string, hosts: readonly string[] = []): Record<string, string> => {
    const { publicKey, pem } = newPrivateKey();
    const usages = hosts.length > 0 ? (["server", "client"] as const) : (["client"] as const);
    const certificate = ca.issue({ name, publicKey, hosts, usages, ...validity(now, CERTIFICATE_DAYS) });
    return { [`${file}.crt`]: certificate, [`${file}.key`]: pem };
  };
  return {
    "ca.crt": ca.certificate,
    "ca.key": ca.keyPem,
    ...issue("member", PEER_NAME, [...hostnames, "localhost", "127.0.0.1"]),
    // With auth, etcd takes the common name as the user.
    ...issue("root", "root"),
    ...issue("client", "etcd-client"),
  };
}

/** The files that containers need. The CA's key stays in the export directory. */
export const MOUNTED_CERTIFICATES = ["ca.crt", "member.crt", "member.key", "root.crt", "root.key"];

export const inTlsDirectory = (certificates: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(Object.entries(certificates).map(([name, text]) => [`tls/${name}`, text]));
