/** Distinguished names as openssl prints them: C = DE, O = "Acme, Inc.", CN = m1 */
import { type X509Certificate, createHash } from "node:crypto";
import { partsOf } from "../../../base/tls/certificate-parts.ts";
import { readDer } from "../../../base/tls/der.ts";
import { type NamePart, attributeName, derName, readName } from "../../../base/tls/distinguished-name.ts";
import { OpensslError } from "./options.ts";

/** Escapes non-ASCII bytes numerically. */
const visible = (value: string): string =>
  [...Buffer.from(value)]
    .map((byte) =>
      byte < 0x20 || byte > 0x7e ? `\\${byte.toString(16).toUpperCase().padStart(2, "0")}` : String.fromCharCode(byte),
    )
    .join("");

const quoted = (value: string): string => {
  const text = visible(value).replaceAll('"', '\\"');
  return /[,+"<>;]|^[ #]| $/.test(value) ? `"${text}"` : text;
};

const escaped = (value: string): string => visible(value.replace(/[,+"\\<>;]|^[ #]| $/g, "\\$&"));

function joined(
  parts: readonly NamePart[],
  between: string,
  together: string,
  text: (part: NamePart) => string,
): string {
  return parts.map((part, at) => `${at === 0 ? "" : part.joined === true ? together : between}${text(part)}`).join("");
}

/** The styles of -nameopt. */
const STYLES: Readonly<Record<string, (parts: readonly NamePart[]) => string>> = {
  oneline: (parts) => joined(parts, ", ", " + ", ({ type, value }) => `${attributeName(type)} = ${quoted(value)}`),
  rfc2253: (parts) =>
    joined([...parts].reverse(), ",", "+", ({ type, value }) => `${attributeName(type)}=${escaped(value)}`),
  compat: (parts) =>
    joined(parts, "/", "/", ({ type, value }) => `${attributeName(type)}=${value}`).replace(/^(?=.)/, "/"),
};

/** @param name DER @param style the argument of -nameopt @throws OpensslError */
export function nameText(name: Buffer, style = "oneline"): string {
  const print = STYLES[style.toLowerCase()];
  if (print === undefined)
    throw new OpensslError(`Invalid -nameopt argument ${style}; the lab supports ${Object.keys(STYLES).join(", ")}`);
  return print(readName(name));
}

export const subjectText = (certificate: X509Certificate, style?: string): string =>
  nameText(partsOf(certificate).subject, style);
export const issuerText = (certificate: X509Certificate, style?: string): string =>
  nameText(partsOf(certificate).issuer, style);

/** The hash by which OpenSSL finds a CA's file in a directory. It covers the lowercased name with spaces collapsed. */
export function nameHash(name: Buffer): string {
  const plain = readName(name).map((part) => ({
    ...part,
    value: part.value.trim().replace(/\s+/g, " ").toLowerCase(),
  }));
  const [sets] = readDer(derName(plain, "canonical"));
  const hash = createHash("sha1").update(sets!.content).digest();
  return hash.readUInt32LE(0).toString(16).padStart(8, "0");
}
