/** openssl verify: verifies certificates. */
import { X509Certificate } from "node:crypto";
import type { ProgramIo } from "../../../programs/program.ts";
import { SYSTEM_CA_BUNDLE, systemCaBundle } from "../../../programs/system-ca-bundle.ts";
import { type Chain, type Trust, chainOf } from "./chain.ts";
import { loadText, openInput, pemBlocks } from "./files.ts";
import { certificateIn } from "./issue.ts";
import { subjectText } from "./name-text.ts";
import { OpensslError, readOpenssl } from "./options.ts";
import { hostTime } from "../../../programs/host-time.ts";

const PURPOSES = "nssslserver smimesign smimeencrypt crlsign ocsphelper timestampsign".split(" ");

async function certificatesIn(io: ProgramIo, files: readonly string[]): Promise<X509Certificate[]> {
  const found: X509Certificate[] = [];
  for (const file of files) {
    try {
      const blocks = pemBlocks((await openInput(io, file)).toString("latin1"), "CERTIFICATE|TRUSTED CERTIFICATE");
      if (blocks.length === 0 && file !== SYSTEM_CA_BUNDLE) throw new OpensslError("no certificate found");
      found.push(...blocks.map((block) => new X509Certificate(block)));
    } catch {
      // openssl reports a missing file and a corrupt one in the same way
      throw new OpensslError(`Error loading file ${file}`);
    }
  }
  return found;
}

function purposeOf(name: string | undefined): Trust["purpose"] {
  if (name === undefined || name === "any") return undefined;
  if (name === "sslclient" || name === "sslserver") return name;
  throw new OpensslError(
    PURPOSES.includes(name)
      ? `verify: the lab supports only the purposes sslclient, sslserver and any, not ${name}`
      : `verify: Invalid purpose ${name}`,
  );
}

const chainText = ({ certificates, untrusted }: Chain): string =>
  `Chain:\n${certificates.map((one, depth) => `depth=${depth}: ${subjectText(one)}${depth < untrusted ? " (untrusted)" : ""}\n`).join("")}`;

export async function verify(io: ProgramIo, argv: readonly string[]): Promise<number> {
  const options = readOpenssl(
    "verify",
    argv,
    "CAfile trusted untrusted purpose verify_hostname verify_ip",
    "verbose partial_chain show_chain",
  );
  const always = options.has("trusted") ? undefined : systemCaBundle(io);
  const trust: Trust = {
    purpose: purposeOf(options.value("purpose")),
    trusted: await certificatesIn(io, [
      ...options.values("CAfile"),
      ...options.values("trusted"),
      ...(always === undefined ? [] : [always]),
    ]),
    untrusted: await certificatesIn(io, options.values("untrusted")),
    partial: options.has("partial_chain"),
    host: options.value("verify_hostname"),
    address: options.value("verify_ip"),
  };
  let code = 0;
  for (const file of options.words.length === 0 ? [undefined] : options.words) {
    const name = file ?? "stdin";
    try {
      const failed = "Unable to load certificate file";
      const certificate = certificateIn(Buffer.from(await loadText(io, file, "certificate file", failed), "latin1"));
      if (certificate === undefined) throw new OpensslError(`Could not read certificate file from ${name}\n${failed}`);
      const chain = chainOf(certificate, trust, hostTime(io));
      for (const { code: number, depth, text } of chain.problems)
        io.stderr.write(
          `${subjectText(chain.certificates[depth]!)}\nerror ${number} at ${depth} depth lookup: ${text}\n`,
        );
      if (chain.problems.length > 0) throw new OpensslError(`error ${name}: verification failed`);
      io.stdout.write(`${name}: OK\n${options.has("show_chain") ? chainText(chain) : ""}`);
    } catch (error) {
      if (!(error instanceof OpensslError)) throw error;
      io.stderr.write(`${error.message}\n`);
      code = 2;
    }
  }
  return code;
}
