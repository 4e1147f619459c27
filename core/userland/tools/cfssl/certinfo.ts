/** cfssl certinfo: prints a certificate, a server's certificate or a CSR as JSON. */
import type { X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import { partsOf, subjectKeyIdOf } from "../../../base/tls/certificate-parts.ts";
import { readDer } from "../../../base/tls/der.ts";
import { dialErrorText } from "../../../base/tls/dial-errors.ts";
import { type NamePart, readName } from "../../../base/tls/distinguished-name.ts";
import { EXTENSION, type Extension } from "../../../base/tls/extensions.ts";
import type { ReadRequest } from "../../../base/tls/signed.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import { type Call, readInput } from "./call.ts";
import { certificateOf, signingRequestOf } from "./credentials.ts";
import { CfsslError } from "./errors.ts";
import { HOST, hostText, hostsIn, valuesOf } from "./names.ts";
import { connectTls, destination } from "../../../base/platform/confinement/sockets.ts";

const DIAL_MS = 10_000;

/** Each attribute's name in certificate JSON and in CSR JSON, and its short name. */
const FIELDS = [
  ["common_name", "CommonName", "CN"],
  ["serial_number", "SerialNumber", "serialNumber"],
  ["country", "Country", "C"],
  ["organization", "Organization", "O"],
  ["organizational_unit", "OrganizationalUnit", "OU"],
  ["locality", "Locality", "L"],
  ["province", "Province", "ST"],
  ["street_address", "StreetAddress", "street"],
  ["postal_code", "PostalCode", "postalCode"],
] as const;

/** Go's name and number for each algorithm. */
const ALGORITHMS: Readonly<Record<string, readonly [string, number]>> = {
  "1.2.840.113549.1.1.5": ["SHA1WithRSA", 3],
  "1.2.840.113549.1.1.11": ["SHA256WithRSA", 4],
  "1.2.840.113549.1.1.12": ["SHA384WithRSA", 5],
  "1.2.840.113549.1.1.13": ["SHA512WithRSA", 6],
  "1.2.840.10045.4.1": ["ECDSAWithSHA1", 9],
  "1.2.840.10045.4.3.2": ["ECDSAWithSHA256", 10],
  "1.2.840.10045.4.3.3": ["ECDSAWithSHA384", 11],
  "1.2.840.10045.4.3.4": ["ECDSAWithSHA512", 12],
  "1.3.101.112": ["Ed25519", 16],
};
const KEY_KINDS = ["", "rsa", "dsa", "ec", "ed25519"];

function entity(parts: readonly NamePart[]): object {
  const fields = FIELDS.map(([field, , short]) => [field, valuesOf(parts, short).join(",")] as const);
  return {
    ...Object.fromEntries(fields.filter(([, value]) => value !== "")),
    ...(parts.length > 0 && { names: parts.map(({ value }) => value) }),
  };
}

const identifier = (id: Buffer | undefined): string => (id?.toString("hex").toUpperCase().match(/../g) ?? []).join(":");
const time = (text: string): string => `${new Date(text).toISOString().slice(0, 19)}Z`;
const hostsOfKind = (extensions: readonly Extension[], kind: number): string[] =>
  hostsIn(extensions)
    .filter(({ tag }) => tag === kind)
    .map(hostText);

function describe(certificate: X509Certificate): object {
  const { subject, issuer, serial, algorithm, extensions } = partsOf(certificate);
  const authority = extensions.find(({ oid }) => oid === EXTENSION.authorityKeyId);
  const authorityId =
    authority === undefined
      ? undefined
      : readDer(readDer(authority.value)[0]!.content).find(({ tag }) => tag === 0x80)?.content;
  const sans = [HOST.name, HOST.address].flatMap((kind) => hostsOfKind(extensions, kind));
  return {
    subject: entity(readName(subject)),
    issuer: entity(readName(issuer)),
    serial_number: BigInt(`0x${serial.toString("hex")}`).toString(),
    ...(sans.length > 0 && { sans }),
    not_before: time(certificate.validFrom),
    not_after: time(certificate.validTo),
    sigalg: ALGORITHMS[algorithm]?.[0] ?? "Unknown Signature",
    authority_key_id: identifier(authorityId),
    subject_key_id: identifier(subjectKeyIdOf(extensions)),
    pem: certificate.toString(),
  };
}

const orNull = <T>(list: readonly T[]): readonly T[] | null => (list.length === 0 ? null : list);
const arcs = (oid: string): number[] => oid.split(".").map(Number);

/** The real cfssl prints Go's CSR struct. This omits its duplicate fields and URIs. */
function describeRequest({ raw, subject, publicKey, signature, algorithm, extensions }: ReadRequest): object {
  const parts = readName(subject);
  const [single, several] = [FIELDS.slice(0, 2).reverse(), FIELDS.slice(2)];
  return {
    Raw: raw.toString("base64"),
    RawSubjectPublicKeyInfo: publicKey.export({ type: "spki", format: "der" }).toString("base64"),
    RawSubject: subject.toString("base64"),
    Version: 0,
    Signature: signature.toString("base64"),
    SignatureAlgorithm: ALGORITHMS[algorithm]?.[1] ?? 0,
    PublicKeyAlgorithm: Math.max(0, KEY_KINDS.indexOf(publicKey.asymmetricKeyType ?? "")),
    Subject: {
      ...Object.fromEntries(several.map(([, field, short]) => [field, orNull(valuesOf(parts, short))])),
      ...Object.fromEntries(single.map(([, field, short]) => [field, valuesOf(parts, short).join("")])),
      Names: orNull(parts.map(({ type, value }) => ({ Type: arcs(type), Value: value }))),
      ExtraNames: null,
    },
    Extensions: orNull(
      extensions.map(({ oid, critical, value }) => ({
        Id: arcs(oid),
        Critical: critical,
        Value: value.toString("base64"),
      })),
    ),
    ExtraExtensions: null,
    DNSNames: orNull(hostsOfKind(extensions, HOST.name)),
    EmailAddresses: orNull(hostsOfKind(extensions, HOST.mail)),
    IPAddresses: orNull(hostsOfKind(extensions, HOST.address)),
  };
}

/** Fetches a server's certificate without verifying it. @param domain the port defaults to 443 */
async function shownBy(io: ProgramIo, domain: string): Promise<X509Certificate> {
  const [, host = domain, port = "443"] = /^\[?(.*?)\]?:(\d+)$/.exec(domain) ?? [];
  try {
    const socket = connectTls({
      ...destination(io.addressBook, { host, port: Number(port) }),
      servername: isIP(host) === 0 ? host : "",
      rejectUnauthorized: false,
    });
    const interrupt = (): void => void socket.destroy(new Error("interrupted"));
    io.signal.addEventListener("abort", interrupt);
    socket.setTimeout(DIAL_MS, () => socket.destroy(Object.assign(new Error("timeout"), { code: "ETIMEDOUT" })));
    return await new Promise<X509Certificate>((resolve, reject) => {
      socket.once("secureConnect", () => resolve(socket.getPeerX509Certificate()!)).on("error", reject);
    }).finally(() => {
      io.signal.removeEventListener("abort", interrupt);
      socket.destroy();
    });
  } catch (error) {
    throw new CfsslError(dialErrorText(error as Error, `${host}:${port}`));
  }
}

async function target({ io, flags }: Call): Promise<object> {
  if (flags.value("cert") !== "") return describe(certificateOf(await readInput(io, flags.value("cert"))));
  if (flags.value("csr") !== "") return describeRequest(signingRequestOf(await readInput(io, flags.value("csr"))));
  if (flags.value("domain") !== "") return describe(await shownBy(io, flags.value("domain")));
  throw new CfsslError("Must specify certinfo target through -cert, -csr, -domain or -serial + -aki");
}

export async function certinfo(call: Call): Promise<void> {
  const json = JSON.stringify(await target(call), undefined, 2);
  // escape like Go's JSON encoder, whose output is safe inside HTML
  call.io.stdout.write(`${json.replace(/[<>&]/g, (char) => `\\u00${char.charCodeAt(0).toString(16)}`)}\n`);
}
