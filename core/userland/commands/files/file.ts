/** file: detects a file's type from its first bytes. */
import { largest } from "../../../base/platform/long-lists.ts";
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { lstatOf, statOf, targetOf } from "../shared/file-lookup.ts";
import { entryPath } from "../../../programs/entry-path.ts";
import { type Tool, tool } from "../shared/tool.ts";

interface Kind {
  readonly text: string;
  readonly type: string;
}

const kind = (text: string, type: string): Kind => ({ text, type });

const SCRIPTS: Readonly<Record<string, Kind>> = {
  sh: kind("POSIX shell script", "text/x-shellscript"),
  bash: kind("Bourne-Again shell script", "text/x-shellscript"),
  python3: kind("Python script", "text/x-script.python"),
  python: kind("Python script", "text/x-script.python"),
  perl: kind("Perl script", "text/x-perl"),
};

const PROGRAM = kind("ELF 64-bit LSB executable, x86-64", "application/x-executable");

const MAGIC: readonly (readonly [start: string, kind: Kind])[] = [
  ["7f454c46", PROGRAM],
  // the header of the lab's programs in /usr/bin
  ["23216c616220", PROGRAM],
  ["1f8b08", kind("gzip compressed data", "application/gzip")],
  ["fd377a585a00", kind("XZ compressed data", "application/x-xz")],
  ["425a68", kind("bzip2 compressed data", "application/x-bzip2")],
  ["28b52ffd", kind("Zstandard compressed data (v0.8+)", "application/zstd")],
  ["504b0304", kind("Zip archive data", "application/zip")],
  ["89504e47", kind("PNG image data", "image/png")],
];

function textKind(data: Buffer): Kind {
  const text = data.toString();
  const isAscii = !data.some((byte) => byte > 127);
  const isUtf8 = isAscii || !text.includes("\ufffd");
  const charset = isAscii ? "ASCII" : isUtf8 ? "Unicode text, UTF-8" : "ISO-8859";
  const longest = text.split("\n").reduce((most, line) => Math.max(most, line.length), 0);
  const long = longest > 300 ? `, with very long lines (${longest})` : "";
  const ends = /\r\n/.test(text)
    ? ", with CRLF line terminators"
    : text.includes("\n")
      ? ""
      : ", with no line terminators";
  const script = /^#! ?\S*?(?:\/env\s+)?([\w.]+)\b.*/.exec(text);
  const interpreter = SCRIPTS[/^#!.*?([\w.]+)\s*(?:-\S+)*\s*(?:\n|$)/.exec(text)?.[1] ?? ""];
  if (script !== null && interpreter !== undefined)
    return kind(`${interpreter.text}, ${charset} text executable${long}${ends}`, interpreter.type);
  if (/^-----BEGIN CERTIFICATE-----/.test(text)) return kind("PEM certificate", "text/plain");
  if (/^-----BEGIN (RSA |EC )?PRIVATE KEY-----/.test(text))
    return kind(
      `PEM ${/RSA/.exec(text.slice(0, 40)) ? "RSA " : /EC/.exec(text.slice(0, 40)) ? "EC " : ""}private key`,
      "text/plain",
    );
  if (/^\s*[[{]/.test(text)) {
    try {
      JSON.parse(text);
      return kind("JSON text data", "application/json");
    } catch {
      // treat it as ordinary text
    }
  }
  return kind(`${charset} text${long}${ends}`, "text/plain");
}

function contentKind(data: Buffer): Kind {
  if (data.length === 0) return kind("empty", "inode/x-empty");
  const magic = MAGIC.find(([start]) => data.subarray(0, 8).toString("hex").startsWith(start));
  if (magic !== undefined) return magic[1];
  if (data.subarray(257, 262).toString() === "ustar")
    return kind(
      `POSIX tar archive${data.subarray(262, 264).toString() === " \0" || data[262] === 32 ? " (GNU)" : ""}`,
      "application/x-tar",
    );
  return data.some((byte) => byte < 7 || (byte > 13 && byte < 27) || byte === 127)
    ? kind("data", "application/octet-stream")
    : textKind(data);
}

/** Only this many bytes of a large file are examined. */
const LOOKED_AT = 7 * 1024 * 1024;

async function file(call: Tool): Promise<void> {
  const { io, words } = call;
  call.operand(0);
  const width = largest(words.map(({ length }) => length)) + 2;
  for (const name of words) {
    const start = call.has("b") ? "" : `${name}:`.padEnd(width);
    const stats = call.has("L") ? statOf(io, name) : lstatOf(io, name);
    const isType = call.has("i") || call.has("mime-type");
    const say = (one: Kind, charset: string): void =>
      void io.stdout.write(`${start}${isType ? one.type + (call.has("i") ? `; charset=${charset}` : "") : one.text}\n`);
    if (stats?.isDirectory() === true) say(kind("directory", "inode/directory"), "binary");
    else if (stats?.isSymbolicLink() === true) {
      const target = targetOf(call.shell.host, entryPath(io, name));
      say(
        kind(`${statOf(io, name) === undefined ? "broken " : ""}symbolic link to ${target}`, "inode/symlink"),
        "binary",
      );
    } else {
      try {
        const data = await call.bytes(name, LOOKED_AT);
        const one = contentKind(data);
        say(one, /^text|json/.test(one.type) ? (data.some((byte) => byte > 127) ? "utf-8" : "us-ascii") : "binary");
      } catch (error) {
        io.stdout.write(`${start}cannot open \`${name}' (${fileError(error)})\n`);
      }
    }
  }
}

export const commands: Commands = {
  file: tool(
    "file",
    "b,brief i,mime mime-type L,dereference h,no-dereference k,keep-going z,uncompress s,special-files",
    file,
  ),
};
