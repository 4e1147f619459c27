/** Opens the data directories in a directory or an archive, whichever of their files are damaged or missing. */
import { stat } from "node:fs/promises";
import {
  groupMembers,
  type InputOptions,
  type MemberFiles,
  membersInDirectory,
  readInput,
  Search,
  withTemporaryFiles,
} from "../etcd-files/index.ts";

export interface DataDirectories {
  /** empty if the input has none, as with a log or a snapshot */
  readonly members: MemberFiles[];
  /** why files may be missing or cut off, such as a damaged archive; each begins with the input's name */
  readonly problems: string[];
  /** It is an archive, and has no database or file of a data directory. */
  readonly isOtherArchive: boolean;
  /** Removes any temporary copy. */
  close(): void;
}

/**
 * @param path a data directory, its `member`, a --wal-dir, a parent of several, or an archive; "-" is standard input
 * @throws BackupError, whose message begins with the name; or the signal's reason
 */
export function openDataDirectories(path: string, options: InputOptions = {}): Promise<DataDirectories> {
  const name = options.name ?? path;
  return withTemporaryFiles(name, options, async (temporary) => {
    const stats = path === "-" ? undefined : await stat(path);
    const problems: string[] = [];
    let members: MemberFiles[];
    let isOtherArchive = false;
    if (stats?.isDirectory() === true) members = await membersInDirectory(path, name, options, problems);
    else {
      const search = new Search("members", temporary, options);
      await readInput(search, path, stats, "", options);
      members = groupMembers(search.contents.memberFiles, name, true, search.copies);
      isOtherArchive = members.length === 0 && search.contents.names.length > 0 && !search.contents.hasDatabase;
      if (search.contents.problem !== undefined) problems.push(search.contents.problem);
    }
    return {
      members,
      isOtherArchive,
      problems: problems.map((problem) => `${name}: ${problem}`),
      close: () => temporary.close(),
    };
  });
}
