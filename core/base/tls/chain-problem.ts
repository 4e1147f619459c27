/**
 * Verifies that the peer's certificate chains to a trusted CA, with Go's error messages. OpenSSL checks validity dates
 * against the real clock, but a lab host's clock may be skewed, so dates are checked here.
 */
import { X509Certificate } from "node:crypto";
import type { DetailedPeerCertificate, TLSSocket } from "node:tls";
import { memoize } from "../platform/memoize.ts";
import { verificationErrorText } from "./tls-errors.ts";

/** Extended key usages. */
export const PURPOSE = { server: "1.3.6.1.5.5.7.3.1", client: "1.3.6.1.5.5.7.3.2" } as const;

const ANY_PURPOSE = "2.5.29.37.0";

const SELF_SIGNED = "DEPTH_ZERO_SELF_SIGNED_CERT";
/** OpenSSL results for certificates that Go may accept. They are final for programs that use OpenSSL, such as curl. */
export const STRICTER_THAN_GO: ReadonlySet<string> = new Set([SELF_SIGNED, "INVALID_PURPOSE"]);
/**
 * OpenSSL results after which the chain is verified here. Node reports only the last error, so a date error hides all
 * others. Also, OpenSSL treats a certificate with the same subject as its CA (as in the Kubernetes cfssl guide) as
 * self-signed, while Go checks the signature. And of two CAs with the same subject, as during a rotation, OpenSSL tries
 * only the first unless the certificate has an authority key identifier, while Go tries both. For the purpose, OpenSSL
 * also reads nsCertType and the key usage, while Go reads only the extended key usage.
 */
const INCONCLUSIVE: ReadonlySet<string> = new Set([
  "CERT_HAS_EXPIRED",
  "CERT_NOT_YET_VALID",
  "CERT_SIGNATURE_FAILURE",
  ...STRICTER_THAN_GO,
]);
/** Node compares names only after the chain was verified. */
const VERIFIED: ReadonlySet<string> = new Set(["", "ERR_TLS_CERT_ALTNAME_INVALID"]);
const UNKNOWN_ISSUER = "UNABLE_TO_VERIFY_LEAF_SIGNATURE";

/**
 * A peer that is rejected presents the same certificates ten times a second, and with OpenSSL 3.0, parsing one costs
 * more than the handshake's signatures.
 * @param encoded PEM or DER, in Latin-1
 */
const parsed = memoize(64, (encoded: string) => new X509Certificate(Buffer.from(encoded, "latin1")));
/** by certificate and authority */
const signatures = new WeakMap<X509Certificate, WeakMap<X509Certificate, boolean>>();

/** The time-independent result of verifying a peer's certificate. */
export interface PeerChain {
  /**
   * the chain from the peer's certificate to the trusted CA; only the peer's certificate if `code` is set; empty if it
   * sent none
   */
  readonly path: readonly X509Certificate[];
  /** Node's code for why it is not trusted; "" if it is trusted within its validity period */
  readonly code: string;
}

export interface ChainProblem {
  readonly code: string;
  /** Go's error message */
  readonly text: string;
}

/**
 * Call this before Node's `getPeerX509Certificate`, which removes the certificate from a client socket.
 * @param authorities PEM
 */
export function peerChain(socket: TLSSocket, authorities: string | Buffer | undefined, purpose: string): PeerChain {
  const presented = presentedChain(socket);
  const code = socket.authorized ? "" : String(socket.authorizationError);
  const leaf = presented.slice(0, 1);
  if (leaf.length === 0) return { path: [], code: UNKNOWN_ISSUER };
  if (VERIFIED.has(code)) return { path: presented, code: "" };
  if (!INCONCLUSIVE.has(code)) return { path: leaf, code };
  const path = pathToAuthority(presented, certificatesIn(authorities));
  if (path === undefined) return { path: leaf, code: code === SELF_SIGNED ? code : UNKNOWN_ISSUER };
  return path.every((one) => allows(one, purpose)) ? { path, code: "" } : { path: leaf, code: "INVALID_PURPOSE" };
}

/**
 * @param now ms since 1970, by the clock of the verifying host
 * @returns undefined if the peer is trusted
 */
export function chainProblem({ path, code }: PeerChain, now: number): ChainProblem | undefined {
  const problem = (why: string, certificate: X509Certificate): ChainProblem => ({
    code: why,
    text: verificationErrorText(why, certificate, new Date(now)),
  });
  for (const one of path) {
    if (now > Date.parse(one.validTo)) return problem("CERT_HAS_EXPIRED", one);
    if (now < Date.parse(one.validFrom)) return problem("CERT_NOT_YET_VALID", one);
  }
  if (code === "") return undefined;
  return path[0] === undefined
    ? { code, text: "x509: certificate signed by unknown authority" }
    : problem(code, path[0]);
}

/** The peer's certificate, then its issuers as far as the peer or the trusted CAs have them. */
export function presentedChain(socket: TLSSocket): X509Certificate[] {
  const chain: DetailedPeerCertificate[] = [];
  let next: DetailedPeerCertificate | undefined = socket.getPeerCertificate(true);
  for (; next?.raw !== undefined && !chain.includes(next); next = next.issuerCertificate) chain.push(next);
  return chain.map(({ raw }) => parsed(raw.toString("latin1")));
}

/** Invalid certificates are skipped, as in Go's CertPool. */
export function certificatesIn(pem: string | Buffer | undefined): X509Certificate[] {
  return (pem?.toString().match(/-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g) ?? []).flatMap(
    (block) => {
      try {
        return [parsed(block)];
      } catch {
        return [];
      }
    },
  );
}

/** @returns undefined unless one of the authorities has signed the first certificate, directly or through the others */
export function pathToAuthority(
  presented: readonly X509Certificate[],
  authorities: readonly X509Certificate[],
): X509Certificate[] | undefined {
  for (const [at, one] of presented.entries()) {
    if (at > 0 && !isSignedBy(presented[at - 1]!, one)) return undefined;
    const path = presented.slice(0, at + 1);
    if (authorities.some((authority) => authority.raw.equals(one.raw))) return path;
    const signer = authorities.find((authority) => isSignedBy(one, authority));
    if (signer !== undefined) return [...path, signer];
  }
  return undefined;
}

export function isSignedBy(certificate: X509Certificate, authority: X509Certificate): boolean {
  if (!authority.ca || certificate.issuer !== authority.subject) return false;
  const known = signatures.get(certificate) ?? new WeakMap<X509Certificate, boolean>();
  const isSigned = known.get(authority) ?? certificate.verify(authority.publicKey);
  signatures.set(certificate, known.set(authority, isSigned));
  return isSigned;
}

function allows(certificate: X509Certificate, purpose: string): boolean {
  // despite its type, this is undefined if the certificate lists no usages; it is then valid for any
  const usages = certificate.keyUsage as readonly string[] | undefined;
  return usages === undefined || usages.includes(purpose) || usages.includes(ANY_PURPOSE);
}
