/**
 * Verifies that a certificate chains to a trusted CA (RFC 5280, section 6), with OpenSSL's order of checks and its
 * messages.
 */
import type { X509Certificate } from "node:crypto";
import { TAG, oidText, readDer } from "../../../base/tls/der.ts";
import { partsOf } from "../../../base/tls/certificate-parts.ts";
import { EXTENSION, type Extension, KEY_USAGE, PURPOSE } from "../../../base/tls/extensions.ts";

export interface Trust {
  readonly trusted: readonly X509Certificate[];
  /** intermediates that may lead to a trusted certificate */
  readonly untrusted: readonly X509Certificate[];
  readonly purpose: "sslclient" | "sslserver" | undefined;
  /** any trusted certificate may end the chain, not only a self-signed one */
  readonly partial: boolean;
  readonly host: string | undefined;
  readonly address: string | undefined;
}

export interface Problem {
  /** OpenSSL's error code */
  readonly code: number;
  readonly text: string;
  /** 0 is the certificate itself */
  readonly depth: number;
  /** verification stops after this error */
  readonly last: boolean;
}

export interface Chain {
  /** leaf first */
  readonly certificates: readonly X509Certificate[];
  /** the number of leading certificates that are not in the trust store */
  readonly untrusted: number;
  readonly problems: readonly Problem[];
}

const same = (one: X509Certificate) => (other: X509Certificate) => one.raw.equals(other.raw);
const signsItself = (one: X509Certificate): boolean => one.checkIssued(one) && one.verify(one.publicKey);

/** Builds the chain. Trusted certificates are preferred, and after the first only trusted ones are used. */
function wayUp(
  from: X509Certificate,
  { trusted, untrusted, partial }: Trust,
): Omit<Chain, "problems"> & { readonly trusted: boolean } {
  const way = [from];
  let own = 1;
  for (;;) {
    const last = way.at(-1)!;
    const known = trusted.some(same(last));
    if (known && (partial || signsItself(last)))
      return { certificates: way, untrusted: Math.min(own, way.length - 1), trusted: true };
    if (signsItself(last)) return { certificates: way, untrusted: own, trusted: false };
    const issues = (one: X509Certificate): boolean => last.checkIssued(one) && !way.some(same(one));
    const trustedIssuer = trusted.find(issues);
    const next = trustedIssuer ?? (own === way.length ? untrusted.find(issues) : undefined);
    if (next === undefined) return { certificates: way, untrusted: own, trusted: false };
    if (trustedIssuer === undefined) own++;
    way.push(next);
  }
}

const valueOf = (extensions: readonly Extension[], wanted: string): Buffer | undefined => {
  const found = extensions.find(({ oid }) => oid === wanted);
  return found === undefined ? undefined : readDer(found.value)[0]!.content;
};

const allows = (usage: Buffer | undefined, ...names: readonly (keyof typeof KEY_USAGE)[]): boolean =>
  usage === undefined || names.some((name) => ((usage[1] ?? 0) & (0x80 >> KEY_USAGE[name])) !== 0);

/** The number of CAs allowed below a certificate, if it sets a limit. */
function pathLength(extensions: readonly Extension[]): number {
  const length = readDer(valueOf(extensions, EXTENSION.basicConstraints) ?? Buffer.alloc(0)).find(
    ({ tag }) => tag === TAG.integer,
  );
  return length === undefined ? Number.POSITIVE_INFINITY : length.content[0]!;
}

function isAuthority(certificate: X509Certificate, extensions: readonly Extension[]): boolean {
  const constraints = valueOf(extensions, EXTENSION.basicConstraints);
  if (!allows(valueOf(extensions, EXTENSION.keyUsage), "keyCertSign")) return false;
  if (constraints === undefined)
    return partsOf(certificate).version === 1
      ? signsItself(certificate)
      : extensions.some(({ oid }) => oid === EXTENSION.keyUsage);
  return readDer(constraints).some(({ tag, content }) => tag === TAG.boolean && content[0] !== 0);
}

function servesPurpose(
  extensions: readonly Extension[],
  purpose: "sslclient" | "sslserver",
  authority: boolean,
): boolean {
  const purposes = readDer(valueOf(extensions, EXTENSION.extendedKeyUsage) ?? Buffer.alloc(0)).map(({ content }) =>
    oidText(content),
  );
  if (purposes.length > 0 && !purposes.includes(purpose === "sslserver" ? PURPOSE.serverAuth : PURPOSE.clientAuth))
    return false;
  const usage = valueOf(extensions, EXTENSION.keyUsage);
  return (
    authority ||
    allows(
      usage,
      "digitalSignature",
      "keyAgreement",
      ...(purpose === "sslserver" ? (["keyEncipherment"] as const) : []),
    )
  );
}

/** Problems with the certificates' usage extensions, from the leaf up. */
function extensionProblems(certificates: readonly X509Certificate[], purpose: Trust["purpose"]): Problem[] {
  return certificates.flatMap((certificate, depth) => {
    const { extensions } = partsOf(certificate);
    const problems: Problem[] = [];
    if (depth > 0 && !isAuthority(certificate, extensions))
      problems.push({ code: 79, text: "invalid CA certificate", depth, last: false });
    if (purpose !== undefined && !servesPurpose(extensions, purpose, depth > 0))
      problems.push({ code: 26, text: "unsuitable certificate purpose", depth, last: false });
    if (depth > 1 && depth - 1 > pathLength(extensions))
      problems.push({ code: 25, text: "path length constraint exceeded", depth, last: false });
    return problems;
  });
}

/** Checks signatures and validity periods, from the CA down. */
function signatureProblems(certificates: readonly X509Certificate[], now: number): Problem[] {
  return certificates
    .flatMap((certificate, depth) => {
      const issuer = certificates[depth + 1];
      const problems: Problem[] = [];
      if (issuer !== undefined && !certificate.verify(issuer.publicKey))
        problems.push({ code: 7, text: "certificate signature failure", depth, last: true });
      if (Date.parse(certificate.validFrom) > now)
        problems.push({ code: 9, text: "certificate is not yet valid", depth, last: true });
      if (Date.parse(certificate.validTo) < now)
        problems.push({ code: 10, text: "certificate has expired", depth, last: false });
      return problems.reverse();
    })
    .reverse();
}

function nameProblems(certificate: X509Certificate, { host, address }: Trust): Problem[] {
  return [
    ...(host !== undefined && certificate.checkHost(host) === undefined
      ? [{ code: 62, text: "hostname mismatch", depth: 0, last: true }]
      : []),
    ...(address !== undefined && certificate.checkIP(address) === undefined
      ? [{ code: 64, text: "IP address mismatch", depth: 0, last: true }]
      : []),
  ];
}

function endProblem({ certificates, untrusted, trusted }: ReturnType<typeof wayUp>): Problem[] {
  const depth = certificates.length - 1;
  if (trusted) return [];
  if (signsItself(certificates[depth]!)) {
    return depth === 0
      ? [{ code: 18, text: "self-signed certificate", depth, last: false }]
      : [{ code: 19, text: "self-signed certificate in certificate chain", depth, last: true }];
  }
  return untrusted <= depth
    ? [{ code: 2, text: "unable to get issuer certificate", depth, last: true }]
    : [{ code: 20, text: "unable to get local issuer certificate", depth, last: true }];
}

export function chainOf(certificate: X509Certificate, trust: Trust, now: number): Chain {
  const way = wayUp(certificate, trust);
  const { certificates, untrusted } = way;
  const all = [
    ...endProblem(way),
    ...extensionProblems(certificates, trust.purpose),
    ...nameProblems(certificate, trust),
    ...signatureProblems(certificates, now),
  ];
  const end = all.findIndex(({ last }) => last);
  return { certificates, untrusted, problems: end < 0 ? all : all.slice(0, end + 1) };
}
