/**
 * Reissues a certificate with a different validity period and the same names, usages and key. It is signed again by its
 * CA, which may be the certificate itself (RFC 5280 4.1: tbsCertificate, signatureAlgorithm, signatureValue).
 */
import { X509Certificate, createPrivateKey } from "node:crypto";
import { DerError, TAG, der, derInteger, derTime, readDer, type DerValue } from "./der.ts";
import { signerOf } from "./signed.ts";

export interface ValidityPeriod {
  readonly notBefore: Date;
  readonly notAfter: Date;
}

const END = "-----END CERTIFICATE-----\n";

/**
 * @param certificate PEM; certificates that follow the first are kept
 * @param authority the CA certificate, PEM
 * @param authorityKey the CA key, PEM
 * @param serial defaults to the certificate's serial number
 * @throws DerError if there is no certificate, or the key is not that of its CA
 */
export function datedCopy(
  certificate: Buffer,
  authority: Buffer,
  authorityKey: Buffer,
  { notBefore, notAfter }: ValidityPeriod,
  serial?: Buffer,
): Buffer {
  const text = certificate.toString("latin1");
  const end = text.indexOf(END.trimEnd());
  if (end < 0) throw new DerError("there is no certificate in the file");
  const first = new X509Certificate(text.slice(0, end) + END);
  const key = createPrivateKey(authorityKey);
  if (!first.verify(new X509Certificate(authority).publicKey) || !new X509Certificate(authority).checkPrivateKey(key))
    throw new DerError("the certificate is not signed by this CA's key");
  const signer = signerOf(key);
  const parts = valuesOf(valuesOf(first.raw, 0), 0).map((part) => der(part.tag, part.content));
  // version?, serial, signature, issuer, validity, ...
  const at = parts[0]?.[0] === 0xa0 ? 1 : 0;
  if (serial !== undefined) parts[at] = derInteger(serial);
  parts[at + 1] = signer.algorithm;
  parts[at + 3] = der(TAG.sequence, derTime(notBefore), derTime(notAfter));
  const copy = signer.signed(der(TAG.sequence, ...parts));
  const pem = `-----BEGIN CERTIFICATE-----\n${copy.toString("base64").replace(/.{64}/g, "$&\n").trimEnd()}\n${END}`;
  return Buffer.from(pem + text.slice(end + END.length), "latin1");
}

function valuesOf(from: Buffer | readonly DerValue[], at: number): readonly DerValue[] {
  const values = Buffer.isBuffer(from) ? readDer(from) : from;
  const value = values[at];
  if (value?.tag !== TAG.sequence) throw new DerError("a certificate is a sequence");
  return readDer(value.content);
}
