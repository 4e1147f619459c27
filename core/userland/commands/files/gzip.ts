/** gzip, gunzip and zcat: compress and decompress streams, or files in place, preserving modes and times. */
import { posix } from "node:path";
import { pipeline } from "node:stream/promises";
import type { ProgramIo } from "../../../programs/program.ts";
import { peekStart, GzipError, headerOf, isGzip, gzipStream, TRAILER_BYTES, gunzipStream } from "../../gzip-stream.ts";
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands, ShellCommand } from "../command.ts";
import { piecesOf, isStandardInput } from "../../tools/text/input.ts";
import { noFollowPath } from "../../../programs/no-follow-path.ts";
import {
  chmodSync,
  createWriteStream,
  keepOwner,
  lstatSync,
  readdirSync,
  rmSync,
  type Stats,
  statSync,
  utimesSync,
} from "../../../base/platform/permissions/fs.ts";
import { Arguments } from "../../tools/text/getopt.ts";
import { withUsage } from "../shared/help.ts";

const OPTIONS =
  "suffix,S: stdout,c,to-stdout decompress,d,uncompress force,f keep,k list,l no-name,n name,N quiet,q recursive,r rsyncable synchronous test,t " +
  "verbose,v 1,fast 2 3 4 5 6 7 8 9,best";

/** The recognized suffixes of compressed files. */
const KNOWN_ENDING = /(?:\.gz|-gz|\.z|-z|_z)$/i;
const TAR_ENDING = /\.(?:tgz|taz)$/i;

/** Input and output byte counts, for the compression ratio. */
interface Sizes {
  packed: number;
  plain: number;
  /** size of the header and trailer */
  frame: number;
}

function ratio({ packed, plain, frame }: Sizes): string {
  return `${(plain === 0 ? 0 : 100 * (1 - (packed - frame) / plain)).toFixed(1).padStart(5)}%`;
}

async function* counted(source: AsyncIterable<Buffer>, count: (piece: Buffer) => void): AsyncGenerator<Buffer> {
  for await (const piece of source) {
    count(piece);
    yield piece;
  }
}

class Gzip {
  private code = 0;
  private readonly total: Sizes = { packed: 0, plain: 0, frame: 0 };
  private rows = 0;
  private readonly unpacks: boolean;
  /** no output file is created */
  private readonly streams: boolean;
  private readonly suffix: string;

  constructor(
    private readonly io: ProgramIo,
    private readonly options: Arguments,
  ) {
    const reads = options.has("test") || options.has("list");
    this.unpacks = reads || options.has("decompress");
    this.streams = reads || options.has("stdout");
    this.suffix = options.value("suffix") ?? ".gz";
  }

  async run(): Promise<number> {
    for (const name of this.options.words.length === 0 ? ["-"] : this.options.words) {
      await this.one(name);
      if (this.io.signal.aborted) return 130;
    }
    if (this.rows > 1) this.row(this.total, "(totals)");
    return this.code;
  }

  private fail(text: string): void {
    this.io.stderr.write(`gzip: ${text}\n`);
    this.code = 1;
  }
  /** Reports a file that was skipped. */
  private warn(text: string): void {
    if (!this.options.has("quiet")) this.io.stderr.write(`gzip: ${text}\n`);
    this.code ||= 2;
  }
  private report(text: string): void {
    if (this.options.has("verbose")) this.io.stderr.write(text);
  }

  private async one(given: string): Promise<void> {
    const { io, options } = this;
    let name = given;
    try {
      if (isStandardInput(name)) return await this.stream(name, undefined);
      const follows = options.has("force") || this.streams;
      const look = (): Stats | undefined =>
        follows
          ? statSync(io.path(name), { throwIfNoEntry: false })
          : lstatSync(noFollowPath(io, name), { throwIfNoEntry: false });
      // `gunzip f` means f.gz if f does not exist
      if (this.unpacks && this.plainName(name) === undefined && look() === undefined) name += this.suffix;
      const stats = look();
      if (stats === undefined) this.fail(`${name}: No such file or directory`);
      else if (stats.isDirectory()) {
        if (!options.has("recursive")) this.warn(`${name} is a directory -- ignored`);
        else for (const child of readdirSync(io.path(name)).sort()) await this.one(posix.join(name, child));
      } else if (stats.isSymbolicLink()) this.fail(`${name}: Too many levels of symbolic links`);
      else if (this.streams) await this.stream(name, stats);
      else await this.inPlace(name, stats);
    } catch (error) {
      if (io.signal.aborted) return;
      if (error instanceof GzipError) io.stderr.write("\n");
      this.fail(
        `${isStandardInput(name) ? "stdin" : name}: ${error instanceof GzipError ? error.message : fileError(error)}`,
      );
    }
  }

  /** @returns undefined if the suffix is unknown */
  private plainName(name: string): string | undefined {
    if (name.endsWith(this.suffix) && name.length > this.suffix.length) return name.slice(0, -this.suffix.length);
    if (TAR_ENDING.test(name)) return name.replace(TAR_ENDING, ".tar");
    return KNOWN_ENDING.test(name) ? name.replace(KNOWN_ENDING, "") : undefined;
  }

  /** The output stream for a file or stdin. The sizes are complete once the stream has been read. */
  private worked(
    name: string,
    stats: Stats | undefined,
  ): { readonly output: AsyncIterable<Buffer>; readonly sizes: Sizes } {
    const { options, unpacks } = this;
    const sizes: Sizes = { packed: 0, plain: 0, frame: TRAILER_BYTES };
    const source = counted(piecesOf(this.io, name), (piece) => {
      if (unpacks && sizes.packed === 0) sizes.frame += headerOf(piece).length;
      sizes[unpacks ? "packed" : "plain"] += piece.length;
    });
    const level = options.last(..."123456789") ?? "6";
    const header =
      stats === undefined || options.has("no-name")
        ? undefined
        : { name: posix.basename(name), at: Math.floor(stats.mtimeMs / 1000) };
    const made = unpacks ? gunzipStream(source) : gzipStream(source, Number(level), header);
    const output = counted(made, (piece) => {
      if (!unpacks && sizes.packed === 0) sizes.frame += headerOf(piece).length;
      sizes[unpacks ? "plain" : "packed"] += piece.length;
    });
    return { output, sizes };
  }

  /** Compressed data is neither written to a terminal nor read from one. */
  private isForTerminal(name: string): boolean {
    const { io, unpacks } = this;
    const found =
      !this.options.has("force") && (unpacks ? isStandardInput(name) && io.stdinIsTerminal : io.stdout.isTerminal);
    if (found)
      this.fail(
        `compressed data not ${unpacks ? "read from" : "written to"} a terminal. Use -f to force ${unpacks ? "de" : ""}compression.\nFor help, type: gzip -h`,
      );
    return found;
  }

  private async stream(name: string, stats: Stats | undefined): Promise<void> {
    const { io, options } = this;
    const keeps = options.has("test") || options.has("list");
    if (this.isForTerminal(name)) return;
    if (this.unpacks && options.has("force") && !keeps) {
      const { start, all } = await peekStart(piecesOf(io, name));
      if (!isGzip(start)) return this.write(all);
    }
    const { output, sizes } = this.worked(name, stats);
    if (!keeps) {
      this.report(isStandardInput(name) ? "" : `${name}:\t`);
      await this.write(output);
      this.report(isStandardInput(name) ? "" : `${ratio(sizes)} -- replaced with stdout\n`);
      return;
    }
    for await (const _ of output) if (io.signal.aborted) return;
    if (!options.has("list")) return this.report(`${name}:\t OK\n`);
    if (this.rows === 0) io.stdout.write("         compressed        uncompressed  ratio uncompressed_name\n");
    this.row(sizes, isStandardInput(name) ? "stdout" : (this.plainName(name) ?? name));
    this.total.packed += sizes.packed;
    this.total.plain += sizes.plain;
    this.total.frame = sizes.frame;
    this.rows++;
  }

  private async write(output: AsyncIterable<Buffer>): Promise<void> {
    for await (const piece of output) {
      this.io.stdout.write(piece);
      await this.io.stdout.drained?.();
      if (this.io.signal.aborted) return;
    }
  }

  private row(sizes: Sizes, name: string): void {
    this.io.stdout.write(
      `${String(sizes.packed).padStart(19)} ${String(sizes.plain).padStart(19)} ${ratio(sizes)} ${name}\n`,
    );
  }

  private async inPlace(name: string, stats: Stats): Promise<void> {
    const { io, options } = this;
    const links = stats.nlink - 1;
    if (links > 0 && !options.has("force"))
      return this.warn(`${name} has ${links} other link${links === 1 ? "" : "s"} -- file ignored`);
    const plain = this.plainName(name);
    const target = this.unpacks ? plain : name + this.suffix;
    if (target === undefined)
      return options.has("recursive") ? undefined : this.warn(`${name}: unknown suffix -- ignored`);
    if (!this.unpacks && plain !== undefined) {
      const ending = name.endsWith(this.suffix) ? this.suffix : posix.extname(name);
      if (options.has("verbose") || !(options.has("recursive") || options.has("quiet")))
        io.stderr.write(`gzip: ${name} already has ${ending} suffix -- unchanged\n`);
      return;
    }
    const to = io.path(target);
    if (
      !options.has("force") &&
      lstatSync(to, { throwIfNoEntry: false }) !== undefined &&
      !(await this.mayReplace(target))
    )
      return;
    const { output, sizes } = this.worked(name, stats);
    try {
      await pipeline(output, createWriteStream(to, { mode: 0o600 }), { signal: io.signal });
    } catch (error) {
      rmSync(to, { force: true });
      throw error;
    }
    keepOwner(to, stats);
    chmodSync(to, stats.mode & 0o7777);
    utimesSync(to, stats.atime, stats.mtime);
    if (!options.has("keep")) rmSync(noFollowPath(io, name));
    this.report(`${name}:\t${ratio(sizes)} -- ${options.has("keep") ? "created" : "replaced with"} ${target}\n`);
  }

  private async mayReplace(target: string): Promise<boolean> {
    const { io } = this;
    io.stderr.write(`gzip: ${target} already exists;`);
    if (io.stdinIsTerminal) {
      io.stderr.write(" do you wish to overwrite (y or n)? ");
      for await (const answer of io.stdin) {
        if (/^\s*y/i.test(answer.toString("utf8"))) return true;
        break;
      }
    }
    io.stderr.write("\tnot overwritten\n");
    this.code ||= 2;
    return false;
  }
}

/** @param first options implied by the command name */
function gzip(...first: readonly string[]): ShellCommand {
  return async (io) => {
    const options = new Arguments([...first, ...io.argv], OPTIONS);
    const wrong = options.misuse("gzip");
    if (wrong === undefined) return new Gzip(io, options).run();
    io.stderr.write(wrong.replace("Try 'gzip --help'", "Try `gzip --help'"));
    return 1;
  };
}

export const commands: Commands = {
  gzip: withUsage("gzip [OPTION]... [FILE]...", OPTIONS, gzip()),
  gunzip: withUsage("gunzip [OPTION]... [FILE]...", OPTIONS, gzip("-d")),
  zcat: withUsage("zcat [OPTION]... [FILE]...", OPTIONS, gzip("-dc")),
};
