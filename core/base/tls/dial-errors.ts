/** Translates errors that occur before a response into the messages of Go's net, tls and x509 packages. */
import { X509Certificate } from "node:crypto";
import { hostnameProblem, namesOf } from "./certificate-names.ts";
import { isPlainTextAnswer } from "./openssl-alerts.ts";
import { tlsErrorText } from "./tls-errors.ts";

const UNKNOWN_AUTHORITY = new Set([
  "UNABLE_TO_VERIFY_LEAF_SIGNATURE",
  "SELF_SIGNED_CERT_IN_CHAIN",
  "DEPTH_ZERO_SELF_SIGNED_CERT",
  "UNABLE_TO_GET_ISSUER_CERT_LOCALLY",
  "UNABLE_TO_GET_ISSUER_CERT",
  "CERT_SIGNATURE_FAILURE",
]);

/** @param address host and port as they were written */
export function dialErrorText(
  error: NodeJS.ErrnoException & {
    readonly reason?: string;
    readonly cert?: { readonly raw?: Buffer };
    /** the name that the certificate was checked for, which `tls-server-name` can set */
    readonly host?: string;
  },
  address: string,
): string {
  const { code = "" } = error;
  const host = address.replace(/:\d+$/, "");
  const x509 = "tls: failed to verify certificate: x509: ";
  if (code === "ECONNREFUSED") return `dial tcp ${address}: connect: connection refused`;
  if (code === "EHOSTUNREACH") return `dial tcp ${address}: connect: no route to host`;
  if (code === "ENETUNREACH") return `dial tcp ${address}: connect: network is unreachable`;
  if (code === "ETIMEDOUT") return `dial tcp ${address}: i/o timeout`;
  if (code === "ENOTFOUND" || code === "EAI_AGAIN") return `dial tcp: lookup ${host}: no such host`;
  if (code === "lab.outside") return `dial tcp: ${error.message}`;
  if (code === "REQUEST_TIMEOUT") return "context deadline exceeded (Client.Timeout exceeded while awaiting headers)";
  if (code === "ECONNRESET")
    return error.message.includes("socket hang up") ? "EOF" : `read tcp ${address}: read: connection reset by peer`;
  if (UNKNOWN_AUTHORITY.has(code)) return `${x509}certificate signed by unknown authority`;
  if (code === "ERR_TLS_CERT_ALTNAME_INVALID" && error.cert?.raw !== undefined) {
    const expected = error.host ?? host;
    const problem = hostnameProblem(namesOf(new X509Certificate(error.cert.raw)), expected);
    return `tls: failed to verify certificate: ${problem ?? `x509: certificate is not valid for ${expected}`}`;
  }
  if (code === "EPROTO" && isPlainTextAnswer(error)) return "http: server gave HTTP response to HTTPS client";
  return tlsErrorText(error) ?? error.message;
}
