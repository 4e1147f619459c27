/** Opens the database file for a bbolt command and reports file errors. */
import { Database } from "../../etcd/bbolt/database.ts";
import { BboltError } from "../../etcd/bbolt/errors.ts";
import type { Transaction } from "../../etcd/bbolt/transaction.ts";
import { programDisk } from "../../base/platform/node/disk.ts";
import { statSync } from "../../base/platform/permissions/fs.ts";
import { type Command, Exit, ExitError } from "../cobra/command.ts";
import type { FlagSet } from "../cobra/flags.ts";
import { goFileError } from "../go/file-error.ts";
import { goQuote } from "../go/quote.ts";
import type { ProgramIo } from "../program.ts";
import { whenUnlocked } from "../when-unlocked.ts";

export const failure = (message: string): ExitError => new ExitError(Exit.Error, message);

/** A command of upstream bbolt that is not implemented here. */
export function unsupportedBboltCommand(name: string): Command {
  return {
    use: name,
    short: "",
    hidden: true,
    run: () => Promise.reject(failure(`the lab's bbolt does not support ${name}`)),
  };
}

/** Runs a command on the file named by its first argument; `path` is the resolved path. */
export function onFile(
  act: (path: string, flags: FlagSet, io: ProgramIo) => Promise<void>,
): NonNullable<Command["run"]> {
  return async (flags, io) => {
    const name = flags.args[0]!;
    try {
      const path = io.path(name);
      const found = statSync(path, { throwIfNoEntry: false });
      if (found === undefined) throw failure(`source database file ${goQuote(name)} doesn't exist`);
      if (found.isDirectory()) throw failure("invalid database");
      await act(path, flags, io);
      return Exit.Success;
    } catch (error) {
      const output = error instanceof BboltError ? error.message : goFileError(error);
      throw output === undefined ? error : failure(output.replaceAll(io.path(name), name));
    }
  };
}

/** Like onFile, but reads the last commit. Waits if a member holds the file lock. */
export function withReadTransaction(
  read: (transaction: Transaction, flags: FlagSet, io: ProgramIo, database: Database) => Promise<void> | void,
): NonNullable<Command["run"]> {
  return onFile(async (path, flags, io) => {
    const database = await whenUnlocked(io, () => Database.open(programDisk, path, { readOnly: true, shared: true }));
    const transaction = database.beginRead();
    try {
      await read(transaction, flags, io, database);
    } finally {
      transaction.rollback();
      await database.close();
    }
  });
}
