/** Makes a snapshot from the files of members that do not start. The inputs are never changed. */
import { dirname } from "node:path";
import { goError } from "../../base/platform/errno-text.ts";
import type { SalvageReport } from "../../contract/diagnosis/report.ts";
import {
  BackupError,
  type InputOptions,
  isSystemError,
  type MemberFiles,
  removeAbandonedCopies,
  TemporaryFiles,
} from "../etcd-files/index.ts";
import { historySources, type HistorySources, openInputs } from "./inputs.ts";
import { checkOutput, type NamedPath, outputError, publish } from "./output.ts";
import { markFor } from "./partial.ts";
import { recover } from "./recover.ts";
import { sealSnapshot } from "./replay/seal.ts";
import { reportOf } from "./report/index.ts";

export interface SalvageOptions extends InputOptions {
  /** Write the snapshot of this revision, and not the newest. A function is called once the inputs are open. */
  readonly revision?: number | ((sources: HistorySources) => Promise<number>) | undefined;
}

/** @throws BackupError, or the signal's reason. Then no file is left. */
export async function salvage(
  inputs: readonly NamedPath[],
  output: NamedPath,
  { revision, ...options }: SalvageOptions = {},
): Promise<SalvageReport> {
  const opened: { close(): void }[] = [];
  try {
    const directory = checkOutput(output, inputs);
    const given = await openInputs(inputs, opened, options);
    const { members } = given;
    checkOutput(output, members.flatMap(directoriesOf));
    removeAbandonedCopies(directory);
    const scratch = new TemporaryFiles(directory);
    opened.push(scratch);
    const untilRevision = typeof revision === "function" ? await revision(historySources(given)) : revision;
    return await recover(members, makeDirectory(scratch, output), { ...options, untilRevision }, async (recovery) => {
      const report = await reportOf(recovery, output.name ?? output.path, given, options);
      await sealSnapshot(recovery.path, options, markFor(recovery, report));
      options.signal?.throwIfAborted();
      await publish(recovery.path, output);
      return report;
    });
  } catch (cause) {
    options.signal?.throwIfAborted();
    if (!isSystemError(cause)) throw cause;
    if (["ENOSPC", "EDQUOT", "EFBIG"].includes(cause.code)) throw outputError(output, goError(cause));
    throw new BackupError("invalid", `cannot salvage: ${goError(cause)}`, { cause });
  } finally {
    for (const one of opened) one.close();
  }
}

/** A symbolic link can put them outside the path that was given. */
function directoriesOf({ name, database, segments }: MemberFiles): NamedPath[] {
  if (segments.size === 0) return [];
  return [database, ...segments.values()].flatMap((path) => (path === undefined ? [] : { name, path: dirname(path) }));
}

function makeDirectory(scratch: TemporaryFiles, output: NamedPath): string {
  try {
    return scratch.makeDirectory();
  } catch (error) {
    throw outputError(output, goError(error));
  }
}
