/** The certificate fields that Node does not expose, or exposes only as text (RFC 5280, 4.1). */
import type { X509Certificate } from "node:crypto";
import { TAG, der, oidText, readDer } from "./der.ts";
import { EXTENSION, type Extension, readExtensions } from "./extensions.ts";

export interface CertificateParts {
  /** 1, or 3 if there are extensions */
  readonly version: number;
  readonly serial: Buffer;
  /** both as DER */
  readonly issuer: Buffer;
  readonly subject: Buffer;
  /** the signature algorithm, as a dotted OID */
  readonly algorithm: string;
  readonly signature: Buffer;
  readonly extensions: readonly Extension[];
}

export function partsOf(certificate: X509Certificate): CertificateParts {
  const [body, algorithm, signature] = readDer(readDer(certificate.raw)[0]!.content);
  const fields = readDer(body!.content);
  const versioned = fields[0]!.tag === 0xa0;
  const [serial, , issuer, , subject] = versioned ? fields.slice(1) : fields;
  const extensions = fields.find(({ tag }) => tag === 0xa3);
  return {
    version: versioned ? readDer(fields[0]!.content)[0]!.content[0]! + 1 : 1,
    serial: serial!.content,
    issuer: der(TAG.sequence, issuer!.content),
    subject: der(TAG.sequence, subject!.content),
    algorithm: oidText(readDer(algorithm!.content)[0]!.content),
    signature: signature!.content.subarray(1),
    extensions: extensions === undefined ? [] : readExtensions(extensions.content),
  };
}

/** The certificate's subject key identifier. */
export function subjectKeyIdOf(extensions: readonly Extension[]): Buffer | undefined {
  const found = extensions.find(({ oid }) => oid === EXTENSION.subjectKeyId);
  return found === undefined ? undefined : readDer(found.value)[0]!.content;
}
