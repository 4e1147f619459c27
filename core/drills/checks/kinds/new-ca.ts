/** The `new-ca` check: each host has a CA with a new key that all members trust, or certificates that it signed. */
import { createPrivateKey, type X509Certificate } from "node:crypto";
import * as v from "valibot";
import { CertificateAuthority } from "../../../base/tls/certificate-authority.ts";
import { certificatesIn, isSignedBy } from "../../../base/tls/chain-problem.ts";
import type { ClusterInspector } from "../cluster-inspector.ts";
import { findPort, oldCa } from "../etcd-ca.ts";
import { text, words } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { hostsIn } from "../queries.ts";
import { all, bad, good, list, type Verdict } from "../verdict.ts";

const keyFileOf = (file: string): string => file.replace(/crt$/, "key");

/** Like kubeadm, it signs with the first certificate of the file. @throws Error if it cannot sign */
function signerOn(host: string, file: string, inspector: ClusterInspector): CertificateAuthority {
  const keyFile = keyFileOf(file);
  const read = (path: string): string => inspector.file(host, path)?.toString() ?? "";
  let ca: CertificateAuthority;
  try {
    ca = CertificateAuthority.of(read(file), read(keyFile));
  } catch (error) {
    throw new Error(`${file} or ${keyFile} on ${host} is missing or invalid`, { cause: error });
  }
  if (!ca.isWhole) throw new Error(`${keyFile} on ${host} is not the key of the first certificate in ${file}`);
  return ca;
}

function newCasOn(host: string, file: string, inspector: ClusterInspector): X509Certificate[] {
  return certificatesIn(inspector.file(host, file)).filter((one) => !oldCa(inspector).holdsKeyOf(one));
}

async function inspectSigners(hosts: readonly string[], file: string, inspector: ClusterInspector): Promise<Verdict> {
  const tried = new Set<string>();
  for (const host of hosts) {
    const ca = signerOn(host, file, inspector);
    if (!newCasOn(host, file, inspector).some((one) => ca.holdsKeyOf(one)))
      return bad(`the CA in ${file} on ${host} still has the old key`);
    if (tried.has(ca.certificate)) continue;
    tried.add(ca.certificate);
    const port = await findPort(inspector, hosts, ca, false);
    if (port !== undefined)
      return bad(`etcd on ${port.host} refuses a certificate from the CA of ${host} on its ${port.side} port`);
  }
  return good(`the CA on ${list(hosts)} has a new key, and every member accepts a certificate that it signs`);
}

function inspectKey(
  host: string,
  path: string,
  certificate: X509Certificate,
  inspector: ClusterInspector,
): Verdict | undefined {
  const keyFile = keyFileOf(path);
  try {
    return certificate.checkPrivateKey(createPrivateKey(inspector.file(host, keyFile) ?? ""))
      ? undefined
      : bad(`${keyFile} on ${host} is not the key of ${path}`);
  } catch {
    return bad(`${keyFile} on ${host} is missing or invalid`);
  }
}

function inspectSigned(host: string, file: string, path: string, inspector: ClusterInspector): Verdict | undefined {
  const [certificate] = certificatesIn(inspector.file(host, path));
  if (certificate === undefined) return bad(`${path} on ${host} is missing or invalid`);
  if (oldCa(inspector).issued(certificate)) return bad(`${path} on ${host} is signed with the old key`);
  return newCasOn(host, file, inspector).some((ca) => isSignedBy(certificate, ca))
    ? inspectKey(host, path, certificate, inspector)
    : bad(`${path} on ${host} is not signed by a CA in ${file}`);
}

export const kind = polledKind({
  name: "new-ca",
  runs: "seldom",
  args: ({ hosts }) => v.object({ hosts, file: text, signed: v.optional(words) }),
  async evaluate({ file, signed, ...args }, inspector): Promise<Verdict> {
    const hosts = hostsIn(args.hosts, inspector);
    if (signed === undefined) return inspectSigners(hosts, file, inspector);
    return all(
      hosts.flatMap((host) => signed.map((path) => inspectSigned(host, file, path, inspector))),
      `the new CA signed the certificates on ${list(hosts)}, and their keys match`,
    );
  },
});
