/** cfssl's JSON certificate request, and the key and CSR generated from it. */
import { type KeyObject, type X509Certificate, createPublicKey } from "node:crypto";
import { partsOf } from "../../../base/tls/certificate-parts.ts";
import { type NamePart, attributeType, readName } from "../../../base/tls/distinguished-name.ts";
import { EXTENSION, basicConstraints } from "../../../base/tls/extensions.ts";
import { pem } from "../../../base/tls/self-signed.ts";
import { signRequest } from "../../../base/tls/signed.ts";
import {
  type ValueOf,
  bool,
  int,
  mapOf,
  pointerTo,
  sliceOf,
  string,
  struct,
  unmarshal,
} from "../../../programs/go/unmarshal.ts";
import { type Call, type Log, readInput } from "./call.ts";
import { constraintsIn } from "./certificate.ts";
import { CfsslError, numbered } from "./errors.ts";
import { keyText, newKey, signerBySize } from "./keys.ts";
import { hostText, hostsExtension, hostsIn, hostsOf, subjectOf, valuesOf } from "./names.ts";

const FIELDS = ["C", "ST", "L", "O", "OU"] as const;

const NAME = struct("csr.Name", {
  C: string,
  ST: string,
  L: string,
  O: string,
  OU: string,
  E: string,
  OID: mapOf(string),
});
const WHO = { CN: string, names: sliceOf(NAME), serialnumber: string };

/** The subject file of `cfssl sign CSR SUBJECT`. */
export const SUBJECT = struct("signer.Subject", WHO);

const REQUEST = struct("csr.CertificateRequest", {
  ...WHO,
  hosts: sliceOf(string),
  key: struct("csr.KeyRequest", { algo: { ...string, zero: "ecdsa" }, size: { ...int, zero: 256 } }),
  ca: pointerTo(struct("csr.CAConfig", { pathlen: int, pathlenzero: bool, expiry: string, backdate: string })),
  crl_url: string,
  extensions: sliceOf(struct("pkix.Extension", { Id: sliceOf(int), Critical: bool, Value: string })),
});

export type Request = ValueOf<typeof REQUEST>;

/** @throws UnmarshalError */
export const requestOf = (text: string): Request => unmarshal(text, REQUEST);

/** Reads the request that is a command's only argument. */
export async function givenRequest({ io, flags }: Call): Promise<Request> {
  if (flags.args.length > 1) throw new CfsslError("only one argument is accepted, please check with usage");
  return requestOf(await readInput(io, flags.args[0]));
}

export function withHostname(request: Request, { flags }: Call): Request {
  return flags.value("hostname") === "" ? request : { ...request, hosts: flags.value("hostname").split(",") };
}

/** A request that would reproduce this certificate. */
export function requestFor(certificate: X509Certificate): Request {
  const { subject, extensions } = partsOf(certificate);
  const parts = readName(subject);
  const { isAuthority, pathLength } = constraintsIn(extensions);
  const expiry = `${Date.parse(certificate.validTo) - Date.parse(certificate.validFrom)}ms`;
  return {
    ...REQUEST.zero,
    CN: valuesOf(parts, "CN").join(""),
    serialnumber: valuesOf(parts, "serialNumber").join(""),
    names: FIELDS.flatMap((field) => valuesOf(parts, field).map((value) => ({ ...NAME.zero, [field]: value }))),
    hosts: hostsIn(extensions).map(hostText),
    ca: isAuthority ? { expiry, backdate: "", pathlen: pathLength ?? 0, pathlenzero: pathLength === 0 } : undefined,
  };
}

export function partsNamed({ CN, names, serialnumber }: ValueOf<typeof SUBJECT>): NamePart[] {
  return [
    ["CN", CN],
    ["serialNumber", serialnumber],
    ...names.flatMap((name) => FIELDS.map((field) => [field, name[field]])),
  ]
    .filter(([, value]) => value !== "")
    .map(([field, value]) => ({ type: attributeType(field!)!, value: value! }));
}

/** Attributes given by OID, and email addresses. */
function furtherParts({ names }: Request): NamePart[] {
  const parts = names.flatMap(({ OID, E }) => [
    ...OID,
    ...(E === "" ? [] : [[attributeType("emailAddress")!, E] as const]),
  ]);
  const odd = parts.flatMap(([type]) => type.split(".")).find((arc) => !/^\d+$/.test(arc));
  if (odd !== undefined) throw new CfsslError(`invalid OID part ${odd}`);
  return parts.map(([type, value]) => ({ type, value }));
}

export const pathLengthOf = (length: number, isZero: boolean): number | undefined =>
  length > 0 || (length === 0 && isZero) ? length : undefined;

export const lacksSubject = ({ CN, names }: Request): boolean =>
  CN === "" && (names.length === 0 || names.some((name) => FIELDS.every((field) => name[field].trim() === "")));

/** @returns PEM. @throws CfsslError */
export function signingRequestFor(request: Request, key: KeyObject, log: Log): string {
  const subject = subjectOf(partsNamed(request), furtherParts(request));
  const { ca } = request;
  const more = request.extensions.map(({ Id, Critical, Value }) => ({
    oid: Id.join("."),
    critical: Critical,
    value: Buffer.from(Value, "base64"),
  }));
  const extensions = [
    ...(more.some(({ oid }) => oid === EXTENSION.alternativeName) ? [] : hostsExtension(hostsOf(request.hosts))),
    ...(ca === undefined ? [] : [basicConstraints(true, true, pathLengthOf(ca.pathlen, ca.pathlenzero))]),
    ...more,
  ];
  const csr = pem(
    "CERTIFICATE REQUEST",
    signRequest({ subject, publicKey: createPublicKey(key), attributes: [], extensions }, signerBySize(key)),
  );
  log("INFO", "encoded CSR");
  return csr;
}

export interface NewKey {
  readonly privateKey: KeyObject;
  /** both PEM */
  readonly key: string;
  readonly csr: string;
}

/** @param problem the reason to reject the request @throws CfsslError */
export async function keyFor(request: Request, log: Log, problem?: CfsslError): Promise<NewKey> {
  log("INFO", "generate received request");
  if (problem !== undefined) {
    log("WARNING", `invalid request: ${problem.message}`);
    throw problem;
  }
  log("INFO", "received CSR");
  const { algo, size } = request.key;
  log("INFO", `generating key: ${algo}-${size}`);
  const privateKey = await newKey(algo, size);
  try {
    return { privateKey, key: keyText(privateKey), csr: signingRequestFor(request, privateKey, log) };
  } catch (error) {
    if (!(error instanceof CfsslError)) throw error;
    log("ERROR", `failed to generate a CSR: ${error.message}`);
    throw numbered(9300, error.message);
  }
}
