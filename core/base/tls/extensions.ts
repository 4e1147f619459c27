/** Extensions of certificates and signing requests (RFC 5280, 4.2): their OIDs, and builders for common values. */
import { type KeyObject, createHash } from "node:crypto";
import { TAG, der, derFlags, derInteger, derOid, oidText, readDer } from "./der.ts";

export const EXTENSION = {
  subjectKeyId: "2.5.29.14",
  keyUsage: "2.5.29.15",
  alternativeName: "2.5.29.17",
  basicConstraints: "2.5.29.19",
  authorityKeyId: "2.5.29.35",
  extendedKeyUsage: "2.5.29.37",
} as const;

/** Bit positions of the key usages. */
export const KEY_USAGE = {
  digitalSignature: 0,
  nonRepudiation: 1,
  keyEncipherment: 2,
  dataEncipherment: 3,
  keyAgreement: 4,
  keyCertSign: 5,
  cRLSign: 6,
  encipherOnly: 7,
  decipherOnly: 8,
} as const;

export const PURPOSE = { serverAuth: "1.3.6.1.5.5.7.3.1", clientAuth: "1.3.6.1.5.5.7.3.2" } as const;

export interface Extension {
  /** dotted OID */
  readonly oid: string;
  readonly critical: boolean;
  readonly value: Buffer;
}

const TRUE = der(TAG.boolean, Buffer.from([0xff]));

export function derExtensions(extensions: readonly Extension[]): Buffer {
  return der(
    TAG.sequence,
    ...extensions.map(({ oid, critical, value }) =>
      der(TAG.sequence, derOid(oid), ...(critical ? [TRUE] : []), der(TAG.octetString, value)),
    ),
  );
}

/** @param list in the format of derExtensions. @throws DerError */
export function readExtensions(list: Buffer): Extension[] {
  return readDer(readDer(list)[0]!.content).map(({ content }) => {
    const parts = readDer(content);
    return {
      oid: oidText(parts[0]!.content),
      critical: parts[1]!.tag === TAG.boolean && parts[1]!.content[0] !== 0,
      value: parts.at(-1)!.content,
    };
  });
}

export function basicConstraints(isAuthority: boolean, critical: boolean, pathLength?: number): Extension {
  const length = pathLength === undefined ? [] : [derInteger(Buffer.from([pathLength]))];
  return {
    oid: EXTENSION.basicConstraints,
    critical,
    value: der(TAG.sequence, ...(isAuthority ? [TRUE] : []), ...length),
  };
}

export function keyUsage(usages: readonly (keyof typeof KEY_USAGE)[], critical: boolean): Extension {
  return { oid: EXTENSION.keyUsage, critical, value: derFlags(usages.map((usage) => KEY_USAGE[usage])) };
}

/** @param purposes dotted OIDs */
export function extendedKeyUsage(purposes: readonly string[], critical = false): Extension {
  return { oid: EXTENSION.extendedKeyUsage, critical, value: der(TAG.sequence, ...purposes.map(derOid)) };
}

export function subjectKeyId(id: Buffer): Extension {
  return { oid: EXTENSION.subjectKeyId, critical: false, value: der(TAG.octetString, id) };
}

export function authorityKeyId(id: Buffer): Extension {
  return { oid: EXTENSION.authorityKeyId, critical: false, value: der(TAG.sequence, der(0x80, id)) };
}

/** @param names as `generalName` makes them */
export function alternativeNames(names: readonly Buffer[], critical = false): Extension {
  return { oid: EXTENSION.alternativeName, critical, value: der(TAG.sequence, ...names) };
}

/** The standard key identifier: the SHA-1 of the public key bits, without the algorithm (RFC 5280, 4.2.1.2). */
export function standardKeyId(publicKey: KeyObject): Buffer {
  const [, bits] = readDer(readDer(publicKey.export({ type: "spki", format: "der" }))[0]!.content);
  return createHash("sha1").update(bits!.content.subarray(1)).digest();
}
