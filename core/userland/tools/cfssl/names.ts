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

/** Of a name and a serial number there is one: the last. @param name short, as "O" */
export function valuesOf(parts: readonly NamePart[], name: string): string[] {
  const values = parts.filter(({ type }) => attributeName(type) === name).map(({ value }) => value);
  return name === "CN" || name === "serialNumber" ? values.slice(-1) : values;
}

/**
 * @param parts all values of a known kind stand in one set. @param more each in a set of its own, and in place of the
 *   parts of its kind
 */
export function subjectOf(parts: readonly NamePart[], more: readonly NamePart[] = []): Buffer {
  const sets = KNOWN.flatMap((name) => {
    const type = parts.find((part) => attributeName(part.type) === name)?.type;
    if (type === undefined || more.some((part) => part.type === type)) return [];
    return valuesOf(parts, name).map((value, at) => ({ type, value, joined: at > 0 }));
  });
  return derName([...sets, ...more.map(({ type, value }) => ({ type, value }))], "printable");
}

/** The kinds of hosts by their tags, in the order in which Go writes them. */
export const HOST = { name: 0x82, mail: 0x81, address: 0x87, uri: 0x86 } as const;

const MAPPED_IPV4 = Buffer.from("00000000000000000000ffff", "hex");

/** What is no address or mail address, and has a scheme, is a URI: so is `m1:2379`. @throws CfsslError */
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

/** Those of a certificate or a request. */
export function hostsIn(extensions: readonly Extension[]): DerValue[] {
  const names = extensions.find(({ oid }) => oid === EXTENSION.alternativeName);
  return names === undefined ? [] : readDer(readDer(names.value)[0]!.content);
}

export function hostText({ tag, content }: DerValue): string {
  if (tag !== HOST.address) return content.toString();
  if (content.length === 4) return content.join(".");
  return new URL(`http://[${content.toString("hex").replace(/.{4}(?=.)/g, "$&:")}]`).hostname.slice(1, -1);
}

/** @returns none where there are no hosts */
export function hostsExtension(hosts: readonly DerValue[], critical = false): Extension[] {
  const names = Object.values(HOST).flatMap((kind) =>
    hosts.filter(({ tag }) => tag === kind).map(({ tag, content }) => der(tag, content)),
  );
  return names.length === 0 ? [] : [alternativeNames(names, critical)];
}
