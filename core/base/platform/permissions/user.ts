/** Who a program of a lab's host runs as. Like a process's ids, it is inherited by all that the program starts. */
import { AsyncLocalStorage } from "node:async_hooks";

export interface User {
  readonly name: string;
  readonly uid: number;
  readonly gid: number;
  /** with `gid` */
  readonly groups: readonly number[];
  readonly home: string;
  readonly shell: string;
  /** the real folder of the user's host: on other hosts everybody arrives as root */
  readonly tree: string;
}

export const ROOT: User = { name: "root", uid: 0, gid: 0, groups: [0], home: "/root", shell: "/bin/bash", tree: "" };

const acting = new AsyncLocalStorage<User>();
let ofProcess = ROOT;

export function currentUser(): User {
  return acting.getStore() ?? ofProcess;
}

/** Where all is done by root the storage is never entered: that would slow every promise of the process. */
export function asUser<T>(user: User, work: () => T): T {
  return user === currentUser() ? work() : acting.run(user, work);
}

/** For a program that has a process to itself. */
export function becomeUser(user: User): void {
  ofProcess = user;
}

/** When no host is left: promises are quick again. */
export function forgetUsers(): void {
  acting.disable();
}
