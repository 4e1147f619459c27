/** tar -c, -r and -u: writes an archive as a stream, because an etcd data directory has files of 64 MiB. */
import { join, posix } from "node:path";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { shownName, storedName } from "../../../../base/platform/node/file-names.ts";
import { readDate } from "../../../tools/dates/read.ts";
import { zoneOf } from "../../../tools/dates/zones.ts";
import { isGzip, gzipStream } from "../../../gzip-stream.ts";
import { fileError } from "../../../../base/platform/errno-text.ts";
import { type AddEntry, readTar, type TarEntry, type TarOwner, writeTar } from "../../../tar-archive.ts";
import { noFollowPath } from "../../../../programs/no-follow-path.ts";
import type { Member } from "./arguments.ts";
import { Fatal, isExcluded, type Run, within } from "./run.ts";
import {
  closeSync,
  createReadStream,
  createWriteStream,
  ftruncateSync,
  lstatSync,
  openSync,
  readdirSync,
  readlinkSync,
  readSync,
  rmdirSync,
  rmSync,
  type Stats,
  statSync,
} from "../../../../base/platform/permissions/fs.ts";
import type { Database } from "../../../accounts.ts";

const BLOCK = 512;
/** Archives are written in records of 20 blocks. */
const RECORD = 20 * BLOCK;
const LEVEL = 6;
const CHUNK_BYTES = 1024 * 1024;

export async function pack(run: Run, members: readonly Member[]): Promise<void> {
  const { asked, file } = run;
  const zips = asked.has("gzip") || (asked.has("auto-compress") && /\.(?:t?gz|taz)$/.test(file));
  if (asked.verb === "create" && file === "-" && run.io.stdout.isTerminal)
    throw new Fatal("Refusing to write archive contents to terminal (missing -f option?)");
  const packer = new Packer(run, asked.verb === "update" ? await timesIn(run) : new Map());
  const target = file === "-" || file === "/dev/null" ? undefined : opened(run);
  packer.archive = target?.inode;
  const source = inRecords(
    writeTar((add) => packer.all(members, add)),
    target?.start ?? 0,
  );
  const bytes = zips ? gzipStream(source, LEVEL) : source;
  if (target !== undefined)
    await pipeline(bytes, createWriteStream("", { fd: target.number, start: target.start }), { signal: run.io.signal });
  else
    for await (const piece of bytes) {
      if (file === "-") run.io.stdout.write(piece);
      await run.io.stdout.drained?.();
      run.io.signal.throwIfAborted();
    }
  packer.removePacked();
}

/** Opens the archive file and finds the write position. */
function opened({ io, asked, file }: Run): { readonly number: number; readonly start: number; readonly inode: number } {
  const path = io.path(file);
  try {
    const goesOn = asked.verb !== "create" && statSync(path, { throwIfNoEntry: false }) !== undefined;
    const number = openSync(path, goesOn ? "r+" : "w", 0o666);
    const start = goesOn ? endOf(number) : 0;
    ftruncateSync(number, start);
    return { number, start, inode: statSync(path).ino };
  } catch (error) {
    throw error instanceof Fatal ? error : new Fatal(`${file}: Cannot open: ${fileError(error)}`);
  }
}

/** The offset after the archive's last member. */
function endOf(number: number): number {
  const head = Buffer.alloc(BLOCK);
  for (let at = 0; ;) {
    const size = readSync(number, head, 0, BLOCK, at);
    if (at === 0 && isGzip(head)) {
      closeSync(number);
      throw new Fatal("Cannot update compressed archives");
    }
    if (size < BLOCK || head[0] === 0) return at;
    at += BLOCK * (1 + Math.ceil(Number.parseInt(head.toString("latin1", 124, 136), 8) / BLOCK));
  }
}

async function timesIn({ io, file }: Run): Promise<ReadonlyMap<string, number>> {
  const times = new Map<string, number>();
  if (file === "-" || statSync(io.path(file), { throwIfNoEntry: false }) === undefined) return times;
  for await (const [{ path, at }] of readTar(createReadStream(io.path(file)))) times.set(path, at);
  return times;
}

async function* inRecords(source: AsyncIterable<Buffer>, before: number): AsyncGenerator<Buffer> {
  let size = before;
  for await (const piece of source) {
    size += piece.length;
    yield piece;
  }
  if (size % RECORD > 0) yield Buffer.alloc(RECORD - (size % RECORD));
}

class Packer {
  /** inode of the archive, which must not be added to itself */
  archive: number | undefined;
  private readonly at: number | undefined;
  /** the first name of each hard-linked file, by inode */
  private readonly first = new Map<number, string>();
  private readonly done: { readonly real: string; readonly isDirectory: boolean }[] = [];

  /** @param times modification times of the members already in the archive */
  constructor(
    private readonly run: Run,
    private readonly times: ReadonlyMap<string, number>,
  ) {
    this.at = this.givenTime(run.asked.value("mtime"));
  }

  private ownerOf(stats: Stats): TarOwner {
    const { asked, accounts } = this.run;
    // --owner and --group take `etcd`, `etcd:998` and `998`
    const one = (database: Database, own: number, given = String(own)): readonly [name: string, id: number] => {
      const [name = "", number] = given.split(":");
      const id = Number(number ?? accounts.id(database, name) ?? own);
      return [asked.has("numeric-owner") ? "" : /^\d+$/.test(name) ? accounts.name(database, id, "") : name, id];
    };
    const [[user, uid], [group, gid]] = [
      one("passwd", stats.uid, asked.value("owner")),
      one("group", stats.gid, asked.value("group")),
    ];
    return { user, group, uid, gid };
  }

  /** --mtime takes a date or a reference file. */
  private givenTime(text: string | undefined): number | undefined {
    if (text === undefined) return undefined;
    const { io } = this.run;
    const at = /^[./]/.test(text)
      ? statSync(io.path(text), { throwIfNoEntry: false })?.mtime
      : readDate(text, new Date(), zoneOf(io.env["TZ"]))?.at;
    if (at === undefined) throw new Fatal(`${text}: Cannot stat: No such file or directory`);
    return Math.floor(at.getTime() / 1000);
  }

  async all(members: readonly Member[], add: AddEntry): Promise<void> {
    for (const member of members) {
      const name = member.name.replace(/(?<=[^/])\/+$/, "");
      if (name === "") this.run.fail(": Cannot stat: No such file or directory");
      else await this.one(noFollowPath(this.run.io, within(member.directory, name)), name, member, add);
    }
  }

  private async one(place: string, name: string, member: Member, add: AddEntry): Promise<void> {
    const { run } = this;
    // resolve symlinks within the host, never against the local computer's root
    const real = run.asked.has("dereference") ? run.io.path(within(member.directory, name)) : place;
    run.io.signal.throwIfAborted();
    if (isExcluded(name, member.excluded)) return;
    let stats: Stats;
    try {
      stats = run.asked.has("dereference") ? statSync(real) : lstatSync(real);
    } catch (error) {
      run.fail(`${name}: Cannot stat: ${fileError(error)}`);
      return;
    }
    if (stats.ino === this.archive) return run.note(`${name}: file is the archive; not dumped`);
    if (stats.isSocket()) return run.note(`${name}: socket ignored`);
    const path = run.memberName(name);
    const common = {
      path,
      mode: stats.mode & 0o7777,
      at: this.at ?? Math.floor(stats.mtimeMs / 1000),
      size: 0,
      target: "",
      owner: this.ownerOf(stats),
    };
    const isNew = common.at > (this.times.get(path) ?? -Infinity);
    const twin = this.first.get(stats.ino);
    if (stats.isDirectory()) {
      if (isNew) await this.add(add, { ...common, kind: "folder" }, name);
      if (member.recurses)
        for (const child of readdirSync(real).map(shownName).sort())
          await this.one(
            join(real, storedName(child)),
            posix.normalize(name) === "/" ? `/${child}` : `${name}/${child}`,
            member,
            add,
          );
    } else if (!isNew) return;
    else if (stats.isSymbolicLink())
      await this.add(add, { ...common, kind: "link", target: run.targetShown(readlinkSync(real)) }, name);
    else if (twin !== undefined) await this.add(add, { ...common, kind: "twin", target: twin }, name);
    else if (stats.isFile()) {
      if (stats.nlink > 1) this.first.set(stats.ino, path);
      await this.file(add, { ...common, kind: "file", size: stats.size }, name, real);
    }
    this.done.push({ real, isDirectory: stats.isDirectory() });
  }

  private async add(add: AddEntry, found: TarEntry, name: string, data?: Readable): Promise<void> {
    const { asked, io, file } = this.run;
    const entry = this.run.transformed(found);
    const shown = asked.has("show-transformed-names") ? entry : { ...found, path: name };
    if (asked.verbosity > 0) (file === "-" ? io.stderr : io.stdout).write(this.run.line(shown, asked.verbosity > 1));
    await add(entry.kind === "folder" ? { ...entry, path: entry.path.replace(/\/?$/, "/") } : entry, data);
  }

  private async file(add: AddEntry, entry: TarEntry, name: string, real: string): Promise<void> {
    let number: number;
    try {
      number = openSync(real, "r");
    } catch (error) {
      return this.run.fail(`${name}: Cannot open: ${fileError(error)}`);
    }
    const before = lstatSync(real).mtimeMs;
    await this.add(add, entry, name, Readable.from(exactly(number, entry.size), { objectMode: false }));
    const after = statSync(real, { throwIfNoEntry: false });
    if (after?.mtimeMs === before && after.size === entry.size) return;
    this.run.note(`${name}: ${after === undefined ? "File removed before we read it" : "file changed as we read it"}`);
    this.run.code ||= 1;
  }

  /** --remove-files: removes a directory after its contents, if it is then empty. */
  removePacked(): void {
    if (!this.run.asked.has("remove-files")) return;
    for (const { real, isDirectory } of this.done) {
      if (!isDirectory) rmSync(real);
      else if (readdirSync(real).length === 0) rmdirSync(real);
    }
  }
}

/** Reads exactly `size` bytes. A file that grows meanwhile is truncated, and one that shrinks is padded. */
async function* exactly(number: number, size: number): AsyncGenerator<Buffer> {
  if (size === 0) return closeSync(number);
  let left = size;
  for await (const part of createReadStream("", {
    fd: number,
    start: 0,
    end: size - 1,
    highWaterMark: CHUNK_BYTES,
  }) as AsyncIterable<Buffer>) {
    left -= part.length;
    yield part;
  }
  if (left > 0) yield Buffer.alloc(left);
}
