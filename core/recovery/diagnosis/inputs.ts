/** Collects the logs and data directories of all inputs. */
import { stat } from "node:fs/promises";
import { Readable } from "node:stream";
import { BackupError, type InputOptions, type MemberFiles, readPipe, withTemporaryFiles } from "../etcd-files/index.ts";
import { openDataDirectories } from "../data-directory/index.ts";
import { plural } from "../../base/text/numbers.ts";
import type { Transcript } from "./chain/observe/transcript.ts";
import { LogSearch } from "./find-logs.ts";
import { isRecognized, isRelevant, type MemberLog } from "./logs/member-log.ts";

const SKIPPED_MAX = 5;
const UNKNOWN_MAX = 10;

/** A file, a directory, a pipe or "-"; or a pasted log. Reports show `name`, which is the path by default. */
export type DiagnosisInput =
  | { readonly path: string; readonly name?: string | undefined }
  | { readonly text: string; readonly name: string };

/** The logs and members of one directory or archive, which were probably copied at the same time. */
interface Bundle {
  readonly logs: readonly MemberLog[];
  readonly members: readonly MemberFiles[];
  /** the members in an archive that is cut off or corrupt */
  readonly incomplete: readonly MemberFiles[];
}

function withoutKnownMessages(logs: readonly MemberLog[], name: string): string[] {
  const known = new Set(logs.filter(isRecognized).map(({ file }) => file));
  const files = [...new Set(logs.map(({ file }) => file))].filter((file) => !known.has(file));
  if (files.length === 0) return [];
  const shown = files
    .slice(0, UNKNOWN_MAX)
    .map((file) => (file.startsWith(`${name}/`) ? file.slice(name.length + 1) : file));
  const more = files.length > UNKNOWN_MAX ? `, and ${files.length - UNKNOWN_MAX} more` : "";
  return [
    `${name} has ${plural(files.length, "file")} in which no line is a known message: ${shown.join(", ")}${more}.`,
  ];
}

export class Inputs {
  readonly logs: MemberLog[] = [];
  readonly members: MemberFiles[] = [];
  /** the collected observations of hosts */
  readonly transcripts: Transcript[] = [];
  readonly notes: string[] = [];
  readonly bundles: Bundle[] = [];
  private readonly opened: { close(): void }[] = [];

  constructor(private readonly options: InputOptions) {}

  /** @throws BackupError, or the signal's reason */
  async add(input: DiagnosisInput): Promise<void> {
    const name = "text" in input ? input.name : (input.name ?? input.path);
    const before = this.logs.length + this.members.length;
    const { search, directories } = await withTemporaryFiles(name, this.options, async (temporary) => {
      this.opened.push(temporary);
      const search = new LogSearch(temporary, this.reading());
      return { search, directories: await this.read(input, name, search) };
    });
    const [members, incomplete]: [MemberFiles[], MemberFiles[]] = [[], []];
    for (const { path, name } of [...directories, ...search.archives]) {
      const found = await openDataDirectories(path, { ...this.options, name });
      this.opened.push(found);
      members.push(...found.members);
      if (found.problems.length > 0) incomplete.push(...found.members.filter(({ layout }) => layout?.archived));
      this.notes.push(...found.problems);
    }
    this.members.push(...members);
    this.transcripts.push(...search.transcripts);
    this.bundles.push({ logs: search.logs, members, incomplete });
    // Among many files, most are not etcd's.
    this.logs.push(...search.logs.filter((log) => !search.isCollection || isRelevant(log)));
    if (search.isCollection && this.logs.length + this.members.length + search.transcripts.length === before)
      this.notes.push(
        `${name} has no log of etcd, and no file of a data directory. If it should be a data directory, check that its volume is mounted, and diagnose the member's log.`,
      );
    if (search.isCollection) this.notes.push(...withoutKnownMessages(search.logs, name));
    const more = search.skipped.length - SKIPPED_MAX;
    this.notes.push(...search.notes, ...search.skipped.slice(0, SKIPPED_MAX));
    if (more > 0) this.notes.push(`${name} has ${plural(more, "more file")} that could not be read as a log.`);
  }

  /** Removes the temporary copies. */
  close(): void {
    for (const one of this.opened) one.close();
  }

  private reading(): InputOptions {
    return { ...this.options, onProgress: (progress) => this.options.onProgress?.({ ...progress, phase: "reading" }) };
  }

  /** @returns the input, if it is a directory */
  private async read(
    input: DiagnosisInput,
    name: string,
    search: LogSearch,
  ): Promise<{ path: string; name: string }[]> {
    if ("text" in input) await search.stream(Readable.from([Buffer.from(input.text)]), name);
    else if (input.path === "-" || input.path === "/dev/stdin")
      await search.stream(readPipe(undefined, this.reading()), name);
    else {
      const { path } = input;
      const stats = await stat(path);
      if (stats.isFile()) await search.file({ path, bytes: stats.size }, name);
      else if (stats.isFIFO()) await search.stream(readPipe(path, this.reading()), name);
      else if (stats.isDirectory()) return search.directory(path, name).then(() => [{ path, name }]);
      else throw new BackupError("invalid", "it is not a file, a directory or a pipe.");
    }
    return [];
  }
}
