/**
 * Who owns the files of a lab's host. On the disk they all belong to whoever runs the lab, who need not be root and must always get at
 * them; so owners, and modes that the disk cannot have, stand in a file beside the tree. What is not listed is root's.
 *
 * Below its version it is a log of JSON lines, `[path, {uid, gid, mode}]` or `[path, null]`, of which the last for a path counts. The lab and the host's
 * etcd both append to it, and each reads it again when the other has. Paths are the host's own, so it holds for a copy of the lab too.
 */
import { appendFileSync, mkdirSync, readFileSync, statSync } from "node:fs";
import { dirname, sep } from "node:path";
import { shownName } from "../node/file-names.ts";
import { replaceFile } from "../node/replace-file.ts";
import { becomeUser, forgetUsers, type User } from "./user.ts";

export interface Ownership {
  readonly uid: number;
  readonly gid: number;
  /** absent: as on the disk */
  readonly mode?: number | undefined;
}

type Line = readonly [path: string, ownership: Ownership | null];

export const OWNERS_VERSION = 1;
const HEADING = JSON.stringify({ version: OWNERS_VERSION });
const VARIABLE = "QUORUM_LAB_USER";
const trees = new Map<string, Owners>();

/** Each begins with a line break, so that one which was cut off spoils no other. */
const textOf = (lines: readonly Line[]): string => lines.map((line) => `\n${JSON.stringify(line)}`).join("");

/** Paths that are given to it are real ones. */
export class Owners {
  private readonly table = new Map<string, Ownership>();
  private size = 0;

  /** From now on rights count below `root`. */
  constructor(
    readonly root: string,
    private readonly file: string,
  ) {
    trees.set(root, this);
  }

  /** Up to date. @returns undefined where the path lies on no host */
  static around(path: string): Owners | undefined {
    for (const [root, owners] of trees) if (path === root || path.startsWith(root + sep)) return owners.read();
    return undefined;
  }

  /** In a process that was started with {@link environment}. */
  static inherit(env: Readonly<Record<string, string | undefined>>): void {
    if (env[VARIABLE] === undefined) return;
    const { root, file, user } = JSON.parse(env[VARIABLE]) as { root: string; file: string; user: User };
    new Owners(root, file).read();
    becomeUser(user);
  }

  /** For a process that is to run on this host. */
  environment(user: User): Record<string, string> {
    return { [VARIABLE]: JSON.stringify({ root: this.root, file: this.file, user }) };
  }

  get(path: string): Ownership {
    return this.table.get(this.key(path)) ?? { uid: 0, gid: 0 };
  }

  set(path: string, { uid, gid, mode }: Ownership): void {
    const before = this.get(path);
    if (before.uid === uid && before.gid === gid && before.mode === mode) return;
    this.append([[this.key(path), uid === 0 && gid === 0 && mode === undefined ? null : { uid, gid, mode }]]);
  }

  /** `to` and all below it is owned as `from` is. */
  copy(from: string, to: string): void {
    const copies = this.below(from).map(([key, ownership]): Line => [
      this.key(to) + key.slice(this.key(from).length),
      ownership,
    ]);
    this.append([...this.below(to).map(([key]): Line => [key, null]), ...copies]);
  }

  forget(path: string): void {
    this.append(this.below(path).map(([key]) => [key, null]));
  }

  /** Whether no owner or mode was ever written down. */
  isNew(): boolean {
    return this.read().size <= HEADING.length;
  }

  /** Makes the file, or drops the lines that no longer count; while no other process has it. */
  compact(): void {
    const text = HEADING + textOf([...this.read().table]);
    if (Buffer.byteLength(text) === this.size) return;
    mkdirSync(dirname(this.file), { recursive: true });
    replaceFile(this.file, text);
    this.size = Buffer.byteLength(text);
  }

  close(): void {
    if (trees.get(this.root) === this) trees.delete(this.root);
    if (trees.size === 0) forgetUsers();
  }

  private key(path: string): string {
    return shownName(path.slice(this.root.length).replaceAll(sep, "/"));
  }

  private below(path: string): Line[] {
    const top = this.key(path);
    return [...this.table].filter(([key]) => key === top || key.startsWith(`${top}/`));
  }

  private append(lines: readonly Line[]): void {
    if (lines.length === 0) return;
    const text = textOf(lines);
    appendFileSync(this.file, text);
    this.size += Buffer.byteLength(text);
    for (const line of lines) this.take(line);
  }

  private take([key, ownership]: Line): void {
    if (ownership === null) this.table.delete(key);
    else if (typeof key === "string" && Number.isInteger(ownership.uid) && Number.isInteger(ownership.gid))
      this.table.set(key, ownership);
  }

  private read(): this {
    if ((statSync(this.file, { throwIfNoEntry: false })?.size ?? this.size) === this.size) return this;
    const bytes = readFileSync(this.file);
    this.size = bytes.length;
    this.table.clear();
    for (const line of bytes
      .toString()
      .split("\n")
      .filter((one) => one.startsWith("["))) {
      try {
        this.take(JSON.parse(line) as Line);
      } catch {
        // its writer was killed in the midst of it
      }
    }
    return this;
  }
}
