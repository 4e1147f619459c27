/**
 * File ownership on a lab host. On disk, all files belong to the user who runs the lab, who need not be root and must
 * always have access. So owners, and modes that cannot be set on disk, are stored in a file next to the tree. Unlisted
 * files belong to root.
 *
 * After a version line, that file is a log of JSON lines, `[path, {uid, gid, mode}]` or `[path, null]`; the last line
 * for a path wins. The lab and the host's etcd both append to it, and each reloads it after the other has written.
 * Paths are relative to the host's root, so the file is also valid in a copy of the lab.
 */
import { appendFileSync, mkdirSync, readFileSync, statSync } from "node:fs";
import { dirname, sep } from "node:path";
import * as v from "valibot";
import { parseJsonLines } from "../../schema/json-lines.ts";
import type { Infer } from "../../schema/validate.ts";
import { shownName } from "../node/file-names.ts";
import { replaceFile } from "../node/replace-file.ts";
import { becomeUser, forgetUsers, type User } from "./user.ts";

const id = v.pipe(v.number(), v.integer());
const ownershipSchema = v.object({
  uid: id,
  gid: id,
  /** absent: as on the disk */
  mode: v.optional(v.number()),
});
const lineSchema = v.tuple([v.string(), v.nullable(ownershipSchema)]);

export type Ownership = Infer<typeof ownershipSchema>;
type Line = Infer<typeof lineSchema>;

export const OWNERS_VERSION = 1;
const HEADING = JSON.stringify({ version: OWNERS_VERSION });
const VARIABLE = "QUORUM_LAB_USER";
const trees = new Map<string, Owners>();

/** Each line starts with a newline, so a truncated line does not corrupt the next. */
const textOf = (lines: readonly Line[]): string => lines.map((line) => `\n${JSON.stringify(line)}`).join("");

/** All methods take real paths. */
export class Owners {
  private readonly table = new Map<string, Ownership>();
  private size = 0;

  /** Starts enforcing permissions under `root`. */
  constructor(
    readonly root: string,
    private readonly file: string,
  ) {
    trees.set(root, this);
  }

  /** The up-to-date table for the host that contains `path`; undefined if no host does. */
  static around(path: string): Owners | undefined {
    for (const [root, owners] of trees) if (path === root || path.startsWith(root + sep)) return owners.read();
    return undefined;
  }

  /** Call this in a process that was started with {@link environment}. */
  static inherit(env: Readonly<Record<string, string | undefined>>): void {
    if (env[VARIABLE] === undefined) return;
    const { root, file, user } = JSON.parse(env[VARIABLE]) as { root: string; file: string; user: User };
    new Owners(root, file).read();
    becomeUser(user);
  }

  /** The environment for a process that will run on this host. */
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

  /** Copies the ownership of the tree at `from` to `to`. */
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

  /** Whether no owner or mode has ever been recorded. */
  isNew(): boolean {
    return this.read().size <= HEADING.length;
  }

  /** Creates the file, or drops superseded lines. No other process may be using it. */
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
    else this.table.set(key, ownership);
  }

  private read(): this {
    if ((statSync(this.file, { throwIfNoEntry: false })?.size ?? this.size) === this.size) return this;
    const bytes = readFileSync(this.file);
    this.size = bytes.length;
    this.table.clear();
    for (const line of parseJsonLines(lineSchema, bytes.toString())) this.take(line);
    return this;
  }
}
