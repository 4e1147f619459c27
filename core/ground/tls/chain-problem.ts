/** Whether the other side's certificate comes from an authority that we trust, and if not, why, in Go's words. */
import { X509Certificate } from "node:crypto";
import type { TLSSocket } from "node:tls";
import { verdictText } from "./tls-words.ts";

/** Extended key usages. */
export const PURPOSE = { server: "1.3.6.1.5.5.7.3.1", client: "1.3.6.1.5.5.7.3.2" } as const;

const SELF_SIGNED = "DEPTH_ZERO_SELF_SIGNED_CERT";

/** @param authorities PEM texts of one certificate each */
export function chainProblem(
  socket: TLSSocket,
  certificate: X509Certificate,
  authorities: readonly string[],
  purpose: string,
  now = new Date(),
): string | undefined {
  if (socket.authorized) return undefined;
  const code = String(socket.authorizationError);
  const signer = code === SELF_SIGNED ? certificatesIn(authorities.join("\n")).find((authority) => isSignedBy(certificate, authority)) : undefined;
  return signer === undefined ? verdictText(code, certificate, now) : namesakeProblem(certificate, signer, purpose, now);
}

/** The authority of the other side, where OpenSSL has taken its certificate for self-signed and Go would trust it. */
export function namesakeAuthority(socket: TLSSocket, authorities: readonly X509Certificate[], purpose: string): X509Certificate | undefined {
  const certificate = String(socket.authorizationError) === SELF_SIGNED ? peerCertificate(socket) : undefined;
  if (certificate === undefined) return undefined;
  return authorities.find((authority) => isSignedBy(certificate, authority) && namesakeProblem(certificate, authority, purpose, new Date()) === undefined);
}

/** Not by node's `getPeerX509Certificate`, after which a client has it no more. */
export function peerCertificate(socket: TLSSocket): X509Certificate | undefined {
  const raw = socket.getPeerCertificate().raw as Buffer | undefined;
  return raw === undefined ? undefined : new X509Certificate(raw);
}

/** What is no certificate is passed over, as in a pool of Go's. */
export function certificatesIn(pem: string | Buffer | undefined): X509Certificate[] {
  return (pem?.toString().match(/-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g) ?? []).flatMap((block) => {
    try {
      return [new X509Certificate(block)];
    } catch {
      return [];
    }
  });
}

function isSignedBy(certificate: X509Certificate, authority: X509Certificate): boolean {
  return authority.ca && certificate.issuer === authority.subject && certificate.verify(authority.publicKey);
}

/**
 * A certificate that bears its authority's own subject, as Kubernetes' page on cfssl makes them, passes for self-signed with OpenSSL, which looks no
 * further; Go tries the signature. What OpenSSL did not look at is looked at here.
 */
function namesakeProblem(certificate: X509Certificate, authority: X509Certificate, purpose: string, now: Date): string | undefined {
  for (const one of [certificate, authority]) {
    if (now > new Date(one.validTo)) return verdictText("CERT_HAS_EXPIRED", one, now);
    if (now < new Date(one.validFrom)) return verdictText("CERT_NOT_YET_VALID", one, now);
  }
  // undefined, whatever its type says, where the certificate names no usage: then it is good for any
  const usages = certificate.keyUsage as readonly string[] | undefined;
  return usages === undefined || usages.includes(purpose) ? undefined : verdictText("INVALID_PURPOSE", certificate, now);
}
