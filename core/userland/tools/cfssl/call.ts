/** The context of a cfssl command: its arguments, input, logging and output. */
import { readFileSync } from "../../../base/platform/permissions/fs.ts";
import { readErrorText } from "../../../base/platform/errno-text.ts";
import { UnmarshalError } from "../../../programs/go/unmarshal.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import { CfsslError } from "./errors.ts";
import type { Flags } from "./flags.ts";
import type { Policy } from "./policy.ts";

/** Indexed by their -loglevel number. */
const LEVELS = ["DEBUG", "INFO", "WARNING", "ERROR"] as const;

export type Log = (level: (typeof LEVELS)[number], text: string) => void;

export interface Call {
  readonly io: ProgramIo;
  readonly flags: Flags;
  /** the policy from -config */
  readonly policy: Policy | undefined;
  readonly log: Log;
}

export function logTo(io: ProgramIo, least: number): Log {
  const two = (value: number): string => String(value).padStart(2, "0");
  return (level, text) => {
    if (LEVELS.indexOf(level) < least) return;
    const now = new Date();
    const day = [now.getFullYear(), two(now.getMonth() + 1), two(now.getDate())].join("/");
    io.stderr.write(
      `${day} ${[now.getHours(), now.getMinutes(), now.getSeconds()].map(two).join(":")} [${level}] ${text}\n`,
    );
  };
}

/** @throws CfsslError with Go's message */
export function readFile(io: ProgramIo, name: string): string {
  if (name === "") throw new CfsslError("open : no such file or directory");
  try {
    return readFileSync(io.path(name), "utf8");
  } catch (error) {
    throw new CfsslError(readErrorText(name, error));
  }
}

/** @param name "-" for stdin @throws CfsslError with Go's message */
export async function readInput(io: ProgramIo, name: string | undefined): Promise<string> {
  if (name === undefined) throw tooFewArguments();
  if (name !== "-") return readFile(io, name);
  const parts: Buffer[] = [];
  for await (const part of io.stdin) parts.push(part);
  return Buffer.concat(parts).toString();
}

export const tooFewArguments = (): CfsslError =>
  new CfsslError("not enough arguments are supplied --- please refer to the usage");
export const tooManyArguments = (): CfsslError =>
  new CfsslError("too many arguments are provided, please check with usage");

/** All fields are PEM. */
export interface PemOutput {
  readonly cert?: string;
  readonly csr?: string;
  readonly key?: string;
}

/** Prints the JSON that cfssljson reads. */
export function print({ io }: Call, { cert, csr, key }: PemOutput): void {
  io.stdout.write(`${JSON.stringify({ cert, csr, key })}\n`);
}

/** Runs a command and reports its error, if any. @returns the exit code */
export async function finish(io: ProgramIo, work: () => Promise<void>): Promise<number> {
  try {
    await work();
    return 0;
  } catch (error) {
    if (!(error instanceof CfsslError || error instanceof UnmarshalError)) throw error;
    io.stderr.write(`${error.message}\n`);
    return error instanceof CfsslError ? error.exitCode : 1;
  }
}
