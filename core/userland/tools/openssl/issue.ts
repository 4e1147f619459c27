/** Issues a certificate, self-signed or signed by a CA, for `req -x509` and `x509 -req`. */
import { type KeyObject, X509Certificate, createPublicKey, randomBytes } from "node:crypto";
import { partsOf, subjectKeyIdOf } from "../../../base/tls/certificate-parts.ts";
import { type Extension, standardKeyId } from "../../../base/tls/extensions.ts";
import { type Digest, signCertificate, signerOf } from "../../../base/tls/signed.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import type { Config } from "./config.ts";
import { type ExtensionSource, withKeyIds } from "./extension-config.ts";
import { loadText, pemBlocks } from "./files.ts";
import { DIGESTS, OpensslError, type OpensslOptions } from "./options.ts";
import { loadPrivateKey } from "./private-keys.ts";

const DAY_MS = 86_400_000;

export interface CertificateAuthority {
  readonly certificate: X509Certificate;
  readonly key: KeyObject;
}

export interface CertificateTemplate {
  /** as DER */
  readonly subject: Buffer;
  readonly publicKey: KeyObject;
  readonly serial: Buffer;
  readonly notBefore: Date;
  readonly days: number;
  readonly digest: Digest;
  /** resolves the $names in it */
  readonly config: Config;
  extensions(source: ExtensionSource): readonly Extension[];
}

/** @param by a CA, or the key for a self-signed certificate */
export function issue(wanted: CertificateTemplate, by: CertificateAuthority | KeyObject): X509Certificate {
  const { subject, publicKey, serial, config, notBefore } = wanted;
  const authority = "certificate" in by ? by : undefined;
  const key = "certificate" in by ? by.key : by;
  const parent = authority === undefined ? undefined : partsOf(authority.certificate);
  const own = standardKeyId(publicKey);
  const issuer =
    parent === undefined
      ? { keyId: standardKeyId(createPublicKey(key)), issuer: subject, serial }
      : { keyId: subjectKeyIdOf(parent.extensions), issuer: parent.issuer, serial: parent.serial };
  const source = { config, subjectKeyId: own, issuer };
  const body = {
    serial,
    issuer: parent?.subject ?? subject,
    subject,
    notBefore,
    notAfter: new Date(notBefore.getTime() + wanted.days * DAY_MS),
    publicKey,
    extensions: withKeyIds(wanted.extensions(source), source, createPublicKey(key).equals(publicKey)),
  };
  return new X509Certificate(signCertificate(body, signerOf(key, wanted.digest)));
}

/** 159 bits, as in openssl. */
export function randomSerial(): Buffer {
  const serial = randomBytes(20);
  serial[0]! &= 0x7f;
  return serial;
}

/** @param text "5" or "0xff". @throws OpensslError */
export function serialOf(command: string, text: string): Buffer {
  if (!/^(\d+|0x[\da-f]+)$/i.test(text)) throw new OpensslError(`${command}: Use -help for summary.`);
  const hex = BigInt(text).toString(16);
  return Buffer.from(hex.padStart(hex.length + (hex.length % 2), "0"), "hex");
}

/** The first digest option. @param configured the value of `default_md` */
export function digestOf(options: OpensslOptions, configured = "default"): Digest {
  const otherwise = configured === "default" ? "sha256" : configured.toLowerCase();
  const name = DIGESTS.split(" ").find((one) => options.has(one)) ?? otherwise;
  if (!/^sha(1|256|384|512)$/.test(name))
    throw new OpensslError(`the lab signs certificates only with SHA-1 or SHA-2, not with ${name}`);
  return name as Digest;
}

/** The first certificate in PEM data, or a DER certificate. */
export function certificateIn(data: Buffer): X509Certificate | undefined {
  const [block] = pemBlocks(data.toString("latin1"), "CERTIFICATE|X509 CERTIFICATE|TRUSTED CERTIFICATE");
  try {
    return new X509Certificate(block ?? data);
  } catch {
    return undefined;
  }
}

/** -CA and -CAkey. @throws OpensslError */
export async function loadCa(io: ProgramIo, options: OpensslOptions): Promise<CertificateAuthority> {
  const file = options.value("CA")!;
  const text = await loadText(io, file, "CA certificate", "Unable to load CA certificate");
  const certificate = certificateIn(Buffer.from(text, "latin1"));
  if (certificate === undefined)
    throw new OpensslError(`Could not read CA certificate from ${file}\nUnable to load CA certificate`);
  const key = await loadPrivateKey(io, options.value("CAkey") ?? file, "CA private key", options.value("passin"));
  if (!certificate.checkPrivateKey(key)) throw new OpensslError("CA certificate and CA private key do not match");
  return { certificate, key };
}
