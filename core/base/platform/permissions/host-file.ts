/** Applies the rules of path_resolution(7), chmod(2) and chown(2) to one path on a lab host, for the current user. */
import { chmodSync, constants, lstatSync, readdirSync, type Stats } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { Owners } from "./owners.ts";
import { type User, userAt } from "./user.ts";

const { R_OK, W_OK, X_OK } = constants;
const SET_GROUP = 0o2000;
const STICKY = 0o1000;
const UMASK = 0o022;
const WINDOWS = process.platform === "win32";

/** Bookkeeping to run after the call has succeeded. */
export type AfterCall = (() => void) | undefined;

/** A missing file is never rejected here; the real call reports it. */
export class HostFile {
  private readonly user: User;

  private constructor(
    private readonly path: string,
    private readonly call: string,
    private readonly owners: Owners,
  ) {
    this.user = userAt(path, owners.root);
  }

  /**
   * @param call the system call, for error messages
   * @returns undefined for a path outside all hosts, and for a file descriptor
   * @throws EACCES if a parent directory lacks search permission
   */
  static at(name: unknown, call: string): HostFile | undefined {
    if (typeof name !== "string") return undefined;
    const path = resolve(name);
    const owners = Owners.around(path);
    if (owners === undefined) return undefined;
    const file = new HostFile(path, call, owners);
    if (file.user.uid === 0) return file;
    for (let above = dirname(path); above.length > owners.root.length; above = dirname(above)) file.need(X_OK, above);
    return file;
  }

  /** Replaces the real owner and mode with those on the lab host. */
  overlay(stats: Stats, path = this.path): Stats {
    // Windows reports 0666 for everything
    const usual = WINDOWS && !stats.isSymbolicLink() ? (stats.isDirectory() ? 0o755 : 0o644) : stats.mode & 0o7777;
    const { uid, gid, mode = usual } = this.owners.get(path);
    return Object.assign(stats, { uid, gid, mode: (stats.mode & ~0o7777) | mode });
  }

  stats(path = this.path): Stats | undefined {
    try {
      const stats = lstatSync(path, { throwIfNoEntry: false });
      return stats && this.overlay(stats, path);
    } catch {
      // a path under a regular file does not exist
      return undefined;
    }
  }

  need(permissions: number, path = this.path): undefined {
    const { uid, groups } = this.user;
    const stats = uid === 0 ? undefined : this.stats(path);
    if (stats === undefined) return;
    const granted = stats.mode >> (stats.uid === uid ? 6 : groups.includes(stats.gid) ? 3 : 0);
    if ((granted & permissions) !== permissions) this.refuse("EACCES");
  }

  /** @param mode undefined for a symbolic link, which has no mode */
  create(mode: number | undefined, withParents = false): AfterCall {
    if (this.stats() !== undefined) return undefined;
    const made = [this.path];
    while (withParents && made[0] !== this.owners.root && this.stats(dirname(made[0]!)) === undefined)
      made.unshift(dirname(made[0]!));
    const directory = this.stats(dirname(made[0]!));
    if (directory === undefined) return undefined;
    this.need(W_OK, dirname(made[0]!));
    // record the owner first, so a program that is killed in between does not find its file owned by root
    for (const path of made)
      this.owners.set(path, { uid: this.user.uid, gid: directory.mode & SET_GROUP ? directory.gid : this.user.gid });
    return mode === undefined ? undefined : () => made.forEach((path) => this.keepMode(mode & ~UMASK, path));
  }

  remove(withContents = false): AfterCall {
    if (this.user.uid !== 0) this.needRemovable(this.path, withContents);
    return () => this.owners.forget(this.path);
  }

  /** Adds a second name, as link(2) does, and as rename(2) does before it removes the first. */
  name(to: HostFile | undefined): AfterCall {
    if (to?.owners !== this.owners) return to?.create(undefined);
    to.need(W_OK, dirname(to.path));
    to.remove();
    const copy = (): void => this.owners.copy(this.path, to.path);
    return to.stats() === undefined ? void copy() : copy;
  }

  touch(): undefined {
    if (!this.owns(this.path)) this.need(W_OK);
  }

  chmod(mode: number): void {
    if (!this.owns(this.path)) this.refuse("EPERM");
    this.keepMode(mode);
  }

  /** -1 leaves an ID unchanged. */
  chown(uid: number, gid: number): void {
    const before = this.owners.get(this.path);
    const after = { ...before, ...(uid >= 0 && { uid }), ...(gid >= 0 && { gid }) };
    const staysOwn =
      this.owns(this.path) &&
      after.uid === before.uid &&
      (after.gid === before.gid || this.user.groups.includes(after.gid));
    if (this.user.uid !== 0 && !staysOwn) this.refuse("EPERM");
    this.owners.set(this.path, after);
  }

  /**
   * On disk, the user who runs the lab always keeps read and write access, like a host's root, and no other user can
   * write.
   */
  keepMode(wanted: number, path = this.path): void {
    const stats = lstatSync(path, { throwIfNoEntry: false });
    if (stats === undefined || stats.isSymbolicLink()) return;
    const mode = wanted & 0o7777;
    const real = (mode & 0o777 & ~UMASK) | (stats.isDirectory() ? 0o700 : 0o600);
    if ((stats.mode & 0o7777) !== real) chmodSync(path, real);
    this.owners.set(path, { ...this.owners.get(path), mode: real === mode && !WINDOWS ? undefined : mode });
  }

  private needRemovable(path: string, withContents: boolean): void {
    const stats = this.stats(path);
    if (stats === undefined) return;
    const directory = dirname(path);
    this.need(W_OK | X_OK, directory);
    if (this.stats(directory)!.mode & STICKY && !this.owns(path) && !this.owns(directory)) this.refuse("EPERM");
    if (!withContents || !stats.isDirectory()) return;
    this.need(R_OK, path);
    for (const name of readdirSync(path)) this.needRemovable(join(path, name), true);
  }

  private owns(path: string): boolean {
    return this.user.uid === 0 || this.user.uid === this.owners.get(path).uid;
  }

  private refuse(code: "EACCES" | "EPERM"): never {
    const { call: syscall, path } = this;
    const words = code === "EACCES" ? "permission denied" : "operation not permitted";
    throw Object.assign(new Error(`${code}: ${words}, ${syscall} '${path}'`), { code, syscall, path });
  }
}
