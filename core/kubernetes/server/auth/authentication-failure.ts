/**
 * The reasons that kube-apiserver logs for a 401 (apiserver pkg/authentication). The client receives only
 * "Unauthorized".
 */
import type { X509Certificate } from "node:crypto";
import { partsOf, subjectKeyIdOf } from "../../../base/tls/certificate-parts.ts";
import { readDer } from "../../../base/tls/der.ts";
import { EXTENSION } from "../../../base/tls/extensions.ts";

const INVALID_TOKEN = "invalid bearer token";
/** [0] keyIdentifier of an AuthorityKeyIdentifier */
const KEY_IDENTIFIER = 0x80;

const hex = (bytes: Buffer | undefined): string => (bytes?.toString("hex").toUpperCase().match(/../g) ?? []).join(":");

/** @param problem Go's text, such as "x509: certificate has expired ..." */
export function certificateFailure(certificate: X509Certificate, problem: string): string {
  const { serial, extensions } = partsOf(certificate);
  const authority = extensions.find(({ oid }) => oid === EXTENSION.authorityKeyId);
  const authorityKey =
    authority && readDer(readDer(authority.value)[0]!.content).find(({ tag }) => tag === KEY_IDENTIFIER)?.content;
  const identifier = `SN=${BigInt(`0x0${serial.toString("hex")}`)}, SKID=${hex(subjectKeyIdOf(extensions))}, AKID=${hex(authorityKey)}`;
  return `verifying certificate ${identifier} failed: ${problem}`;
}

/** @param failure why a service account token was rejected; undefined for an unknown token */
export function tokenFailures(failure: string | undefined): string[] {
  return failure === undefined ? [INVALID_TOKEN] : [INVALID_TOKEN, failure];
}
