/** Error handling for both dump tools: print a line in Go's log format and exit with code 1. */
import { BboltError } from "../../etcd/bbolt/errors.ts";
import { SnapError } from "../../etcd/snap/snap-error.ts";
import { WalError } from "../../etcd/wal/wal-error.ts";
import { WireError } from "../../base/proto/wire.ts";
import { Exit, ExitError } from "../cobra/command.ts";
import { goFileError } from "../go/file-error.ts";
import type { ProgramIo } from "../program.ts";

export const fatal = (message: string): ExitError => new ExitError(Exit.Error, message);

export function log(io: ProgramIo, message: string): void {
  io.stderr.write(`${new Date().toISOString().slice(0, 19).replaceAll("-", "/").replace("T", " ")} ${message}\n`);
}

/** @param lead the prefix for file error messages @throws ExitError */
export async function withFatalErrors<T>(lead: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    const isDamage =
      error instanceof BboltError ||
      error instanceof WalError ||
      error instanceof SnapError ||
      error instanceof WireError;
    const output = isDamage ? error.message : goFileError(error);
    throw output === undefined ? error : fatal(`${lead}${output}`);
  }
}

/** @returns the exit code */
export async function runToExitCode(io: ProgramIo, work: () => Promise<void>): Promise<number> {
  try {
    await withFatalErrors("", work);
    return Exit.Success;
  } catch (error) {
    if (!(error instanceof ExitError)) throw error;
    if (error.message !== "") log(io, error.message);
    return error.exitCode;
  }
}
