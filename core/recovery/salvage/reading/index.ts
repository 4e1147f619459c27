/** Opens a data directory for `backup get` and `extract`, with what only its WAL and its free pages have. */
import { statSync } from "node:fs";
import { stat } from "node:fs/promises";
import { goError } from "../../../base/platform/errno-text.ts";
import { plural } from "../../../base/text/numbers.ts";
import { keyBytes } from "../../../etcd/mvcc/key-range.ts";
import {
  BackupError,
  type BackupSource,
  closeSource,
  type InputOptions,
  isSystemError,
  keyText,
  type MemberFiles,
  openDatabase,
  openInput,
  TemporaryFiles,
} from "../../etcd-files/index.ts";
import { type DataDirectories, openDataDirectories } from "../../data-directory/index.ts";
import { recover, type Recovery } from "../recover.ts";
import { endProblem, unappliedWrites } from "../report/missing.ts";

export { withCompactedKeys } from "./compacted-keys.ts";

/**
 * Takes over `source`, and returns it with a warning if its WAL cannot be replayed.
 * @param isSuspect Its pages are valid, but its records do not fit together. @throws the signal's reason
 */
export async function withWal(source: BackupSource, options: InputOptions, isSuspect = false): Promise<BackupSource> {
  const { input, database } = source;
  const wal = await input.walAfter(database.metadata.appliedIndex);
  const isWhole = database.damage.length === 0 && !isSuspect;
  if (wal === undefined || (wal.writes === 0 && wal.problem === "" && isWhole)) return source;
  try {
    const copy = await replayedCopy(input.member!, options);
    if (copy.database.revision < database.revision && !isSuspect) {
      closeSource(copy);
      return source;
    }
    const close = (): void => {
      copy.input.close();
      closeSource(source);
    };
    return { ...copy, input: { ...copy.input, problems: input.problems, close } };
  } catch (error) {
    options.signal?.throwIfAborted();
    if (!(error instanceof BackupError)) throw error;
    return { ...source, warnings: [`The end of the WAL of ${input.file.name} was not replayed: ${error.message}`] };
  }
}

/** For a data directory whose database does not open. @returns undefined if that is not what `path` is, or nothing is left */
export async function openFromWal(path: string, options: InputOptions): Promise<BackupSource | undefined> {
  let found: DataDirectories | undefined;
  try {
    // A pipe cannot be read a second time.
    const stats = path === "-" ? undefined : await stat(path);
    if (stats?.isFile() === true || stats?.isDirectory() === true) found = await openDataDirectories(path, options);
    if (found?.members.length !== 1 || found.members[0]!.segments.size === 0) return undefined;
    const copy = await replayedCopy(found.members[0]!, options);
    const directories = found;
    found = undefined;
    const close = (): void => {
      copy.input.close();
      directories.close();
    };
    return { ...copy, input: { ...copy.input, problems: directories.problems, close } };
  } catch (error) {
    options.signal?.throwIfAborted();
    if (error instanceof BackupError || isSystemError(error)) return undefined;
    throw error;
  } finally {
    found?.close();
  }
}

/** @throws BackupError */
async function replayedCopy(member: MemberFiles, options: InputOptions): Promise<BackupSource> {
  const scratch = new TemporaryFiles(options.temporaryDirectory);
  try {
    const needed = [member.database ?? [], ...member.segments.values()].flat();
    scratch.checkSpace(needed.reduce((sum, path) => sum + statSync(path).size, 0));
    return await recover([member], scratch.makeDirectory(), { ...options, forReading: true }, async (recovery) => {
      const warnings = await warningsOf(recovery, member.name, options);
      const input = await openInput(recovery.path, { ...options, name: member.name });
      const file = { ...input.file, kind: "data-directory" } as const;
      const database = await openDatabase(recovery.path, options);
      const salvage = { complete: isComplete(recovery), certainUntil: recovery.guessedAfter ?? Infinity };
      return { input: { ...input, file, member, close: () => scratch.close() }, database, warnings, salvage };
    });
  } catch (cause) {
    scratch.close();
    throw isSystemError(cause) ? new BackupError("invalid", goError(cause), { cause }) : cause;
  }
}

/** A database that its own WAL does not continue may have a stale page that passes all other checks. */
const isComplete = ({ complete, mismatch, plan }: Recovery): boolean =>
  complete && (mismatch === "" || plan.replay !== "none");

async function warningsOf(recovery: Recovery, name: string, options: InputOptions): Promise<string[]> {
  const { uncommittedWrites, members } = recovery;
  const warnings = await unappliedWrites(recovery, (key) => keyText(keyBytes(key)), options);
  const problem = endProblem(members[0]!, recovery.index);
  if (problem !== "") warnings.unshift(problem);
  if (!isComplete(recovery))
    warnings.push(
      `${name} is damaged. Objects may be missing, outdated or back from deletion; quorum-lab salvage says which.`,
    );
  return [...warnings, ...uncommittedWarnings(uncommittedWrites)];
}

export function uncommittedWarnings(writes: number): string[] {
  if (writes === 0) return [];
  return [`This includes ${plural(writes, "write")} at the end of the WAL that may not have been committed.`];
}
