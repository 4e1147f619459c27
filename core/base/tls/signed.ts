/** The signed structures of X.509: certificates (RFC 5280, 4.1) and certificate signing requests (RFC 2986). */
import { type KeyObject, createPublicKey, sign, verify } from "node:crypto";
import { DerError, TAG, der, derBitString, derInteger, derOid, derTime, oidText, readDer } from "./der.ts";
import { type Extension, derExtensions, readExtensions } from "./extensions.ts";

export type Digest = "sha1" | "sha256" | "sha384" | "sha512";

const RSA: Readonly<Record<Digest, string>> = {
  sha1: "1.2.840.113549.1.1.5",
  sha256: "1.2.840.113549.1.1.11",
  sha384: "1.2.840.113549.1.1.12",
  sha512: "1.2.840.113549.1.1.13",
};
const ECDSA: Readonly<Record<Digest, string>> = {
  sha1: "1.2.840.10045.4.1",
  sha256: "1.2.840.10045.4.3.2",
  sha384: "1.2.840.10045.4.3.3",
  sha512: "1.2.840.10045.4.3.4",
};
const ED25519 = "1.3.101.112";
const EXTENSION_REQUEST = "1.2.840.113549.1.9.14";
/** Optional attributes of a request, which some CAs require. */
const ATTRIBUTES: Readonly<Record<string, string>> = {
  unstructuredName: "1.2.840.113549.1.9.2",
  challengePassword: "1.2.840.113549.1.9.7",
};

export interface Signer {
  readonly algorithm: Buffer;
  /** body, algorithm and signature, as one value */
  signed(body: Buffer): Buffer;
}

/** @throws DerError for an unsupported key type */
export function signerOf(key: KeyObject, digest: Digest = "sha256"): Signer {
  const [algorithm, hash] =
    key.asymmetricKeyType === "rsa"
      ? [der(TAG.sequence, derOid(RSA[digest]), der(TAG.null)), digest]
      : key.asymmetricKeyType === "ec"
        ? [der(TAG.sequence, derOid(ECDSA[digest])), digest]
        : key.asymmetricKeyType === "ed25519"
          ? [der(TAG.sequence, derOid(ED25519)), null]
          : [undefined, null];
  if (algorithm === undefined) throw new DerError(`unsupported CA key type ${String(key.asymmetricKeyType)}`);
  return { algorithm, signed: (body) => der(TAG.sequence, body, algorithm, derBitString(sign(hash, body, key))) };
}

export interface CertificateBody {
  /** big-endian */
  readonly serial: Buffer;
  /** both as `derName` makes them */
  readonly issuer: Buffer;
  readonly subject: Buffer;
  readonly notBefore: Date;
  readonly notAfter: Date;
  readonly publicKey: KeyObject;
  /** if empty, the certificate is version 1 */
  readonly extensions: readonly Extension[];
}

/** @returns DER */
export function signCertificate(what: CertificateBody, signer: Signer): Buffer {
  const extended = what.extensions.length > 0;
  const parts = [
    derInteger(what.serial),
    signer.algorithm,
    what.issuer,
    der(TAG.sequence, derTime(what.notBefore), derTime(what.notAfter)),
    what.subject,
    what.publicKey.export({ type: "spki", format: "der" }),
  ];
  return signer.signed(
    extended
      ? der(TAG.sequence, der(0xa0, derInteger(Buffer.from([2]))), ...parts, der(0xa3, derExtensions(what.extensions)))
      : der(TAG.sequence, ...parts),
  );
}

export interface Attribute {
  /** challengePassword or unstructuredName; for other attributes, the dotted OID */
  readonly name: string;
  readonly value: string;
}

export interface SigningRequest {
  readonly subject: Buffer;
  readonly publicKey: KeyObject;
  readonly extensions: readonly Extension[];
  readonly attributes: readonly Attribute[];
}

const attributeOf = (oid: string, value: Buffer): Buffer => der(TAG.sequence, derOid(oid), der(TAG.set, value));

/** @returns DER */
export function signRequest({ subject, publicKey, extensions, attributes }: SigningRequest, signer: Signer): Buffer {
  const reported = [
    ...attributes.map(({ name, value }) =>
      attributeOf(ATTRIBUTES[name] ?? name, der(TAG.utf8String, Buffer.from(value))),
    ),
    ...(extensions.length === 0 ? [] : [attributeOf(EXTENSION_REQUEST, derExtensions(extensions))]),
  ];
  const key = publicKey.export({ type: "spki", format: "der" });
  return signer.signed(
    der(TAG.sequence, derInteger(Buffer.from([0])), subject, key, der(0xa0, ...reported.sort(Buffer.compare))),
  );
}

export interface ReadRequest extends SigningRequest {
  /** DER */
  readonly raw: Buffer;
  /** dotted OID */
  readonly algorithm: string;
  readonly signature: Buffer;
  /** whether the signature verifies with the request's own public key */
  readonly holds: boolean;
}

/** @throws DerError, or Node's error if the public key is invalid */
export function readRequest(request: Buffer): ReadRequest {
  const [body, algorithm, signature] = readDer(readDer(request)[0]?.content ?? Buffer.alloc(0));
  const parts = readDer(body?.content ?? Buffer.alloc(0)).map(({ tag, content }) => der(tag, content));
  if (signature === undefined || parts.length < 3)
    throw new DerError("a certificate request must have a body, an algorithm and a signature");
  const oid = oidText(readDer(algorithm!.content)[0]!.content);
  const hash = (Object.keys(RSA) as Digest[]).find((one) => RSA[one] === oid || ECDSA[one] === oid) ?? null;
  const publicKey = createPublicKey({ key: parts[2]!, type: "spki", format: "der" });
  const bits = signature.content.subarray(1);
  const reported = readDer(readDer(parts[3] ?? der(0xa0))[0]!.content).map(({ content }) => {
    const [type, values] = readDer(content);
    return { type: oidText(type!.content), values: values!.content };
  });
  const asked = reported.find(({ type }) => type === EXTENSION_REQUEST);
  return {
    raw: request,
    subject: parts[1]!,
    publicKey,
    extensions: asked === undefined ? [] : readExtensions(asked.values),
    attributes: reported
      .filter((one) => one !== asked)
      .map(({ type, values }) => ({
        name: Object.keys(ATTRIBUTES).find((name) => ATTRIBUTES[name] === type) ?? type,
        value: readDer(values)[0]?.content.toString() ?? "",
      })),
    algorithm: oid,
    signature: bits,
    holds: verify(hash, der(body!.tag, body!.content), publicKey, bits),
  };
}
