/** cfssl sign: a CA signs a CSR, subject to its policy. */
import { randomBytes } from "node:crypto";
import { partsOf } from "../../../base/tls/certificate-parts.ts";
import { TAG, der } from "../../../base/tls/der.ts";
import { type NamePart, readName } from "../../../base/tls/distinguished-name.ts";
import { EXTENSION, type Extension } from "../../../base/tls/extensions.ts";
import type { ReadRequest } from "../../../base/tls/signed.ts";
import { unmarshal } from "../../../programs/go/unmarshal.ts";
import { type Call, print, readFile, readInput, tooManyArguments } from "./call.ts";
import { certificateFrom, constraintsIn, policiesExtension } from "./certificate.ts";
import { type Signer, readCa, signingRequestOf } from "./credentials.ts";
import { numbered } from "./errors.ts";
import { HOST, hostsIn, hostsOf, isKnown, subjectOf } from "./names.ts";
import { type Policy, type Profile, DEFAULT_PROFILE, millisecondsOf, policyOf, profileOf } from "./policy.ts";
import { SUBJECT, partsNamed, pathLengthOf } from "./request.ts";
import { hostTime } from "../../../programs/host-time.ts";

const MINUTE_MS = 60_000;
export const BACKDATE_MS = 5 * MINUTE_MS;
const NO_OCSP_CHECK: Extension = { oid: "1.3.6.1.5.5.7.48.1.5", critical: false, value: der(TAG.null) };

const FORGED: Readonly<Record<string, string>> = {
  rsa: "crypto/rsa: verification error",
  ec: "x509: ECDSA verification failure",
  ed25519: "x509: Ed25519 verification failure",
};

/** Values that override those in the request. */
interface Wishes {
  readonly profile?: string;
  readonly hosts?: readonly string[];
  readonly subject?: readonly NamePart[];
  readonly crlUrl?: string;
}

/** The profile, with missing fields filled in from the default. */
function wholeProfile(policy: Policy, { profile: name = "", crlUrl = "" }: Wishes): Profile {
  const profile = profileOf(policy, name);
  const { expiry, crl_url, ocsp_url, issuer_urls } = policy.default;
  return {
    ...profile,
    expiry: millisecondsOf(profile.expiry) === 0 ? expiry : profile.expiry,
    crl_url: crlUrl || profile.crl_url || crl_url,
    ocsp_url: profile.ocsp_url || ocsp_url,
    issuer_urls: profile.issuer_urls.length === 0 ? issuer_urls : profile.issuer_urls,
  };
}

/** The reason to reject a request for a CA certificate. */
function whyNoAuthority(request: ReadRequest, profile: Profile, { certificate }: Signer): string | undefined {
  const { isAuthority, pathLength: asked = -1 } = constraintsIn(request.extensions);
  if (!isAuthority) return undefined;
  if (!profile.ca_constraint.is_ca) return "local signer policy disallows issuing CA certificate";
  const { pathLength: room = Infinity } = constraintsIn(
    certificate === undefined ? [] : partsOf(certificate).extensions,
  );
  if (room === 0) return "local signer certificate disallows issuing CA certificate";
  return asked >= room ? "local signer certificate disallows CA MaxPathLen extending" : undefined;
}

function subjectFor(request: ReadRequest, wished: readonly NamePart[] | undefined): Buffer {
  const asked = readName(request.subject);
  if (wished !== undefined)
    return subjectOf([...wished, ...asked.filter(({ type }) => !wished.some((part) => part.type === type))]);
  return subjectOf(
    asked,
    asked.filter((part) => !isKnown(part)),
  );
}

/** @param csr PEM. @returns PEM. @throws CfsslError */
export function issue(
  csr: string,
  signer: Signer,
  policy: Policy,
  { io, log }: Pick<Call, "io" | "log">,
  wishes: Wishes = {},
): string {
  const request = signingRequestOf(csr);
  if (!request.holds)
    throw numbered(
      9300,
      FORGED[request.publicKey.asymmetricKeyType ?? ""] ?? "x509: cannot verify signature: algorithm unimplemented",
    );
  const profile = wholeProfile(policy, wishes);
  const refusal = whyNoAuthority(request, profile, signer);
  if (refusal !== undefined) {
    log("ERROR", refusal);
    throw numbered(5300, "Policy violation request");
  }
  const { is_ca: isAuthority, max_path_len, max_path_len_zero } = profile.ca_constraint;
  const hosts = wishes.hosts === undefined ? hostsIn(request.extensions) : hostsOf(wishes.hosts);
  const notBefore =
    profile.not_before ??
    new Date(Math.round(hostTime(io) / MINUTE_MS) * MINUTE_MS - (millisecondsOf(profile.backdate) || BACKDATE_MS));
  const serial = randomBytes(20);
  serial[0]! &= 0x7f;
  const draft = {
    serial,
    subject: subjectFor(request, wishes.subject),
    // a CA certificate keeps only IP addresses
    hosts: hosts.filter(({ tag }) => !isAuthority || tag === HOST.address),
    publicKey: request.publicKey,
    notBefore,
    notAfter: profile.not_after ?? new Date(notBefore.getTime() + millisecondsOf(profile.expiry)),
    isAuthority,
    pathLength: isAuthority ? pathLengthOf(max_path_len, max_path_len_zero) : undefined,
    profile,
    more: [
      ...(profile.copy_extensions ? request.extensions.filter(({ oid }) => oid !== EXTENSION.basicConstraints) : []),
      ...policiesExtension(profile),
      ...(profile.ocsp_no_check ? [NO_OCSP_CHECK] : []),
    ],
  };
  const cert = certificateFrom(draft, signer);
  log("INFO", `signed certificate with serial number ${BigInt(`0x${serial.toString("hex")}`)}`);
  return cert;
}

/** Issues a certificate with the CA, policy and overrides from the flags. */
export function issueAsCalled({ io, flags, policy, log }: Call, csr: string, wishes: Wishes): string {
  return issue(
    csr,
    readCa(io, flags.value("ca"), flags.value("ca-key")),
    policy ?? policyOf(DEFAULT_PROFILE),
    { io, log },
    {
      profile: flags.value("profile"),
      ...(flags.value("hostname") !== "" && { hosts: flags.value("hostname").split(",") }),
      ...wishes,
    },
  );
}

/**
 * Not checked if there is a policy, which may name a remote signer.
 * @returns a log message about what is missing; the exit code stays 0
 */
export function missingCa({ flags, policy }: Call): string | undefined {
  if (policy !== undefined) return undefined;
  if (flags.value("ca") === "") return "CA certificate (provide one with -ca)";
  return flags.value("ca-key") === "" ? "CA key (provide one with -ca-key)" : undefined;
}

export async function sign(call: Call): Promise<void> {
  const { io, flags, log } = call;
  const [file, subjectFile, ...more] = flags.value("csr") === "" ? flags.args : [flags.value("csr"), ...flags.args];
  if (more.length > 0) throw tooManyArguments();
  const wishes =
    subjectFile === undefined ? {} : { subject: partsNamed(unmarshal(readFile(io, subjectFile), SUBJECT)) };
  const csr = await readInput(io, file);
  const missing = missingCa(call);
  if (missing !== undefined) log("ERROR", `need ${missing}`);
  else print(call, { cert: issueAsCalled(call, csr, wishes), csr });
}
