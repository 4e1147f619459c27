/** openssl x509 -req: signs a CSR with a CA or with the request's own key. */
import { type X509Certificate, createPublicKey } from "node:crypto";
import type { ReadRequest } from "../../../base/tls/signed.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import { readConfig } from "./config.ts";
import { checkExtensions, extensionsOf, withExtensions } from "./extension-config.ts";
import { openInput, writeOutput } from "./files.ts";
import { digestOf, issue, loadCa, randomSerial, serialOf } from "./issue.ts";
import { nameText } from "./name-text.ts";
import { OpensslError, type OpensslOptions } from "./options.ts";
import { loadPrivateKey } from "./private-keys.ts";
import { loadRequest } from "./requests.ts";
import { readFileSync } from "../../../base/platform/permissions/fs.ts";
import { hostTime } from "../../../programs/host-time.ts";

const DEFAULT_DAYS = 30;

async function checkedRequest(io: ProgramIo, file: string | undefined): Promise<ReadRequest> {
  const request = await loadRequest(io, file, "Unable to load certificate request input");
  if (!request.holds) throw new OpensslError("Certificate request self-signature did not match the contents");
  io.stderr.write(`Certificate request self-signature ok\nsubject=${nameText(request.subject)}\n`);
  return request;
}

/** The CA's last serial number plus one. openssl stores that number next to the CA certificate. */
function nextSerial(io: ProgramIo, options: OpensslOptions): Buffer {
  if (!options.has("CA")) return randomSerial();
  const file = options.value("CAserial") ?? `${options.value("CA")!.replace(/\.[^./]*$/, "")}.srl`;
  let serial: Buffer;
  try {
    const last = readFileSync(io.path(file), "latin1").trim();
    if (!/^[\da-f]+$/i.test(last)) throw new OpensslError(`unable to load number from ${file}`);
    serial = serialOf("x509", `0x${(BigInt(`0x${last}`) + 1n).toString(16)}`);
  } catch (error) {
    if (error instanceof OpensslError) throw error;
    serial = randomSerial();
    if (!options.has("CAcreateserial")) {
      if (options.has("CAserial")) throw new OpensslError(`${file}: No such file or directory`);
      return serial;
    }
  }
  writeOutput(io, file, `${serial.toString("hex").toUpperCase()}\n`);
  return serial;
}

export async function signRequested(io: ProgramIo, options: OpensslOptions): Promise<X509Certificate> {
  const copy = options.value("copy_extensions") ?? "none";
  if (!/^(none|copy|copyall)$/.test(copy)) throw new OpensslError(`Invalid extension copy option: ${copy}`);
  const days = options.number("days", DEFAULT_DAYS);
  const number = options.value("set_serial");
  const serial = number === undefined ? undefined : serialOf("x509", number);
  const file = options.value("extfile");
  const config = readConfig(file === undefined ? "" : (await openInput(io, file)).toString(), {
    command: "x509",
    file: file ?? "",
    env: io.env,
  });
  const place = options.value("extensions") ?? config.value("default", "extensions") ?? "default";
  const section = config.section(place);
  if (file !== undefined) checkExtensions(section, place, config, `Error checking extension section ${place}`);
  const keyFile = options.value("signkey") ?? options.value("key");
  const own =
    keyFile === undefined ? undefined : await loadPrivateKey(io, keyFile, "private key", options.value("passin"));
  const request = await checkedRequest(io, options.value("in"));
  const signer = options.has("CA") ? await loadCa(io, options) : own;
  if (signer === undefined)
    throw new OpensslError("We need a private key to sign with, use -key or -CAkey or -CA with private key");
  return issue(
    {
      subject: request.subject,
      publicKey: own === undefined ? request.publicKey : createPublicKey(own),
      serial: serial ?? nextSerial(io, options),
      notBefore: new Date(hostTime(io)),
      days,
      digest: digestOf(options),
      config,
      extensions: (source) =>
        withExtensions(
          copy === "none" ? [] : request.extensions,
          section === undefined
            ? []
            : extensionsOf(section, place, source, `Error adding extensions from section ${place}`),
        ),
    },
    signer,
  );
}
