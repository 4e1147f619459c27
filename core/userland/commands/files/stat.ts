/** GNU stat: prints file metadata, in full or in a given format (`stat -c '%a %U %n' FILE`). */
import type { Stats } from "node:fs";
import type { Commands } from "../command.ts";
import { diskOf } from "../shared/disk-space.ts";
import { modeText } from "./ls/long.ts";
import { lstatOf, statOf } from "../shared/file-lookup.ts";
import { type Tool, tool } from "../shared/tool.ts";
import { quoted } from "../shared/quoted.ts";
import type { FileInfo } from "../../host-file-system.ts";
import { missingFileReason } from "../../../programs/missing-file-reason.ts";

/** "%Ln" is our own directive: the name and the link target, without quotes. */
const WHOLE = `  File: %Ln
  Size: %-10s	Blocks: %-10b IO Block: %-6o %F
Device: %Hd,%Ld	Inode: %-11i Links: %h
Access: (%04a/%10.10A)  Uid: (%5u/%8U)   Gid: (%5g/%8G)
Access: %x
Modify: %y
Change: %z
 Birth: %w
`;
const TERSE = "%n %s %b %f %u %g %D %i %h %t %T %X %Y %Z %W %o\n";
const DISK_WHOLE = `  File: "%n"
    ID: %-8i Namelen: %-7l Type: %T
Block size: %-10s Fundamental block size: %S
Blocks: Total: %-10b Free: %-10f Available: %a
Inodes: Total: %-10c Free: %d
`;
const DISK_TERSE = "%n %i %l %t %s %S %b %f %a %c %d\n";
const ESCAPES: Readonly<Record<string, string>> = { n: "\n", t: "\t", "\\": "\\", '"': '"', "0": "\0" };

type Looked = FileInfo &
  Pick<Stats, "ino" | "nlink" | "dev" | "blocks" | "atimeMs" | "ctimeMs" | "birthtimeMs"> &
  Record<"u" | "g" | "U" | "G", string>;

function look({ io, accounts }: Tool, path: string, known: FileInfo, follow: boolean): Looked {
  const real = (follow ? statOf : lstatOf)(io, path);
  const time = known.mtime.getTime();
  // overlaid files have no inode
  const { ino, nlink, dev, blocks, atimeMs, ctimeMs, birthtimeMs } = real ?? {
    ino: 0,
    nlink: 1,
    dev: 0,
    blocks: Math.ceil(known.size / 512),
    atimeMs: time,
    ctimeMs: time,
    birthtimeMs: time,
  };
  const { uid = 0, gid = 0 } = real ?? {};
  const owner = {
    u: String(uid),
    g: String(gid),
    U: accounts.name("passwd", uid, "UNKNOWN"),
    G: accounts.name("group", gid, "UNKNOWN"),
  };
  return { ...known, ...owner, ino, nlink, dev, blocks, atimeMs, ctimeMs, birthtimeMs };
}

const stamp = (ms: number): string =>
  `${new Date(ms).toISOString().replace("T", " ").slice(0, 23)}${String(Math.floor((ms % 1) * 1e6)).padStart(6, "0")} +0000`;
const seconds = (ms: number): string => String(Math.floor(ms / 1000));

function kindOf({ isDirectory, isSymbolicLink, size }: Looked): string {
  if (isDirectory) return "directory";
  return isSymbolicLink ? "symbolic link" : size === 0 ? "regular empty file" : "regular file";
}

function ofFile(letter: string, name: string, target: string, file: Looked): string {
  const modified = file.mtime.getTime();
  switch (letter) {
    case "a":
      return (file.isSymbolicLink ? 0o777 : file.mode & 0o7777).toString(8);
    case "A":
      return modeText(file);
    case "b":
      return String(file.blocks);
    case "B":
      return "512";
    case "d":
      return String(file.dev);
    case "D":
      return file.dev.toString(16);
    case "Hd":
      return String(file.dev >> 8);
    case "Ld":
      return String(file.dev & 0xff);
    case "f":
      return ((file.isDirectory ? 0o40000 : file.isSymbolicLink ? 0o120000 : 0o100000) | (file.mode & 0o7777)).toString(
        16,
      );
    case "F":
      return kindOf(file);
    case "t":
    case "T":
      return "0";
    case "G":
    case "U":
    case "g":
    case "u":
      return file[letter];
    case "h":
      return String(file.nlink);
    case "i":
      return String(file.ino);
    case "m":
      return "/";
    case "n":
      return name;
    case "Ln":
      return target === "" ? name : `${name} -> ${target}`;
    case "N":
      return target === "" ? `${quoted(name)}` : `${quoted(name)} -> ${quoted(target)}`;
    case "o":
      return "4096";
    case "s":
      return String(file.size);
    case "w":
      return stamp(file.birthtimeMs);
    case "W":
      return seconds(file.birthtimeMs);
    case "x":
      return stamp(file.atimeMs);
    case "X":
      return seconds(file.atimeMs);
    case "y":
      return stamp(modified);
    case "Y":
      return seconds(modified);
    case "z":
      return stamp(file.ctimeMs);
    case "Z":
      return seconds(file.ctimeMs);
    default:
      return "?";
  }
}

/** Every host has a single ext4 disk. */
function ofDisk(call: Tool, name: string): (letter: string) => string {
  const { bavail: a, blocks: b, files: c, ffree: d, bfree: f, bsize } = diskOf(call, "/");
  const known: Readonly<Record<string, string | number>> = {
    a,
    b,
    c,
    d,
    f,
    i: 0,
    l: 255,
    n: name,
    s: bsize,
    S: bsize,
    t: "ef53",
    T: "ext2/ext3",
  };
  return (letter) => String(known[letter] ?? "?");
}

function formatted(format: string, directive: (letter: string) => string): string {
  return format.replace(
    /%(%|([-0]?)(\d*)(?:\.\d+)?([HL]?[a-zA-Z]))/g,
    (_whole, what: string, flag: string, width: string, letter: string) => {
      if (what === "%") return "%";
      const text = directive(letter);
      return flag === "-" ? text.padEnd(Number(width)) : text.padStart(Number(width), flag === "0" ? "0" : " ");
    },
  );
}

async function stat(call: Tool): Promise<void> {
  const { io, shell } = call;
  call.operand(0);
  const printf = call.value("printf")?.replace(/\\(.)/g, (escape, letter: string) => ESCAPES[letter] ?? escape);
  const line = call.value("c");
  const [terse, whole] = call.has("f") ? [DISK_TERSE, DISK_WHOLE] : [TERSE, WHOLE];
  const format = printf ?? (line !== undefined ? `${line}\n` : call.has("t") ? terse : whole);
  const follow = call.has("L") || call.has("f");
  for (const name of call.words) {
    const path = shell.fileSystem.resolvePath(io.cwd, name);
    const known = await (follow ? shell.fileSystem.stat(path) : shell.fileSystem.lstat(path)).catch(() => undefined);
    if (known === undefined)
      call.fail(
        `cannot ${call.has("f") ? "read file system information for" : "statx"} ${quoted(name)}: ${missingFileReason(call.io, name)}`,
      );
    else if (call.has("f")) io.stdout.write(formatted(format, ofDisk(call, name)));
    else {
      const [target, file] = [
        known.isSymbolicLink ? await shell.fileSystem.readlink(path) : "",
        look(call, path, known, follow),
      ];
      io.stdout.write(formatted(format, (letter) => ofFile(letter, name, target, file)));
    }
  }
}

export const commands: Commands = { stat: tool("stat", "c,format: printf: L,dereference t,terse f,file-system", stat) };
