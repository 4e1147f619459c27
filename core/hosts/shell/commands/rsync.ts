/** rsync within a host and between two: only what differs in size or time is copied; a slash behind a source means what is in it. */
import { dirname, join, posix } from "node:path";
import { storedName } from "../../../ground/platform/node/file-names.ts";
import type { Commands, ShellCommand } from "./command.ts";
import { namePattern } from "../../../programs/text/patterns.ts";
import { isFolder, locate, type Place } from "./remote-place.ts";
import {
  chmodSync,
  copyFileSync,
  keepOwner,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  type Stats,
  symlinkSync,
  utimesSync,
} from "../../../ground/platform/rights/fs.ts";
import { Accounts, type Database } from "../accounts.ts";
import { Arguments } from "../../../programs/text/getopt.ts";

const OPTIONS =
  "rsh,e: exclude: include: bwlimit: timeout: archive,a recursive,r links,l perms,p times,t group,g owner,o devices,D verbose,v quiet,q compress,z " +
  "dry-run,n delete checksum,c update,u ignore-existing human-readable,h progress partial P stats sparse,S hard-links,H numeric-ids inplace " +
  "whole-file,W mkpath";

const VERSION = "3.2.7";

const rsync: ShellCommand = (io, shell) => {
  const options = new Arguments(io.argv, OPTIONS);
  const fail = (code: number, why: string, text: string): Promise<number> => {
    io.stderr.write(`${text}\nrsync error: ${why} (code ${code}) [sender=${VERSION}]\n`);
    return Promise.resolve(code);
  };
  const wrong = options.unknown ?? (options.has("include") ? "--include" : undefined);
  if (wrong !== undefined) return fail(1, "syntax or usage error", `rsync: ${wrong}: unknown option`);
  if (options.words.length < 2)
    return fail(1, "syntax or usage error", "rsync: a source and a destination are needed: rsync [OPTION]... SRC [SRC]... [USER@]HOST:DEST");
  const places: Place[] = [];
  for (const word of options.words) {
    const place = locate(word, io, shell);
    if (typeof place === "string") return fail(255, "unexplained error", `${place}\nrsync: connection unexpectedly closed (0 bytes received so far) [sender]`);
    places.push(place);
  }
  const target = places.pop()!;
  if (target.remote && places.some((one) => one.remote)) return fail(1, "syntax or usage error", "The source and destination cannot both be remote.");

  const archive = options.has("archive");
  const [recursive, links, times, perms] = (["recursive", "links", "times", "perms"] as const).map((name) => archive || options.has(name)) as [
    boolean,
    boolean,
    boolean,
    boolean,
  ];
  const dry = options.has("dry-run");
  const excluded = options.values("exclude").map((text) => ({
    anchored: text.startsWith("/"),
    folders: text.endsWith("/"),
    whole: text.replace(/^\/|\/$/g, "").includes("/"),
    pattern: namePattern(text.replace(/^\/|\/$/g, "")),
  }));
  const isExcluded = (path: string, folder: boolean): boolean =>
    excluded.some((one) => (!one.folders || folder) && one.pattern.test(one.anchored || one.whole ? path : posix.basename(path)));
  let total = 0;
  const lines: string[] = [];
  let partial = false;

  const same = (from: string, own: Stats, to: string, there: Stats | undefined): boolean => {
    if (there === undefined || !there.isFile()) return false;
    if (options.has("ignore-existing") || (options.has("update") && there.mtimeMs > own.mtimeMs)) return true;
    if (there.size !== own.size) return false;
    return options.has("checksum") ? readFileSync(from).equals(readFileSync(to)) : Math.floor(there.mtimeMs / 1000) === Math.floor(own.mtimeMs / 1000);
  };
  // by their names: another host may number its users otherwise
  const [senders, receivers] = [new Accounts(places[0]!.host.files), new Accounts(target.host.files)];
  const give = (to: string, { uid, gid }: Stats): void => {
    const id = (database: Database, own: number, wanted: boolean): number =>
      archive || wanted ? (receivers.id(database, senders.name(database, own)) ?? own) : -1;
    keepOwner(to, { uid: id("passwd", uid, options.has("owner")), gid: id("group", gid, options.has("group")) });
  };
  /** @param path below the target, as it is listed */
  const copy = (from: string, to: string, path: string): void => {
    const own = lstatSync(from);
    const there = lstatSync(to, { throwIfNoEntry: false });
    if (own.isSymbolicLink()) {
      if (!links) return void lines.push(`skipping non-regular file "${path}"`);
      const leads = readlinkSync(from);
      if (there?.isSymbolicLink() === true && readlinkSync(to) === leads) return;
      lines.push(`${path} -> ${leads}`);
      if (dry) return;
      rmSync(to, { force: true, recursive: true });
      symlinkSync(leads, to);
    } else if (own.isDirectory()) {
      if (there?.isDirectory() !== true) {
        lines.push(`${path}/`);
        if (!dry) rmSync(to, { force: true });
        if (!dry) mkdirSync(to);
      }
      copyInto(from, to, path);
      if (dry) return;
      give(to, own);
      if (perms) chmodSync(to, own.mode);
      if (times) utimesSync(to, own.atime, own.mtime);
    } else {
      total += own.size;
      if (!same(from, own, to, there)) {
        lines.push(path);
        if (dry) return;
        // a link is replaced, not written through
        if (there?.isFile() === false) rmSync(to, { recursive: true });
        copyFileSync(from, to);
        if (times) utimesSync(to, own.atime, own.mtime);
      }
      if (!dry) give(to, own);
      if (perms && !dry) chmodSync(to, own.mode);
    }
  };
  const copyInto = (from: string, to: string, path: string): void => {
    const below = (name: string): string => (path === "" ? name : `${path}/${name}`);
    const entries = readdirSync(from, { withFileTypes: true }).filter((one) => !isExcluded(below(one.name), one.isDirectory()));
    if (options.has("delete") && lstatSync(to, { throwIfNoEntry: false })?.isDirectory() === true) {
      for (const { name } of readdirSync(to, { withFileTypes: true }).filter(
        (one) => !entries.some(({ name: kept }) => kept === one.name) && !isExcluded(below(one.name), one.isDirectory()),
      )) {
        lines.push(`deleting ${below(name)}`);
        if (!dry) rmSync(join(to, name), { recursive: true, force: true });
      }
    }
    for (const { name } of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) copy(join(from, name), join(to, name), below(name));
  };

  const into = isFolder(target.real) || places.length > 1 || target.path.endsWith("/") || places.some((one) => isFolder(one.real));
  if (into && !isFolder(target.real)) {
    const parent = dirname(target.real);
    if (!isFolder(parent) && !options.has("mkpath"))
      return fail(11, "error in file IO", `rsync: [Receiver] mkdir "${target.host.files.shown(target.real)}" failed: No such file or directory (2)`);
    lines.push(`created directory ${target.path.replace(/\/$/, "")}`);
    if (!dry) mkdirSync(target.real, { recursive: true });
  }
  for (const source of places) {
    const own = lstatSync(source.real, { throwIfNoEntry: false });
    if (own === undefined) {
      io.stderr.write(`rsync: [sender] link_stat "${source.host.files.shown(source.real)}" failed: No such file or directory (2)\n`);
      partial = true;
    } else if (isFolder(source.real) && !recursive) lines.push(`skipping directory ${source.path.endsWith("/") ? "." : posix.basename(source.path)}`);
    else if (isFolder(source.real) && /(^|\/)\.?$/.test(source.path)) {
      copyInto(source.real, target.real, "");
      if (times && !dry) utimesSync(target.real, own.atime, own.mtime);
    } else {
      const name = posix.basename(source.path);
      copy(source.real, into ? join(target.real, storedName(name)) : target.real, name);
    }
  }
  if ((options.has("verbose") || options.has("progress") || options.has("P")) && !options.has("quiet")) {
    io.stdout.write(
      `sending incremental file list\n${lines.map((line) => `${line}\n`).join("")}\ntotal size is ${total.toLocaleString("en-US")}${dry ? " (DRY RUN)" : ""}\n`,
    );
  } else if (!options.has("quiet")) for (const line of lines.filter((one) => one.startsWith("skipping"))) io.stdout.write(`${line}\n`);
  if (partial) io.stderr.write(`rsync error: some files/attrs were not transferred (see previous errors) (code 23) [sender=${VERSION}]\n`);
  return Promise.resolve(partial ? 23 : 0);
};

export const commands: Commands = { rsync };
