/** Looks through one input for logs, by their content, and notices whether it also has data directories. */
import { readdir, realpath, stat } from "node:fs/promises";
import { join, posix } from "node:path";
import {
  type ArchiveEntry,
  BackupError,
  checkFileCount,
  type Chunks,
  decompressZstd,
  explain,
  FILES_MAX,
  type Format,
  formatOf,
  HEAD_BYTES,
  inflate,
  isMemberFile,
  type Obstacle,
  PeekableChunks,
  readRange,
  type RegularFile,
  type SearchOptions,
  tarEntries,
  type TemporaryFiles,
  zipEntries,
} from "../etcd-files/index.ts";
import { goError } from "../../base/platform/errno-text.ts";
import { formatCount } from "../../base/text/numbers.ts";
import type { BackupContainer } from "../../contract/backups/report.ts";
import { isObservationScript } from "./chain/observe/script.ts";
import { isTranscript, Transcript } from "./chain/observe/transcript.ts";
import { isRelevant, type MemberLog } from "./logs/member-log.ts";
import { readLog } from "./logs/read-log.ts";
import { LineBudget, ShortLinesError } from "./logs/reading/line-budget.ts";
import { encodingOf } from "./logs/reading/lines.ts";

const LIMIT_BYTES = 32 * 1024 ** 3;
/** With the default limit, an input may have about four million short lines. */
const BYTES_PER_SHORT_LINE = 8192;
const CONTAINERS_MAX = 5;
const DEPTH_MAX = 12;
const LOGS_MAX = 500;
const TRANSCRIPT_BYTES_MAX = 64 * 1024 ** 2;
const TRANSCRIPTS_MAX = 100;
const NAME_LENGTH_MAX = 1024;
const JOURNAL_SIGNATURE = "LPKSHHRH";

const PART_OF_DIRECTORY = "is only one file of a data directory. Name the whole directory.";
const NEITHER = "is neither a log nor a data directory, nor an archive of them.";
/** Where the explanation of `quorum-lab backup` does not fit. */
const EXPLANATIONS: Partial<Record<Obstacle, string>> = {
  empty: "is empty. etcd logs to standard error, so redirect that too (2>&1).",
  wal: PART_OF_DIRECTORY,
  "raft-snapshot": PART_OF_DIRECTORY,
  markup: "is an HTML or XML document. Save the log as plain text.",
  unknown: NEITHER,
};

const isContainer = (format: Format): format is BackupContainer =>
  ["gzip", "zlib", "zstd", "tar", "zip"].includes(format);

const nameIn = (archive: string, entry: string): string =>
  `${archive}/${entry.slice(0, NAME_LENGTH_MAX).replace(/^(\.?\/)+/, "")}`;

export class LogSearch {
  readonly logs: MemberLog[] = [];
  readonly transcripts: Transcript[] = [];
  readonly notes: string[] = [];
  /** why files were not read, a sentence each */
  readonly skipped: string[] = [];
  /** It is a directory or an archive. */
  isCollection = false;
  /** the archives that have files of a data directory */
  readonly archives: { readonly path: string; readonly name: string }[] = [];
  private memberFiles = 0;
  private bytes = 0;
  private files = 0;
  private recognized = 0;
  private readonly visited = new Set<string>();
  private readonly budget: LineBudget;

  constructor(
    private readonly temporary: TemporaryFiles,
    private readonly options: SearchOptions,
  ) {
    this.budget = new LineBudget((options.limitBytes ?? LIMIT_BYTES) / BYTES_PER_SHORT_LINE);
  }

  async file(file: RegularFile, name: string): Promise<void> {
    const before = this.memberFiles;
    await this.visit(readRange(file, this.options), name, 0, file);
    if (this.memberFiles > before) this.archives.push({ path: file.path, name });
  }

  /** A pipe can be read only once, so a container in it is copied. */
  async stream(source: Chunks, name: string): Promise<void> {
    const chunks = new PeekableChunks(this.counted(source));
    try {
      if (isContainer(formatOf(await chunks.peek(HEAD_BYTES))))
        await this.file(await this.temporary.write(chunks, 0), name);
      else await this.visit(chunks, name, 0);
    } finally {
      await chunks.close();
    }
  }

  async directory(path: string, name: string, depth = 0): Promise<void> {
    this.isCollection = true;
    for (const child of await readdir(path, { withFileTypes: true })) {
      if (!this.mayReadNext()) return;
      const [childPath, childName] = [join(path, child.name), posix.join(name, child.name)];
      try {
        if (!child.isDirectory()) await this.directoryEntry(childPath, childName);
        else if (depth < DEPTH_MAX) await this.directory(childPath, childName, depth + 1);
        else this.skipped.push(`${childName} is more than ${DEPTH_MAX} directories deep.`);
      } catch (error) {
        if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
        this.skipped.push(`${childName}: ${goError(error)}.`);
      }
    }
  }

  /** Follows a link to a file, as in /var/log/containers, but reads each file once. */
  private async directoryEntry(path: string, name: string): Promise<void> {
    if (this.belongsToMember(name)) return;
    const [real, stats] = [await realpath(path), await stat(path)];
    if (this.visited.has(real)) return;
    this.visited.add(real);
    if (stats.isDirectory()) this.skipped.push(`${name} is a link to a directory. To read it, name it.`);
    else if (!stats.isFile()) this.skipped.push(`${name} is not a regular file.`);
    else if (stats.size === 0) this.skipped.push(`${name} is empty.`);
    else await this.file({ path, bytes: stats.size }, name);
  }

  /** Also true for etcd's temporary files, whose stored values must not be read as lines of a log. */
  private belongsToMember(name: string): boolean {
    if (isMemberFile(name)) this.memberFiles++;
    return isMemberFile(name) || /(^|\/)(member[^/]*\/(snap|wal)\/[^/]+|[01]\.tmp)$/.test(name);
  }

  private async visit(source: Chunks, name: string, depth: number, file?: RegularFile): Promise<void> {
    const chunks = new PeekableChunks(source);
    try {
      const head = await chunks.peek(HEAD_BYTES);
      const format = formatOf(head);
      const encoding = format === "unknown" ? encodingOf(head) : undefined;
      const start = encoding === undefined ? "" : new TextDecoder(encoding).decode(head);
      if (head.toString("latin1", 0, JOURNAL_SIGNATURE.length) === JOURNAL_SIGNATURE)
        this.skipped.push(`${name} is a binary journal of systemd. Print it as text with journalctl.`);
      else if (format === "database")
        this.skipped.push(
          `${name} is an etcd snapshot or database. Check it with \`quorum-lab backup check\`, or name the whole data directory.`,
        );
      else if (isObservationScript(start))
        this.skipped.push(`${name} is the script that observes a host. Run it there as root, and diagnose its output.`);
      else if (encoding !== undefined && isTranscript(start)) await this.transcript(chunks, encoding);
      else if (encoding !== undefined)
        await this.log(file === undefined ? chunks : this.counted(chunks), name, encoding);
      else if (!isContainer(format)) this.skip(format, name);
      else if (depth === CONTAINERS_MAX) this.skip("nested", name);
      else await this.unpack(format, chunks, name, depth + 1, file);
    } catch (error) {
      if (!(error instanceof ShortLinesError)) throw error;
      this.skipped.push(`${name} has too many empty or very short lines for a log. Remove them, or name only the log.`);
    } finally {
      await chunks.close();
    }
  }

  private async transcript(chunks: Chunks, encoding: string): Promise<void> {
    const decoder = new TextDecoder(encoding);
    let text = "";
    for await (const chunk of chunks)
      if ((text += decoder.decode(chunk, { stream: true })).length > TRANSCRIPT_BYTES_MAX)
        throw new BackupError("too-large", "it is too large for the observations of one host.");
    if (this.transcripts.push(...Transcript.parseAll(text)) > TRANSCRIPTS_MAX)
      throw new BackupError("too-large", `it has the observations of more than ${TRANSCRIPTS_MAX} hosts.`);
  }

  private async log(chunks: Chunks, name: string, encoding: string): Promise<void> {
    const { temporary, budget, options } = this;
    const { logs, notes } = await readLog(name, chunks, encoding, { ...options, temporary, budget });
    this.logs.push(...logs);
    this.notes.push(...notes);
    if ((this.recognized += logs.filter(isRelevant).length) > LOGS_MAX)
      throw new BackupError("too-large", `it has more than ${LOGS_MAX} logs. Name those of etcd.`);
  }

  private async unpack(
    format: BackupContainer,
    chunks: Chunks,
    name: string,
    depth: number,
    file?: RegularFile,
  ): Promise<void> {
    const report = this.reporter(name);
    const onLink = (entry: string): void => {
      if (this.skipped.length < FILES_MAX)
        this.skipped.push(`${nameIn(name, entry)} is a symbolic link. Archive the file itself (tar -h).`);
    };
    if (format === "tar") return this.entries(tarEntries(chunks, report, onLink), name, depth);
    if (format === "zip")
      return this.entries(
        zipEntries(file ?? (await this.temporary.write(chunks, 0)), this.options, report, onLink),
        name,
        depth,
      );
    return this.visit(
      this.counted(format === "zstd" ? decompressZstd(chunks, report) : inflate(format, chunks, report)),
      name,
      depth,
    );
  }

  private async entries(entries: AsyncIterable<ArchiveEntry>, archive: string, depth: number): Promise<void> {
    this.isCollection = true;
    for await (const { name: entry, content } of entries) {
      if (!this.mayReadNext()) return;
      const name = nameIn(archive, entry);
      if (this.belongsToMember(name)) continue;
      if (typeof content === "string") this.skip(content, name);
      else await this.visit(this.counted(content(this.reporter(name))), name, depth);
    }
  }

  private reporter(name: string): (problem: string) => void {
    return (problem) => this.notes.push(`${name}: ${problem}`);
  }

  private skip(obstacle: Obstacle, name: string): void {
    const own = EXPLANATIONS[obstacle];
    this.skipped.push(own === undefined ? explain(obstacle, name).message : `${name} ${own}`);
  }

  /** Beyond the limit, a log of etcd that was already read is worth more than a refusal. */
  private mayReadNext(): boolean {
    this.options.signal?.throwIfAborted();
    if (++this.files <= FILES_MAX) return true;
    if (this.recognized === 0) checkFileCount(this.files);
    if (this.files === FILES_MAX + 1)
      this.notes.push(
        `Only the first ${formatCount(FILES_MAX)} files were read. If there are more logs or data directories of etcd, name them.`,
      );
    return false;
  }

  private async *counted(chunks: Chunks): Chunks {
    const { limitBytes = LIMIT_BYTES, signal } = this.options;
    for await (const chunk of chunks) {
      signal?.throwIfAborted();
      if ((this.bytes += chunk.length) > limitBytes)
        throw new BackupError(
          "too-large",
          `it has more than ${limitBytes / 1024 ** 3} GiB to read. Name only the recent logs.`,
        );
      yield chunk;
    }
  }
}
