/** Key generation, and the signature algorithm for each key. */
import { type KeyObject, generateKeyPairSync } from "node:crypto";
import { rsaKey } from "../../../base/tls/rsa-key.ts";
import { pem } from "../../../base/tls/self-signed.ts";
import { type Signer, signerOf } from "../../../base/tls/signed.ts";
import { type CfsslError, numbered } from "./errors.ts";

const CURVES: Readonly<Record<number, string>> = { 256: "P-256", 384: "P-384", 521: "P-521" };
const refuse = (message: string): CfsslError => numbered(2400, message);

/** @throws CfsslError */
export async function newKey(algo: string, size: number): Promise<KeyObject> {
  if (algo === "rsa") {
    if (size < 2048) throw refuse("RSA key is too weak");
    if (size > 8192) throw refuse("RSA key size too large");
    return rsaKey(size);
  }
  if (algo === "ed25519") return generateKeyPairSync("ed25519").privateKey;
  if (algo !== "ecdsa") throw refuse("invalid algorithm");
  const namedCurve = CURVES[size];
  if (namedCurve === undefined) throw refuse("invalid curve");
  return generateKeyPairSync("ec", { namedCurve }).privateKey;
}

/** Larger keys sign with longer digests. */
export function signerBySize(key: KeyObject): Signer {
  const { modulusLength = 0, namedCurve = "" } = key.asymmetricKeyDetails ?? {};
  if (modulusLength >= 4096 || namedCurve === "secp521r1") return signerOf(key, "sha512");
  return signerOf(key, modulusLength >= 3072 || namedCurve === "secp384r1" ? "sha384" : "sha256");
}

/** PEM, in the traditional format of each key type. */
export function keyText(key: KeyObject): string {
  if (key.asymmetricKeyType === "ed25519")
    return pem("Ed25519 PRIVATE KEY", key.export({ type: "pkcs8", format: "der" }));
  return key.export({ type: key.asymmetricKeyType === "rsa" ? "pkcs1" : "sec1", format: "pem" }).toString();
}
