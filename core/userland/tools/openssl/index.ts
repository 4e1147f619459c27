/**
 * The subset of openssl needed to create and maintain control-plane certificates manually. Messages, exit codes and
 * files match OpenSSL 3.0, except for the lines that cite locations in its source code.
 */
import { ExitError } from "../../../programs/cobra/command.ts";
import type { Program, ProgramIo } from "../../../programs/program.ts";
import { dgst, rand } from "./digest.ts";
import { ENC_CIPHERS, enc } from "./enc.ts";
import { ecparam, genpkey, genrsa } from "./generate.ts";
import { ec, pkey, rsa } from "./key-tools.ts";
import { DIGESTS, OpensslError, OpensslHelp } from "./options.ts";
import { req } from "./req.ts";
import { sClient } from "./s-client.ts";
import { verify } from "./verify.ts";
import { x509 } from "./x509.ts";

function version(io: ProgramIo): Promise<number> {
  io.stdout.write("OpenSSL 3.0.19 (partial implementation by Quorum Lab)\n");
  return Promise.resolve(0);
}

const COMMANDS: Readonly<Record<string, (io: ProgramIo, argv: readonly string[]) => Promise<number>>> = {
  genrsa,
  genpkey,
  ecparam,
  pkey,
  rsa,
  ec,
  req,
  x509,
  verify,
  dgst,
  enc,
  s_client: sClient,
  rand,
  version,
};

export const openssl: Program = async (io) => {
  const [word = "help", ...rest] = io.argv;
  const name = /^--?help$/.test(word) ? "help" : word;
  const command = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
  if (command === undefined) {
    // "openssl sha256" is short for "openssl dgst -sha256"
    if (DIGESTS.split(" ").includes(name)) return openssl({ ...io, argv: ["dgst", `-${name}`, ...rest] });
    if (name === "base64" || ENC_CIPHERS.includes(name)) return openssl({ ...io, argv: ["enc", `-${name}`, ...rest] });
    const known = `The lab supports ${Object.keys(COMMANDS).join(", ")}.\n`;
    io.stderr.write(name === "help" ? known : `Invalid command '${name}'. ${known}`);
    return name === "help" ? 0 : 1;
  }
  try {
    return await command(io, rest);
  } catch (error) {
    if (error instanceof ExitError) return 130;
    if (error instanceof OpensslHelp) {
      io.stderr.write(error.message);
      return 0;
    }
    if (!(error instanceof OpensslError)) throw error;
    if (io.signal.aborted) return 130;
    io.stderr.write(`${error.message}\n`);
    return 1;
  }
};
