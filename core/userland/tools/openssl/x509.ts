/** openssl x509: prints certificates, and creates them from CSRs. */
import type { X509Certificate } from "node:crypto";
import { partsOf } from "../../../base/tls/certificate-parts.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import { certificateText, extensionsText } from "./certificate-text.ts";
import { loadText, writeOutput } from "./files.ts";
import { certificateIn } from "./issue.ts";
import { modulusLine } from "./key-text.ts";
import { issuerText, nameHash, subjectText } from "./name-text.ts";
import { DIGESTS, OpensslError, type OpensslOptions, readOpenssl } from "./options.ts";
import { signRequested } from "./x509-sign.ts";
import { hostTime } from "../../../programs/host-time.ts";

const PRINTING = "in out checkend checkhost checkip ext inform outform nameopt certopt";
const SIGNING = "CA CAkey CAserial set_serial days extfile extensions copy_extensions signkey key passin";
const PLAIN = `noout text enddate startdate dates subject issuer serial fingerprint pubkey modulus hash subject_hash issuer_hash req CAcreateserial ${DIGESTS}`;

async function load(io: ProgramIo, options: OpensslOptions): Promise<X509Certificate> {
  const failed = "Unable to load certificate";
  const file = options.value("in");
  const certificate = certificateIn(Buffer.from(await loadText(io, file, "certificate", failed), "latin1"));
  if (certificate === undefined)
    throw new OpensslError(`Could not read certificate from ${file ?? "<stdin>"}\n${failed}`);
  return certificate;
}

function fingerprint(certificate: X509Certificate, options: OpensslOptions): string {
  if (options.has("sha256")) return `sha256 Fingerprint=${certificate.fingerprint256}\n`;
  if (options.has("sha512")) return `sha512 Fingerprint=${certificate.fingerprint512}\n`;
  return `${options.has("sha1") ? "sha1" : "SHA1"} Fingerprint=${certificate.fingerprint}\n`;
}

/** Like openssl, prints the fields in the order of the options. */
export async function x509(io: ProgramIo, argv: readonly string[]): Promise<number> {
  const options = readOpenssl("x509", argv, `${PRINTING} ${SIGNING}`, PLAIN);
  const signs = ["CA", "signkey", "key", "extfile"].find((name) => options.has(name));
  if (signs !== undefined && !options.has("req"))
    throw new OpensslError(`x509: -${signs} needs -req here: only requests are signed`);
  const certificate = options.has("req") ? await signRequested(io, options) : await load(io, options);
  const parts: Readonly<Record<string, () => string>> = {
    text: () => certificateText(certificate, options.value("certopt")),
    startdate: () => `notBefore=${certificate.validFrom}\n`,
    enddate: () => `notAfter=${certificate.validTo}\n`,
    dates: () => `notBefore=${certificate.validFrom}\nnotAfter=${certificate.validTo}\n`,
    subject: () => `subject=${subjectText(certificate, options.value("nameopt"))}\n`,
    issuer: () => `issuer=${issuerText(certificate, options.value("nameopt"))}\n`,
    serial: () => `serial=${certificate.serialNumber}\n`,
    fingerprint: () => fingerprint(certificate, options),
    pubkey: () => certificate.publicKey.export({ type: "spki", format: "pem" }).toString(),
    modulus: () => modulusLine(certificate.publicKey, "No modulus for this public key type"),
    hash: () => `${nameHash(partsOf(certificate).subject)}\n`,
    subject_hash: () => `${nameHash(partsOf(certificate).subject)}\n`,
    issuer_hash: () => `${nameHash(partsOf(certificate).issuer)}\n`,
    ext: () => extensionsText(certificate, options.value("ext")!),
    checkhost: () =>
      `Hostname ${options.value("checkhost")!} does ${certificate.checkHost(options.value("checkhost")!) === undefined ? "NOT " : ""}match certificate\n`,
    checkip: () =>
      `IP ${options.value("checkip")!} does ${certificate.checkIP(options.value("checkip")!) === undefined ? "NOT " : ""}match certificate\n`,
  };
  const text = argv.map((word) => (word.startsWith("-") ? (parts[word.replace(/^--?/, "")]?.() ?? "") : "")).join("");
  const expires = Date.parse(certificate.validTo) <= hostTime(io) + options.number("checkend", 0) * 1000;
  const verdict = options.has("checkend") ? `Certificate will ${expires ? "" : "not "}expire\n` : "";
  const whole = options.has("noout")
    ? ""
    : /^der$/i.test(options.value("outform") ?? "")
      ? certificate.raw
      : certificate.toString();
  writeOutput(io, options.value("out"), Buffer.concat([Buffer.from(text + verdict), Buffer.from(whole)]));
  return options.has("checkend") && expires ? 1 : 0;
}
