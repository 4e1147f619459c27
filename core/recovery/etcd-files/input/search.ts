/** Looks through a file and the containers in it for databases. Names are recorded, but never used as paths. */
import { text } from "node:stream/consumers";
import { yieldIfDue } from "../../../base/platform/time-slice.ts";
import type { BackupContainer } from "../../../contract/backups/report.ts";
import { decodeMetaPage, isBadMeta } from "../../../etcd/bbolt/meta.ts";
import { BackupError } from "../backup-error.ts";
import type { Task } from "../task.ts";
import { type ArchiveEntry, type Chunks, PeekableChunks, readRange, type RegularFile } from "./chunks.ts";
import { Contents, type Location } from "./contents.ts";
import { explain } from "./explanations.ts";
import { type Format, formatOf, formatOfFile, HEAD_BYTES } from "./formats.ts";
import { inflate } from "./inflate.ts";
import { checkFileCount, FILES_MAX, isMemberFile } from "./members.ts";
import { brokenSegment, copyOf } from "./set-aside.ts";
import { tarEntries } from "./tar.ts";
import type { TemporaryFiles } from "./temporary-files.ts";
import { zipEntries } from "./zip.ts";
import { decompressZstd } from "./zstd.ts";

const LIMIT_BYTES = 32 * 1024 ** 3;
/** A zip of a tar.gz of gzipped snapshots has four. */
const CONTAINERS_MAX = 5;
const CONFIG_BYTES_MAX = 1024 ** 2;
const OPENSHIFT_KEYS = /(?:^|\/)kube-apiserver-pod-(\d+)\/secrets\/encryption-config\/encryption-config$/;
const MAY_HAVE_DATA = /(etcd|snapshot|backup)[^/]*$|\.(db|tar|tgz|gz|zip|zst)$/i;
const NAME_LENGTH_MAX = 1024;
/** The attributes that macOS adds to archives. */
const APPLE_DOUBLE = /(^|\/)(__MACOSX\/|\._[^/]*$)/;

export interface SearchOptions extends Task {
  /** for tests; by default 32 GiB */
  readonly limitBytes?: number;
}

interface Source {
  readonly chunks: Chunks;
  /** 0 if it is not known */
  readonly declaredBytes: number;
  /** if it can be read in place */
  readonly file?: RegularFile;
}

export class Search {
  readonly contents = new Contents();
  /** the entries of what was set aside beside a data directory */
  readonly copies = new Set<string>();
  private entries = 0;
  private readonly unpacked = { bytes: 0 };

  /** @param purpose probe: copies no database, and stops at the first. members: copies only data directories */
  constructor(
    private readonly purpose: "open" | "probe" | "members",
    private readonly temporary: TemporaryFiles,
    private readonly options: SearchOptions,
  ) {}

  /** @param entry its path in the directory that the user named; "" if the user named the file */
  async file(file: RegularFile, entry: string): Promise<void> {
    const source = { chunks: readRange(file, this.options), declaredBytes: file.bytes, file };
    if (this.purpose === "open") this.checkSize(file.bytes);
    await this.visit(source, { entry, containers: [], problems: [], archived: false });
  }

  /** @returns the number of bytes that were read */
  async stream(chunks: Chunks): Promise<number> {
    const total = { bytes: 0 };
    const source = { chunks: this.counted(chunks, total), declaredBytes: 0 };
    await this.visit(source, { entry: "", containers: [], problems: [], archived: false });
    return total.bytes;
  }

  private async visit(source: Source, at: Location): Promise<void> {
    const chunks = new PeekableChunks(source.chunks);
    try {
      const head = source.file === undefined ? await chunks.peek(HEAD_BYTES) : undefined;
      const format = head === undefined ? await formatOfFile(source.file!) : formatOf(head);
      const declaredBytes = source.declaredBytes || (head === undefined ? 0 : databaseBytes(head));
      await this.read(format, { ...source, chunks, declaredBytes }, at);
    } finally {
      await chunks.close();
    }
  }

  private async read(format: Format, source: Source, at: Location): Promise<void> {
    const { contents } = this;
    switch (format) {
      case "gzip":
      case "zlib":
      case "zstd":
      case "tar":
      case "zip":
        return at.containers.length < CONTAINERS_MAX
          ? this.unpack(format, source, at)
          : contents.addOther("nested", at);
      case "database": {
        const wanted = contents.addDatabase(at);
        if (!wanted || this.purpose !== "open") return;
        if (contents.copy !== undefined && ![...contents.memberFiles.values()].includes(contents.copy.path))
          this.temporary.discard(contents.copy);
        contents.copy = await this.fileOf(source);
        return;
      }
      default:
        return contents.addOther(format, at);
    }
  }

  private async unpack(format: BackupContainer, source: Source, outer: Location): Promise<void> {
    const [at, report] = withProblems({ ...outer, containers: [...outer.containers, format] });
    if (format === "tar") await this.visitEntries(tarEntries(source.chunks, report), at);
    else if (format === "zip") {
      const file = await this.fileOf(source);
      await this.visitEntries(zipEntries(file, this.options, report), at);
      if (file !== source.file) this.temporary.discard(file);
    } else {
      const chunks = format === "zstd" ? decompressZstd(source.chunks, report) : inflate(format, source.chunks, report);
      await this.visit({ chunks: this.counted(chunks), declaredBytes: 0 }, at);
    }
    this.contents.noteProblems(at);
  }

  private async visitEntries(entries: AsyncIterable<ArchiveEntry>, archive: Location): Promise<void> {
    for await (const { name, bytes, content } of entries) {
      this.options.signal?.throwIfAborted();
      this.checkSize(bytes);
      if (APPLE_DOUBLE.test(name)) continue;
      const own = name.slice(0, NAME_LENGTH_MAX).replace(/^(\.\/)+/, "");
      const entry = archive.entry === "" ? own : `${archive.entry}/${own.replace(/^\//, "")}`;
      const [at, report] = withProblems({ ...archive, entry, archived: true });
      this.contents.addName(entry);
      const copy = copyOf(entry);
      if (copy !== undefined) checkFileCount(this.copies.add(copy).size);
      const isKept = isMemberFile(entry) || (this.purpose === "members" && brokenSegment(entry) !== undefined);
      // Data directories are found by name. Opening every other file of a support bundle would take long.
      if (++this.entries > FILES_MAX && this.purpose === "members" && !isKept && !MAY_HAVE_DATA.test(entry)) continue;
      if (typeof content === "string") {
        if (this.purpose === "members" && isMemberFile(entry)) throw explain(content, entry);
        this.contents.addOther(content, at);
      } else if (own === "k0s.yaml" && bytes <= CONFIG_BYTES_MAX && at.containers.at(-1) === "tar") {
        this.contents.k0sConfig = await text(content(report));
        this.contents.noteProblems(at);
      } else if (OPENSHIFT_KEYS.test(own) && bytes <= CONFIG_BYTES_MAX && at.containers.at(-1) === "tar") {
        const found = { revision: Number(OPENSHIFT_KEYS.exec(own)![1]), text: await text(content(report)) };
        if (found.revision >= (this.contents.encryptionConfig?.revision ?? 0)) this.contents.encryptionConfig = found;
        this.contents.noteProblems(at);
      } else {
        // The data of a tar archive has been counted already, as part of the stream around it.
        const chunks = archive.containers.at(-1) === "zip" ? this.counted(content(report)) : content(report);
        const source = { chunks, declaredBytes: bytes };
        await (this.purpose !== "probe" && isKept ? this.keep(source, at) : this.visit(source, at));
        this.contents.noteProblems(at);
      }
      if (this.purpose === "probe" && this.contents.hasDatabase) return;
    }
  }

  /** Copies a file of a data directory, whatever its content. */
  private async keep(source: Source, at: Location): Promise<void> {
    checkFileCount(this.contents.memberFiles.size + 1);
    const file = await this.fileOf(source);
    this.contents.memberFiles.set(at.entry, file.path);
    if (this.purpose === "open") await this.visit({ ...source, chunks: readRange(file, this.options), file }, at);
  }

  private async fileOf({ file, chunks, declaredBytes }: Source): Promise<RegularFile> {
    if (file !== undefined) return file;
    this.checkSize(declaredBytes);
    return this.temporary.write(chunks, declaredBytes);
  }

  /** All decompressors share one total, so that nesting does not multiply the limit. */
  private async *counted(chunks: Chunks, total = this.unpacked): Chunks {
    for await (const chunk of chunks) {
      await yieldIfDue();
      this.options.signal?.throwIfAborted();
      this.checkSize((total.bytes += chunk.length));
      yield chunk;
    }
  }

  private checkSize(bytes: number): void {
    const { limitBytes = LIMIT_BYTES } = this.options;
    if (bytes <= limitBytes) return;
    throw new BackupError("too-large", `it is larger than the limit of ${limitBytes / 1024 ** 3} GiB, unpacked.`);
  }
}

/** Each container has its own list, so that a broken file beside the database does not count against the backup. */
function withProblems(at: Location): [Location, (problem: string) => void] {
  const problems: string[] = [];
  return [{ ...at, problems: [...at.problems, problems] }, (problem) => problems.push(problem)];
}

/** The size that a database declares in its first meta page; 0 for anything else. */
function databaseBytes(head: Buffer): number {
  const meta = decodeMetaPage(head);
  return isBadMeta(meta) ? 0 : meta.hwm * meta.pageSize;
}
