/** Finds out whether a member trusts a CA, by connecting with a certificate from that CA. */
import { once } from "node:events";
import type { AddressBook } from "../../base/platform/address-book.ts";
import { destination } from "../../base/platform/confinement/sockets.ts";
import { request as httpRequest } from "../../base/platform/confinement/http.ts";
import { type CertificateAuthority, newPrivateKey, validity } from "../../base/tls/certificate-authority.ts";
import { type SecureTarget, TlsAgent } from "../../base/tls/tls-agent.ts";
import { TlsDialer } from "../../base/tls/tls-dial.ts";
import { tlsErrorText } from "../../base/tls/tls-errors.ts";
import { noTls } from "../../base/tls/tls-info.ts";

const RESPONSE_MS = 10_000;

/** The certificate names no host, so that a peer port does not compare it with the client's address. */
function dialerWith(ca: CertificateAuthority, now: number): TlsDialer {
  const { publicKey, pem } = newPrivateKey();
  const span = validity(new Date(now), 1);
  const cert = ca.issue({ name: "quorum-lab:drill", publicKey, hosts: [], usages: ["client"], ...span });
  const info = { ...noTls, certFile: "cert", keyFile: "key", trustedCaFile: "ca", insecureSkipVerify: true };
  const files: Readonly<Record<string, string>> = { cert, key: pem, ca: ca.certificate };
  return new TlsDialer(info, [], (name) => Buffer.from(files[name]!));
}

/**
 * @param url of a client or peer port
 * @returns false only if the member refuses the certificate with a TLS alert
 * @throws Error after any other failure, which says nothing about the member's CAs
 */
export async function trustsCa(
  url: string,
  ca: CertificateAuthority,
  book: AddressBook,
  now: number,
): Promise<boolean> {
  const { hostname, port } = new URL(url);
  const target: SecureTarget = { verifiedHost: hostname };
  const request = httpRequest({
    ...destination(book, { host: hostname, port: Number(port) }),
    ...target,
    path: "/version",
    agent: new TlsAgent(dialerWith(ca, now), {}),
    signal: AbortSignal.timeout(RESPONSE_MS),
  }).end();
  request.on("error", () => undefined);
  try {
    await once(request, "response");
    return true;
  } catch (caught) {
    const error = caught as Error;
    const text = tlsErrorText(error) ?? error.message;
    if (/^remote error: tls: (bad certificate|unknown certificate|error decrypting)/.test(text)) return false;
    throw new Error(`not checked, because ${url} does not respond: ${text}`, { cause: caught });
  } finally {
    request.destroy();
  }
}
