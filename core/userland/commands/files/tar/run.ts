/** The state of one tar invocation: its arguments, messages and exit code. */
import { isAbsolute, posix } from "node:path";
import { linksAreFiles } from "../../../../base/platform/node/links.ts";
import type { ProgramIo } from "../../../../programs/program.ts";
import { formatted } from "../../../tools/dates/format.ts";
import { zoneOf } from "../../../tools/dates/zones.ts";
import { matches } from "../../../tools/text/patterns.ts";
import type { TarEntry, TarOwner } from "../../../tar-archive.ts";
import type { HostFiles } from "../../../world.ts";
import { noFollowPath } from "../../../../programs/no-follow-path.ts";
import type { Arguments } from "./arguments.ts";
import { transformOf } from "./transform.ts";
import { Accounts } from "../../../accounts.ts";

/** It cannot go on. */
export class Fatal extends Error {}

const KINDS = { folder: "d", file: "-", link: "l", twin: "h" } as const;
/** Owner and size together, as long as they fit. */
const MIDDLE_WIDTH = 19;

export const ROOT: TarOwner = { user: "root", group: "root", uid: 0, gid: 0 };

export class Run {
  code = 0;
  /** A member under the name that --transform gives it. */
  readonly transformed: (entry: TarEntry) => TarEntry;
  private readonly said = new Set<string>();
  private width = MIDDLE_WIDTH;

  constructor(
    readonly io: ProgramIo,
    readonly asked: Arguments,
    private readonly files: HostFiles,
    readonly accounts = new Accounts(files),
  ) {
    this.transformed = transformOf(asked.values("transform"));
  }

  /** of the archive; "-" is a stream */
  get file(): string {
    return this.asked.value("file") ?? "-";
  }

  /** Links of a host that begin at its root hold paths of this machine, so that members follow them, too. */
  targetShown(target: string): string {
    return isAbsolute(target) ? this.files.shown(target) : target;
  }
  targetStored(target: string): string {
    // by the tree, as a masked unit leads to /dev/null and not to what stands in for it
    return target.startsWith("/") && !linksAreFiles
      ? noFollowPath({ cwd: "/", path: (name) => this.files.real(name) }, target)
      : target;
  }

  note(text: string): void {
    this.io.stderr.write(`tar: ${text}\n`);
  }
  fail(text: string): void {
    this.note(text);
    this.code = 2;
  }

  /** A member is named so that it can be unpacked anywhere. */
  memberName(name: string): string {
    if (this.asked.has("absolute-names")) return name;
    const [prefix] = /^(?:.*\/)?\.\.(?:\/+|$)|^\/+/.exec(name) ?? [""];
    if (prefix !== "" && !this.said.has(prefix)) this.note(`Removing leading \`${prefix}' from member names`);
    this.said.add(prefix);
    return name.slice(prefix.length) || ".";
  }

  /** A member's line for -v, or with all that is known of it. */
  line(entry: TarEntry, long: boolean): string {
    const { io, asked } = this;
    const name = entry.kind === "folder" ? `${entry.path.replace(/\/$/, "")}/` : entry.path;
    if (!long) return `${name}\n`;
    const { user, group, uid, gid } = entry.owner ?? ROOT;
    const owner = asked.has("numeric-owner") ? `${uid}/${gid}` : `${user || uid}/${group || gid}`;
    this.width = Math.max(this.width, owner.length + 1 + String(entry.size).length);
    const bits = [...(entry.mode & 0o777).toString(2).padStart(9, "0")]
      .map((bit, at) => (bit === "1" ? "rwx"[at % 3]! : "-"))
      .join("");
    const at = formatted(asked.has("full-time") ? "%F %T" : "%F %R", new Date(entry.at * 1000), zoneOf(io.env["TZ"]));
    const target =
      entry.kind === "link" ? ` -> ${entry.target}` : entry.kind === "twin" ? ` link to ${entry.target}` : "";
    return `${KINDS[entry.kind]}${bits} ${owner}${String(entry.size).padStart(this.width - owner.length)} ${at} ${name}${target}\n`;
  }
}

/** A pattern of --exclude may fit any part of a name, and takes what lies below with it. */
export function isExcluded(name: string, patterns: readonly string[]): boolean {
  if (patterns.length === 0) return false;
  const parts = name.split("/");
  const pieces = parts.flatMap((_, from) =>
    parts.slice(from).map((__, size) => parts.slice(from, from + size + 1).join("/")),
  );
  return pieces.some((piece) => patterns.some((pattern) => matches(piece, pattern)));
}

export function within(folder: string, name: string): string {
  return name.startsWith("/") ? name : posix.join(folder, name);
}
