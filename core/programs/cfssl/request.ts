/** The JSON in which people tell cfssl whom a certificate is for, and the key and the signing request that are made of it. */
import { type KeyObject, createPublicKey, generateKeyPair } from "node:crypto";
import { isIP } from "node:net";
import { promisify } from "node:util";
import { rsaKey } from "../../ground/tls/rsa-key.ts";
import { der } from "../../ground/tls/der.ts";
import { type NamePart, attributeType, derName } from "../../ground/tls/distinguished-name.ts";
import { type Extension, alternativeNames } from "../../ground/tls/extensions.ts";
import { generalName, pem } from "../../ground/tls/self-signed.ts";
import { type Digest, signRequest, signerOf } from "../../ground/tls/signed.ts";
import { type CfsslError, numbered } from "./flags.ts";
import type { Log } from "./files.ts";

const generate = promisify(generateKeyPair);

type SubjectField = "C" | "O" | "OU" | "L" | "ST";

export interface CertificateRequest {
  readonly CN?: string;
  readonly names?: readonly Readonly<Partial<Record<SubjectField, string>>>[];
  readonly hosts?: readonly string[];
  readonly key?: { readonly algo: string; readonly size: number };
  readonly ca?: { readonly expiry?: string; readonly pathlen?: number; readonly pathlenzero?: boolean };
}

/** In this order, whatever that of the file is, and all values of one kind in one set. */
const ORDER: readonly SubjectField[] = ["C", "ST", "L", "O", "OU"];

export function subjectOf({ CN = "", names = [] }: CertificateRequest): Buffer {
  const parts: NamePart[] = ORDER.flatMap((field) =>
    names
      .map((name) => name[field] ?? "")
      .filter((value) => value !== "")
      .map((value, at) => ({ type: attributeType(field)!, value, joined: at > 0 })),
  );
  return derName(CN === "" ? parts : [...parts, { type: attributeType("CN")!, value: CN }], "printable");
}

/** Names, mail addresses, IP addresses, URIs: in the order in which Go writes them. */
const KINDS = ["name", "mail", "address", "uri"] as const;

function kindOf(host: string): (typeof KINDS)[number] {
  if (isIP(host) !== 0) return "address";
  if (/^[^\s@]+@[^\s@]+$/.test(host)) return "mail";
  return /^(\/|[a-z][a-z0-9+.-]*:\/)/i.test(host) ? "uri" : "name";
}

export function hostsExtension(hosts: readonly string[]): Extension[] {
  const tags = { mail: 0x81, name: 0x82, uri: 0x86 };
  const names = KINDS.flatMap((kind) =>
    hosts.filter((host) => kindOf(host) === kind).map((host) => (kind === "address" ? generalName(host) : der(tags[kind], Buffer.from(host)))),
  );
  return names.length === 0 ? [] : [alternativeNames(names)];
}

const CURVES: Readonly<Record<number, string>> = { 256: "P-256", 384: "P-384", 521: "P-521" };
const refuse = (message: string): CfsslError => numbered(2400, message);

async function newKey(algo: string, size: number): Promise<KeyObject> {
  if (algo === "rsa") {
    if (size < 2048) throw refuse("RSA key is too weak");
    if (size > 8192) throw refuse("RSA key size too large");
    return rsaKey(size);
  }
  if (algo !== "ecdsa") throw refuse("invalid algorithm");
  const namedCurve = CURVES[size];
  if (namedCurve === undefined) throw refuse("invalid curve");
  return (await generate("ec", { namedCurve })).privateKey;
}

/** The larger the key, the longer the digest that it signs. */
export function digestFor(key: KeyObject): Digest {
  const { modulusLength = 0, namedCurve = "" } = key.asymmetricKeyDetails ?? {};
  if (modulusLength >= 4096 || namedCurve === "secp521r1") return "sha512";
  return modulusLength >= 3072 || namedCurve === "secp384r1" ? "sha384" : "sha256";
}

function check({ CN = "", names = [] }: CertificateRequest): void {
  const isNamed = CN !== "" || names.some((name) => Object.values(name).some((value) => value.trim() !== ""));
  if (!isNamed) throw numbered(5300, "missing subject information");
}

/** @param isAuthority that must have a name. @throws CfsslError */
export async function keyFor(request: CertificateRequest, isAuthority: boolean, log: Log): Promise<KeyObject> {
  log("INFO", "generate received request");
  try {
    if (isAuthority) check(request);
  } catch (error) {
    log("WARNING", `invalid request: ${(error as Error).message}`);
    throw error;
  }
  log("INFO", "received CSR");
  const { algo, size } = request.key ?? { algo: "ecdsa", size: 256 };
  log("INFO", `generating key: ${algo}-${size}`);
  return newKey(algo, size);
}

/** @returns PEM */
export function signedRequest(request: CertificateRequest, key: KeyObject, log: Log): string {
  const asked = { subject: subjectOf(request), publicKey: createPublicKey(key), attributes: [], extensions: hostsExtension(request.hosts ?? []) };
  const csr = pem("CERTIFICATE REQUEST", signRequest(asked, signerOf(key, digestFor(key))));
  log("INFO", "encoded CSR");
  return csr;
}

/** PEM, in the form that each kind of key has for itself. */
export function keyText(key: KeyObject): string {
  return key.export({ type: key.asymmetricKeyType === "rsa" ? "pkcs1" : "sec1", format: "pem" }).toString();
}
