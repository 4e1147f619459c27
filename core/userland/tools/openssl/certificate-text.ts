/** Formats certificates and CSRs for `-text`. */
import type { X509Certificate } from "node:crypto";
import { partsOf } from "../../../base/tls/certificate-parts.ts";
import type { ReadRequest } from "../../../base/tls/signed.ts";
import { EXTENSIONS } from "./extension-names.ts";
import { extensionLines } from "./extension-text.ts";
import { colons, hexRows } from "./hex.ts";
import { subjectKeyLines } from "./key-text.ts";
import { nameText } from "./name-text.ts";
import { OpensslError } from "./options.ts";

const ALGORITHMS: Readonly<Record<string, string>> = {
  "1.2.840.10045.4.1": "ecdsa-with-SHA1",
  "1.2.840.10045.4.3.2": "ecdsa-with-SHA256",
  "1.2.840.10045.4.3.3": "ecdsa-with-SHA384",
  "1.2.840.10045.4.3.4": "ecdsa-with-SHA512",
  "1.2.840.113549.1.1.5": "sha1WithRSAEncryption",
  "1.2.840.113549.1.1.11": "sha256WithRSAEncryption",
  "1.2.840.113549.1.1.12": "sha384WithRSAEncryption",
  "1.2.840.113549.1.1.13": "sha512WithRSAEncryption",
  "1.3.101.112": "ED25519",
};
const PER_ROW = 18;

/** Output lines in print order, with the names that -certopt and -reqopt use to omit them (no_pubkey). */
type Lines = readonly (readonly [name: string, lines: readonly string[]])[];

const NAMES = "header version serial signame issuer validity subject pubkey extensions attributes sigdump".split(" ");

/** @throws OpensslError for an unknown option */
function printed(lines: Lines, without: string): string {
  const names = without === "" ? [] : without.split(",").map((name) => name.trim());
  const unknown = names.find((name) => !name.startsWith("no_") || !NAMES.includes(name.slice(3)));
  if (unknown !== undefined)
    throw new OpensslError(
      `cannot print a certificate with ${unknown}; the lab supports ${NAMES.map((name) => `no_${name}`).join(", ")}`,
    );
  return lines
    .filter(([name]) => !names.includes(`no_${name}`))
    .flatMap(([, some]) => some.map((line) => `${line}\n`))
    .join("");
}

const signatureLines = (algorithm: string, signature: Buffer): string[] => [
  `    Signature Algorithm: ${ALGORITHMS[algorithm] ?? algorithm}`,
  "    Signature Value:",
  ...hexRows(signature, PER_ROW, 8),
];

/** @param names the argument of -ext, split at commas */
export function extensionsText(certificate: X509Certificate, names: string): string {
  const wanted = names.split(",").map((name) => EXTENSIONS.get(name.trim()));
  const found = partsOf(certificate).extensions.filter(({ oid }) => wanted.includes(oid));
  if (found.length === 0) return "No extensions matching criteria\n";
  return `${found.flatMap((one) => extensionLines(one, 0)).join("\n")}\n`;
}

/** Up to eight bytes are printed as a number, and longer serials as bytes. */
function serialLines(serial: Buffer): string[] {
  const bytes = serial[0] === 0 && serial.length > 1 ? serial.subarray(1) : serial;
  const value = BigInt(`0x${bytes.toString("hex")}`);
  return value < 2n ** 63n
    ? [`        Serial Number: ${value} (0x${value.toString(16)})`]
    : ["        Serial Number:", `            ${colons(bytes)}`];
}

/** @param without the argument of -certopt */
export function certificateText(certificate: X509Certificate, without = ""): string {
  const { version, serial, issuer, subject, algorithm, signature, extensions } = partsOf(certificate);
  const lines: Lines = [
    ["header", ["Certificate:", "    Data:"]],
    ["version", [`        Version: ${version} (0x${version - 1})`]],
    ["serial", serialLines(serial)],
    ["signame", [`        Signature Algorithm: ${ALGORITHMS[algorithm] ?? algorithm}`]],
    ["issuer", [`        Issuer: ${nameText(issuer)}`]],
    [
      "validity",
      [
        "        Validity",
        `            Not Before: ${certificate.validFrom}`,
        `            Not After : ${certificate.validTo}`,
      ],
    ],
    ["subject", [`        Subject: ${nameText(subject)}`]],
    ["pubkey", subjectKeyLines(certificate.publicKey)],
    [
      "extensions",
      extensions.length === 0
        ? []
        : ["        X509v3 extensions:", ...extensions.flatMap((one) => extensionLines(one, 12))],
    ],
    ["sigdump", signatureLines(algorithm, signature)],
  ];
  return printed(lines, without);
}

/** @param without the argument of -reqopt */
export function requestText(request: ReadRequest, without = ""): string {
  const reported = request.attributes.map(({ name, value }) => `            ${name.padEnd(25)}:${value}`);
  const lines: Lines = [
    ["header", ["Certificate Request:", "    Data:"]],
    ["version", ["        Version: 1 (0x0)"]],
    ["subject", [`        Subject: ${nameText(request.subject)}`]],
    ["pubkey", subjectKeyLines(request.publicKey)],
    [
      "attributes",
      [
        "        Attributes:",
        ...(reported.length === 0 && request.extensions.length === 0 ? ["            (none)"] : reported),
      ],
    ],
    [
      "extensions",
      ["            Requested Extensions:", ...request.extensions.flatMap((one) => extensionLines(one, 16))],
    ],
    ["sigdump", signatureLines(request.algorithm, request.signature)],
  ];
  return printed(lines, without);
}
