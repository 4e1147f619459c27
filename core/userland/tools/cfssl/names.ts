/** A certificate's subject and hosts (SANs), ordered and encoded as in Go's crypto/x509. */
import { isIP } from "node:net";
import { type DerValue, der, readDer } from "../../../base/tls/der.ts";
import { type NamePart, attributeName, derName } from "../../../base/tls/distinguished-name.ts";
import { EXTENSION, type Extension, alternativeNames } from "../../../base/tls/extensions.ts";
import { generalName } from "../../../base/tls/self-signed.ts";
import { goQuote } from "../../../programs/go/quote.ts";
import { CfsslError } from "./errors.ts";

/** The attributes that Go knows, in the order in which it writes them. */
const KNOWN = ["C", "ST", "L", "street", "postalCode", "O", "OU", "CN", "serialNumber"];

export const isKnown = ({ type }: NamePart): boolean => KNOWN.includes(attributeName(type));

/** Only the last common name or serial number counts. @param name a short name, such as "O" */
export function valuesOf(parts: readonly NamePart[], name: string): string[] {
  const values = parts.filter(({ type }) => attributeName(type) === name).map(({ value }) => value);
  return name === "CN" || name === "serialNumber" ? values.slice(-1) : values;
}

/**
 * @param parts all values of a known attribute type go in one set
 * @param more each goes in its own set, and replaces the parts of the same type
 */
export function subjectOf(parts: readonly NamePart[], more: readonly NamePart[] = []): Buffer {
  const sets = KNOWN.flatMap((name) => {
    const type = parts.find((part) => attributeName(part.type) === name)?.type;
    if (type === undefined || more.some((part) => part.type === type)) return [];
    return valuesOf(parts, name).map((value, at) => ({ type, value, joined: at > 0 }));
  });
  return derName([...sets, ...more.map(({ type, value }) => ({ type, value }))], "printable");
}

/** SAN types by ASN.1 tag, in the order in which Go writes them. */
export const HOST = { name: 0x82, mail: 0x81, address: 0x87, uri: 0x86 } as const;

const MAPPED_IPV4 = Buffer.from("00000000000000000000ffff", "hex");

/** Anything with a scheme that is not an IP or email address is a URI, including `m1:2379`. @throws CfsslError */
function hostOf(text: string): DerValue {
  if (isIP(text) !== 0 && !text.includes("%")) {
    const { content } = readDer(generalName(text))[0]!;
    return { tag: HOST.address, content: content.subarray(0, 12).equals(MAPPED_IPV4) ? content.subarray(12) : content };
  }
  if (/^[^\s@:]+@[^\s@:]+$/.test(text)) return { tag: HOST.mail, content: Buffer.from(text) };
  if (/^(\/|[a-z][a-z0-9+.-]*:)/i.test(text)) return { tag: HOST.uri, content: Buffer.from(text) };
  if (Buffer.byteLength(text) !== text.length)
    throw new CfsslError(`x509: ${goQuote(text)} cannot be encoded as an IA5String`);
  return { tag: HOST.name, content: Buffer.from(text) };
}

export const hostsOf = (texts: readonly string[]): DerValue[] => texts.map(hostOf);

/** The SANs of a certificate or a CSR. */
export function hostsIn(extensions: readonly Extension[]): DerValue[] {
  const names = extensions.find(({ oid }) => oid === EXTENSION.alternativeName);
  return names === undefined ? [] : readDer(readDer(names.value)[0]!.content);
}

export function hostText({ tag, content }: DerValue): string {
  if (tag !== HOST.address) return content.toString();
  if (content.length === 4) return content.join(".");
  return new URL(`http://[${content.toString("hex").replace(/.{4}(?=.)/g, "$&:")}]`).hostname.slice(1, -1);
}

/** @returns nothing if there are no hosts */
export function hostsExtension(hosts: readonly DerValue[], critical = false): Extension[] {
  const names = Object.values(HOST).flatMap((kind) =>
    hosts.filter(({ tag }) => tag === kind).map(({ tag, content }) => der(tag, content)),
  );
  return names.length === 0 ? [] : [alternativeNames(names, critical)];
}
