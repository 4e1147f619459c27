/** openssl's names for extensions and their values, in configuration files and in text output. */
import { EXTENSION, PURPOSE } from "../../../base/tls/extensions.ts";

const NETSCAPE_TYPE = "2.16.840.1.113730.1.1";
export const NETSCAPE_COMMENT = "2.16.840.1.113730.1.13";

/** Short name, display name and OID. */
const EXTENSION_NAMES = [
  ["subjectKeyIdentifier", "X509v3 Subject Key Identifier", EXTENSION.subjectKeyId],
  ["keyUsage", "X509v3 Key Usage", EXTENSION.keyUsage],
  ["subjectAltName", "X509v3 Subject Alternative Name", EXTENSION.alternativeName],
  ["basicConstraints", "X509v3 Basic Constraints", EXTENSION.basicConstraints],
  ["authorityKeyIdentifier", "X509v3 Authority Key Identifier", EXTENSION.authorityKeyId],
  ["extendedKeyUsage", "X509v3 Extended Key Usage", EXTENSION.extendedKeyUsage],
  ["nsCertType", "Netscape Cert Type", NETSCAPE_TYPE],
  ["nsComment", "Netscape Comment", NETSCAPE_COMMENT],
] as const;

const PURPOSE_NAMES = [
  ["serverAuth", "TLS Web Server Authentication", PURPOSE.serverAuth],
  ["clientAuth", "TLS Web Client Authentication", PURPOSE.clientAuth],
  ["codeSigning", "Code Signing", "1.3.6.1.5.5.7.3.3"],
  ["emailProtection", "E-mail Protection", "1.3.6.1.5.5.7.3.4"],
  ["timeStamping", "Time Stamping", "1.3.6.1.5.5.7.3.8"],
  ["OCSPSigning", "OCSP Signing", "1.3.6.1.5.5.7.3.9"],
  ["anyExtendedKeyUsage", "Any Extended Key Usage", "2.5.29.37.0"],
] as const;

const numbers = (names: readonly (readonly [string, string, string])[]): ReadonlyMap<string, string> =>
  new Map(names.map(([short, , oid]) => [short, oid]));
const titles = (names: readonly (readonly [string, string, string])[]): ReadonlyMap<string, string> =>
  new Map(names.map(([, title, oid]) => [oid, title]));

/** OIDs by short name, and display names by OID. */
export const EXTENSIONS = numbers(EXTENSION_NAMES);
export const EXTENSION_TITLES = titles(EXTENSION_NAMES);
export const PURPOSES = numbers(PURPOSE_NAMES);
export const PURPOSE_TITLES = titles(PURPOSE_NAMES);

/** In bit order. */
export const USAGE_TITLES = [
  "Digital Signature",
  "Non Repudiation",
  "Key Encipherment",
  "Data Encipherment",
  "Key Agreement",
  "Certificate Sign",
  "CRL Sign",
  "Encipher Only",
  "Decipher Only",
];

export const NETSCAPE_TYPES: Readonly<Record<string, number>> = {
  client: 0,
  server: 1,
  email: 2,
  objsign: 3,
  sslCA: 5,
  emailCA: 6,
  objCA: 7,
};
export const NETSCAPE_TITLES = [
  "SSL Client",
  "SSL Server",
  "S/MIME",
  "Object Signing",
  "Unused",
  "SSL CA",
  "S/MIME CA",
  "Object Signing CA",
];
