/** Formats a key for `-text`, on its own or inside a certificate or CSR. */
import type { KeyObject, webcrypto } from "node:crypto";
import { createPublicKey } from "node:crypto";
import { hexRows } from "./hex.ts";

const PER_ROW = 15;
const CURVES: Readonly<Record<string, string>> = { "P-256": "prime256v1", "P-384": "secp384r1", "P-521": "secp521r1" };

const bytesOf = (text: string | undefined): Buffer => Buffer.from(text ?? "", "base64url");

/**
 * Prints a small integer in decimal and a large one in hex rows, with a leading zero if it would otherwise be negative.
 */
function numberLines(label: string, text: string | undefined, indent: number): string[] {
  const bytes = bytesOf(text);
  const value = BigInt(`0x${bytes.toString("hex") || "0"}`);
  const pad = " ".repeat(indent);
  if (value < 2n ** 64n) return [`${pad}${label}: ${value} (0x${value.toString(16)})`];
  return [
    `${pad}${label}:`,
    ...hexRows(bytes[0]! >= 0x80 ? Buffer.concat([Buffer.from([0]), bytes]) : bytes, PER_ROW, indent + 4),
  ];
}

function bytesLines(label: string, bytes: Buffer, indent: number): string[] {
  return [`${" ".repeat(indent)}${label}:`, ...hexRows(bytes, PER_ROW, indent + 4)];
}

function curveLines(jwk: webcrypto.JsonWebKey, indent: number): string[] {
  const pad = " ".repeat(indent);
  const point = Buffer.concat([Buffer.from([4]), bytesOf(jwk.x), bytesOf(jwk.y)]);
  const curve = CURVES[jwk.crv ?? ""];
  return [
    ...bytesLines("pub", point, indent),
    `${pad}ASN1 OID: ${curve ?? jwk.crv ?? ""}`,
    ...(curve === undefined ? [] : [`${pad}NIST CURVE: ${jwk.crv ?? ""}`]),
  ];
}

const bitsOf = (key: KeyObject, jwk: webcrypto.JsonWebKey): number =>
  key.asymmetricKeyDetails?.modulusLength ?? (Number(jwk.crv?.replace(/\D*/, "")) || 0);

export function publicKeyLines(key: KeyObject, indent: number): string[] {
  const jwk = key.export({ format: "jwk" });
  const pad = " ".repeat(indent);
  if (key.asymmetricKeyType === "ed25519")
    return [`${pad}ED25519 Public-Key:`, ...bytesLines("pub", bytesOf(jwk.x), indent)];
  const head = `${pad}Public-Key: (${bitsOf(key, jwk)} bit)`;
  return key.asymmetricKeyType === "rsa"
    ? [head, ...numberLines("Modulus", jwk.n, indent), ...numberLines("Exponent", jwk.e, indent)]
    : [head, ...curveLines(jwk, indent)];
}

export function privateKeyLines(key: KeyObject): string[] {
  const jwk = key.export({ format: "jwk" });
  if (key.asymmetricKeyType === "ed25519") {
    return ["ED25519 Private-Key:", ...bytesLines("priv", bytesOf(jwk.d), 0), ...bytesLines("pub", bytesOf(jwk.x), 0)];
  }
  if (key.asymmetricKeyType !== "rsa")
    return [`Private-Key: (${bitsOf(key, jwk)} bit)`, ...bytesLines("priv", bytesOf(jwk.d), 0), ...curveLines(jwk, 0)];
  const parts = [
    ["modulus", jwk.n],
    ["publicExponent", jwk.e],
    ["privateExponent", jwk.d],
    ["prime1", jwk.p],
    ["prime2", jwk.q],
    ["exponent1", jwk.dp],
    ["exponent2", jwk.dq],
    ["coefficient", jwk.qi],
  ] as const;
  return [
    `Private-Key: (${bitsOf(key, jwk)} bit, 2 primes)`,
    ...parts.flatMap(([label, value]) => numberLines(label, value, 0)),
  ];
}

const ALGORITHMS: Readonly<Record<string, string>> = { rsa: "rsaEncryption", ec: "id-ecPublicKey", ed25519: "ED25519" };

/** The public key of a certificate or CSR, as printed under its heading. */
export function subjectKeyLines(key: KeyObject): string[] {
  const kind = key.asymmetricKeyType ?? "";
  return [
    "        Subject Public Key Info:",
    `            Public Key Algorithm: ${ALGORITHMS[kind] ?? kind}`,
    ...publicKeyLines(key, 16),
  ];
}

/** The `Modulus=` line, which users compare to check that a key matches a certificate. */
export function modulusLine(key: KeyObject, otherwise = "Wrong Algorithm type"): string {
  if (key.asymmetricKeyType !== "rsa") return `Modulus=${otherwise}\n`;
  const half = key.type === "private" ? createPublicKey(key) : key;
  return `Modulus=${bytesOf(half.export({ format: "jwk" }).n)
    .toString("hex")
    .toUpperCase()}\n`;
}
