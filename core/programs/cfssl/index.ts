/**
 * cfssl, as much of it as the pages of etcd and Kubernetes use: an authority, and certificates that it signs. Texts and certificates are
 * those of cfssl 1.6.
 */
import type { Program, ProgramIo } from "../program.ts";
import { certinfo } from "./certinfo.ts";
import { printDefaults } from "./defaults.ts";
import { CfsslError } from "./flags.ts";
import { gencert } from "./gencert.ts";

export const VERSION = "Version: 1.6.5\nRuntime: a part of it, by Quorum Lab\n";

function version(io: ProgramIo): Promise<number> {
  io.stdout.write(VERSION);
  return Promise.resolve(0);
}

const COMMANDS: Readonly<Record<string, (io: ProgramIo, argv: readonly string[]) => Promise<number>>> = {
  certinfo,
  gencert,
  "print-defaults": printDefaults,
  version,
};

export const cfssl: Program = async (io) => {
  const [name, ...rest] = io.argv;
  const command = name !== undefined && Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
  if (command === undefined) {
    const why = name === undefined ? "No command is given." : `Command ${name} is not defined.`;
    const names = Object.keys(COMMANDS).map((one) => `\t${one}\n`);
    io.stderr.write(`${why}\nUsage:\nAvailable commands:\n${names.join("")}`);
    return 1;
  }
  try {
    return await command(io, rest);
  } catch (error) {
    if (!(error instanceof CfsslError)) throw error;
    io.stderr.write(`${error.message}\n`);
    return error.exitCode;
  }
};
