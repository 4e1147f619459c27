/** Formats the extensions of certificates and CSRs as openssl does. */
import { TAG, type DerValue, oidText, readDer } from "../../../base/tls/der.ts";
import { attributeName, readName } from "../../../base/tls/distinguished-name.ts";
import { EXTENSION, type Extension } from "../../../base/tls/extensions.ts";
import {
  EXTENSIONS,
  EXTENSION_TITLES,
  NETSCAPE_COMMENT,
  NETSCAPE_TITLES,
  PURPOSE_TITLES,
  USAGE_TITLES,
} from "./extension-names.ts";
import { colons } from "./hex.ts";

/** The display names of the flags that are set. */
function flags(content: Buffer, titles: readonly string[]): string {
  const bits = [...content.subarray(1)].map((byte) => byte.toString(2).padStart(8, "0")).join("");
  return titles.filter((_, at) => bits[at] === "1").join(", ");
}

function addressText(bytes: Buffer): string {
  if (bytes.length === 4) return bytes.join(".");
  const groups = bytes.toString("hex").match(/..../g) ?? [];
  return groups.map((group) => parseInt(group, 16).toString(16).toUpperCase()).join(":");
}

function generalNameText({ tag, content }: DerValue): string {
  switch (tag) {
    case 0x81:
      return `email:${content.toString()}`;
    case 0x82:
      return `DNS:${content.toString()}`;
    case 0x86:
      return `URI:${content.toString()}`;
    case 0x87:
      return `IP Address:${addressText(content)}`;
    case 0x88:
      return `Registered ID:${oidText(content)}`;
    case 0xa4:
      return `DirName:${readName(content)
        .map(({ type, value }) => `/${attributeName(type)}=${value}`)
        .join("")}`;
    default:
      return "othername:<unsupported>";
  }
}

/** The key ID alone or, if there are more fields, one labeled line for each. */
function authorityIdLines(content: Buffer): string[] {
  const parts = new Map(readDer(content).map((part) => [part.tag, part.content]));
  const keyId = colons(parts.get(0x80) ?? Buffer.alloc(0), true);
  const issuer = parts.get(0xa1);
  if (issuer === undefined) return [keyId];
  const serial = parts.get(0x82) ?? Buffer.alloc(0);
  return [
    ...(parts.has(0x80) ? [`keyid:${keyId}`] : []),
    ...readDer(issuer).map(generalNameText),
    `serial:${colons(serial[0] === 0 ? serial.subarray(1) : serial, true)}`,
  ];
}

function constraintsText(content: Buffer): string {
  const parts = readDer(content);
  const length = parts.find(({ tag }) => tag === TAG.integer);
  const authority = parts.some((part) => part.tag === TAG.boolean && part.content[0] !== 0);
  return `CA:${authority ? "TRUE" : "FALSE"}${length === undefined ? "" : `, pathlen:${length.content[0]!}`}`;
}

function valueLines({ oid, value }: Extension): string[] {
  const { content } = readDer(value)[0]!;
  switch (oid) {
    case EXTENSION.subjectKeyId:
      return [colons(content, true)];
    case EXTENSION.keyUsage:
      return [flags(content, USAGE_TITLES)];
    case EXTENSION.alternativeName:
      return [readDer(content).map(generalNameText).join(", ")];
    case EXTENSION.basicConstraints:
      return [constraintsText(content)];
    case EXTENSION.authorityKeyId:
      return authorityIdLines(content);
    case EXTENSION.extendedKeyUsage:
      return [
        readDer(content)
          .map((purpose) => PURPOSE_TITLES.get(oidText(purpose.content)) ?? oidText(purpose.content))
          .join(", "),
      ];
    case EXTENSIONS.get("nsCertType"):
      return [flags(content, NETSCAPE_TITLES)];
    case NETSCAPE_COMMENT:
      return [content.toString()];
    default:
      return [value.toString("latin1").replace(/[^\x20-\x7e]/g, ".")];
  }
}

export function extensionLines(extension: Extension, indent: number): string[] {
  const pad = " ".repeat(indent);
  return [
    `${pad}${EXTENSION_TITLES.get(extension.oid) ?? extension.oid}: ${extension.critical ? "critical" : ""}`,
    ...valueLines(extension).map((line) => `${pad}    ${line}`),
  ];
}
