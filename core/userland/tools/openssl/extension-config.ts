/**
 * Parses extensions in configuration files (x509v3_config(5ssl)): subjectAltName = @alt_names, keyUsage =
 * critical,digitalSignature.
 */
import { isIP } from "node:net";
import { TAG, der, derFlags, derInteger, derOid } from "../../../base/tls/der.ts";
import {
  EXTENSION,
  type Extension,
  KEY_USAGE,
  basicConstraints,
  extendedKeyUsage,
  subjectKeyId,
} from "../../../base/tls/extensions.ts";
import { generalName } from "../../../base/tls/self-signed.ts";
import type { Config, Section } from "./config.ts";
import { EXTENSIONS, NETSCAPE_TYPES, PURPOSES } from "./extension-names.ts";
import { OpensslError } from "./options.ts";

/** The details of the issuing certificate that an authority key identifier contains. */
export interface IssuerIds {
  readonly keyId: Buffer | undefined;
  /** that certificate's own issuer, as DER */
  readonly issuer: Buffer;
  readonly serial: Buffer;
}

export interface ExtensionSource {
  readonly config: Config;
  readonly subjectKeyId: Buffer;
  /** undefined for a CSR, which has no issuer yet */
  readonly issuer: IssuerIds | undefined;
}

const ANYBODY = {
  subjectKeyId: Buffer.alloc(20),
  issuer: { keyId: Buffer.alloc(20), issuer: der(TAG.sequence), serial: Buffer.from([1]) },
};

/** An invalid extension line, with openssl's message. */
class ExtensionError extends Error {}

type Part = readonly [name: string, value: string];

/** Parses "a:b, c" or "@section". Names in a section may have a numeric suffix after a dot to make them unique. */
function partsOf(text: string, config: Config): Part[] {
  if (text.startsWith("@")) {
    const section = config.section(text.slice(1));
    if (section === undefined) throw new ExtensionError(`invalid extension string:section=${text}`);
    return [...section].map(([name, value]) => [name.replace(/\..*$/, ""), value]);
  }
  return text.split(",").map((part) => {
    const colon = part.indexOf(":");
    return colon < 0 ? [part.trim(), ""] : [part.slice(0, colon).trim(), part.slice(colon + 1).trim()];
  });
}

function flagsOf(parts: readonly Part[], places: Readonly<Record<string, number>>): Buffer {
  return derFlags(
    parts.map(([name]) => {
      const place = places[name];
      if (place === undefined) throw new ExtensionError(`unknown bit string argument:name=${name}`);
      return place;
    }),
  );
}

function nameOf([kind, value]: Part): Buffer {
  if (value === "") throw new ExtensionError("missing value");
  switch (kind) {
    case "DNS":
      return der(0x82, Buffer.from(value));
    case "IP":
      if (isIP(value) === 0) throw new ExtensionError(`bad ip address:value=${value}`);
      return generalName(value);
    case "URI":
      return der(0x86, Buffer.from(value));
    case "email":
      return der(0x81, Buffer.from(value));
    case "RID":
      return der(0x88, derOid(value).subarray(2));
    default:
      throw new ExtensionError(`unsupported option:name=${kind}`);
  }
}

function constraints(parts: readonly Part[], critical: boolean): Extension {
  const given = new Map(parts);
  const wrong = parts.find(([name]) => name !== "CA" && name !== "pathlen");
  const authority = given.get("CA") ?? "FALSE";
  if (wrong !== undefined) throw new ExtensionError(`invalid name:${wrong[0]}`);
  if (!/^(true|false|y|n|yes|no)$/i.test(authority)) throw new ExtensionError(`invalid boolean string:CA:${authority}`);
  const length = given.get("pathlen");
  return basicConstraints(/^[ty]/i.test(authority), critical, length === undefined ? undefined : Number(length));
}

function authorityId(parts: readonly Part[], issuer: IssuerIds | undefined): Buffer {
  const given = new Map(parts);
  if (given.has("none")) return der(TAG.sequence);
  if (issuer === undefined) throw new ExtensionError("no issuer certificate");
  const keyId = given.has("keyid") ? issuer.keyId : undefined;
  if (keyId === undefined && (given.get("keyid") === "always" || !given.has("issuer")))
    throw new ExtensionError("unable to get issuer keyid");
  const named = given.get("issuer") === "always" || (given.has("issuer") && keyId === undefined);
  const serial = derInteger(issuer.serial);
  return der(
    TAG.sequence,
    ...(keyId === undefined ? [] : [der(0x80, keyId)]),
    ...(named ? [der(0xa1, der(0xa4, issuer.issuer)), der(0x82, serial.subarray(2))] : []),
  );
}

function extensionOf(name: string, text: string, source: ExtensionSource): Extension {
  const oid = EXTENSIONS.get(name);
  if (oid === undefined) throw new ExtensionError("unknown extension name");
  const critical = /^critical\s*,/.test(text);
  const value = text.replace(/^critical\s*,\s*/, "");
  if (name === "nsComment") return { oid, critical, value: der(TAG.ia5String, Buffer.from(value)) };
  const parts = partsOf(value, source.config);
  switch (oid) {
    case EXTENSION.basicConstraints:
      return constraints(parts, critical);
    case EXTENSION.keyUsage:
      return { oid, critical, value: flagsOf(parts, KEY_USAGE) };
    case EXTENSION.extendedKeyUsage:
      return extendedKeyUsage(
        parts.map(([purpose]) => {
          const known = PURPOSES.get(purpose) ?? (/^\d+(\.\d+)+$/.test(purpose) ? purpose : undefined);
          if (known === undefined) throw new ExtensionError(`invalid object identifier:${purpose}`);
          return known;
        }),
        critical,
      );
    case EXTENSION.alternativeName:
      return { oid, critical, value: der(TAG.sequence, ...parts.map(nameOf)) };
    case EXTENSION.subjectKeyId:
      return value === "none"
        ? { ...subjectKeyId(Buffer.alloc(0)), critical }
        : {
            ...subjectKeyId(value === "hash" ? source.subjectKeyId : Buffer.from(value.replaceAll(":", ""), "hex")),
            critical,
          };
    case EXTENSION.authorityKeyId:
      return { oid, critical, value: authorityId(parts, source.issuer) };
    default:
      return { oid, critical, value: flagsOf(parts, NETSCAPE_TYPES) };
  }
}

/**
 * @param place the section's name in openssl's messages
 * @param trouble the first line of the error for an invalid extension
 * @throws OpensslError
 */
export function extensionsOf(section: Section, place: string, source: ExtensionSource, trouble: string): Extension[] {
  return [...section].map(([name, value]) => {
    try {
      return extensionOf(name, value, source);
    } catch (error) {
      if (!(error instanceof ExtensionError)) throw error;
      const where = `error:X509 V3 routines:error in extension:section=${place}, name=${name}, value=${value}`;
      throw new OpensslError(`${trouble}\nerror:X509 V3 routines:${error.message}\n${where}`);
    }
  });
}

/** Validates a section's extensions before any other work. @throws OpensslError */
export function checkExtensions(section: Section | undefined, place: string, config: Config, trouble: string): void {
  if (section === undefined) throw new OpensslError(trouble);
  extensionsOf(section, place, { config, ...ANYBODY }, trouble);
}

/** Appends extensions. One that is already present is removed and added again at the end. */
export function withExtensions(all: readonly Extension[], more: readonly Extension[]): Extension[] {
  return more.reduce<Extension[]>((list, next) => [...list.filter(({ oid }) => oid !== next.oid), next], [...all]);
}

/**
 * Adds the subject and authority key identifiers, as openssl 3 does for a certificate with extensions. "none" in the
 * configuration omits one.
 * @param selfSigned a self-signed certificate needs no authority key identifier
 */
export function withKeyIds(
  extensions: readonly Extension[],
  source: ExtensionSource,
  selfSigned: boolean,
): Extension[] {
  if (extensions.length === 0) return [];
  const has = (oid: string): boolean => extensions.some((one) => one.oid === oid);
  const added = [
    ...(has(EXTENSION.subjectKeyId) ? [] : [subjectKeyId(source.subjectKeyId)]),
    ...(has(EXTENSION.authorityKeyId) || selfSigned
      ? []
      : [extensionOf("authorityKeyIdentifier", "keyid, issuer", source)]),
  ];
  const isIdentifier = (oid: string): boolean => oid === EXTENSION.subjectKeyId || oid === EXTENSION.authorityKeyId;
  return [...extensions, ...added].filter(({ oid, value }) => !isIdentifier(oid) || value.length > 2);
}
