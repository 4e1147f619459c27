/**
 * The user that a program on a lab host runs as. Like a process's IDs, it is inherited by everything that the program
 * starts.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import { sep } from "node:path";

export interface User {
  readonly name: string;
  readonly uid: number;
  readonly gid: number;
  /** includes `gid` */
  readonly groups: readonly number[];
  readonly home: string;
  readonly shell: string;
  /** the real root directory of the user's host; on other hosts the user acts as root */
  readonly tree: string;
  /** during a copy between hosts: the users that access its sources and its target, by real path */
  readonly operands?: readonly { readonly real: string; readonly user: User }[];
}

export const ROOT: User = { name: "root", uid: 0, gid: 0, groups: [0], home: "/root", shell: "/bin/bash", tree: "" };

const acting = new AsyncLocalStorage<User>();
let ofProcess = ROOT;

export function currentUser(): User {
  return acting.getStore() ?? ofProcess;
}

/** The user that accesses a real path on the host whose root directory is `tree`. */
export function userAt(path: string, tree: string): User {
  const user = currentUser();
  const own = user.operands
    ?.filter(({ real }) => `${path}${sep}`.startsWith(`${real}${sep}`))
    .sort((a, b) => b.real.length - a.real.length)[0];
  return own?.user ?? (user.tree === tree ? user : ROOT);
}

/**
 * AsyncLocalStorage is not entered while everything runs as root, because it slows down every promise in the process.
 */
export function asUser<T>(user: User, work: () => T): T {
  return user === currentUser() ? work() : acting.run(user, work);
}

/** Sets the user for a program that has its own process. */
export function becomeUser(user: User): void {
  ofProcess = user;
}

/** Call this when no host is left, to remove the overhead on promises. */
export function forgetUsers(): void {
  acting.disable();
}
