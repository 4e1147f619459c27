/**
 * File locks compatible with etcd and bbolt, so that their programs and ours exclude each other. Node has neither
 * flock(2) nor fcntl(2). However, such a lock belongs to the open file, not to the process that requested it: a child
 * process inherits the descriptor, takes the lock and exits, and we hold the lock until we close the file or exit for
 * any reason. macOS takes the lock during open, and so does Windows, on a separate lock file.
 */
import { spawn, spawnSync, type SpawnOptions } from "node:child_process";
import { closeSync, constants, fstatSync, openSync, readFileSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { LockKind } from "../disk.ts";

/** A lock, released by closing `fd`. */
export interface LockedFile {
  readonly fd: number;
  /** unique while this file is open */
  readonly identity: FileIdentity;
}

export interface FileIdentity {
  readonly dev: bigint;
  readonly ino: bigint;
}

interface LockCommand {
  readonly command: string;
  readonly args: readonly string[];
  /** the exit code that means another process holds the lock */
  readonly held: number;
}

/** The file is the child's standard input; the exit code is the errno. */
const perl = (text: string): LockCommand => ({ command: "perl", args: ["-e", text], held: 11 });
const flock = (...args: readonly string[]): LockCommand => ({ command: "flock", args: [...args, "-n", "0"], held: 1 });

/** Tried in this order, fastest first. */
const lockCommands: Readonly<Record<LockKind, readonly LockCommand[]>> = {
  write: [flock("-x"), perl("exit(flock(STDIN, 6) ? 0 : $!+0)")],
  read: [flock("-s"), perl("exit(flock(STDIN, 5) ? 0 : $!+0)")],
  segment: [
    // 37 is F_OFD_SETLK; a struct flock that is zero except for its type locks the whole file; a kernel without it
    // returns EINVAL
    perl(
      'my $l = pack("s x30", 1); exit(0) if fcntl(STDIN, 37, $l); exit($!+0) if $! != 22; exit(flock(STDIN, 6) ? 0 : $!+0)',
    ),
    // requires util-linux 2.41 or later; busybox exits with 1 for an unknown option
    { ...flock("--fcntl", "-E", "11", "-x"), held: 11 },
    flock("-x"),
  ],
};

/** Systems where open(2) can take the flock: O_EXLOCK or O_SHLOCK, plus O_NONBLOCK so that it does not wait. */
const isBsd = /^(darwin|.*bsd)$/.test(process.platform);
const openingFlags: Readonly<Record<LockKind, number>> = { write: 0x24, read: 0x14, segment: 0x24 };

/**
 * libuv's UV_FS_O_EXLOCK and UV_FS_O_TEMPORARY on Windows: no other process can open the file, and it is deleted on
 * close.
 */
const EXCLUSIVE_TEMPORARY = 0x1000_0000 | 0x40;

const absent = new Set<string>();
let weakness: string | undefined;

/** Why the locks taken so far may exclude only our own programs; undefined if they also exclude upstream etcd. */
export function weakLocks(): string | undefined {
  return weakness;
}

/**
 * Locks the file that is at `path` on return; the previous holder may have replaced it in the meantime.
 * @returns undefined if another program holds the lock
 * @throws NodeJS.ErrnoException if the file cannot be opened
 */
export async function lockFile(path: string, kind: LockKind): Promise<LockedFile | undefined> {
  const locking = lock(path, kind);
  let step = locking.next();
  while (step.done !== true) step = locking.next(await run(step.value));
  return step.value;
}

/** The synchronous version of `lockFile`. */
export function lockFileNow(path: string, kind: LockKind): LockedFile | undefined {
  const locking = lock(path, kind);
  let step = locking.next();
  while (step.done !== true) {
    const { way, fd } = step.value;
    const { status, error } = spawnSync(way.command, way.args, optionsFor(fd));
    step = locking.next(error ?? status);
  }
  return step.value;
}

/** Whether the locks taken so far exclude at least our own programs. */
export function locksHold(): boolean {
  return weakness === undefined || process.platform === "win32";
}

/** Whether any process holds a "segment" lock on the file, tested by briefly taking it. */
export function isHeld(path: string): boolean {
  try {
    const file = lockFileNow(path, "segment");
    if (file !== undefined) closeSync(file.fd);
    return file === undefined;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
    return false;
  }
}

/** Like `isHeld`, but cheap: it uses only what can be determined without starting a process. */
export function isLocked(path: string): boolean {
  if (process.platform !== "linux") return isHeld(path);
  const found = statSync(path, { bigint: true, throwIfNoEntry: false });
  return found !== undefined && isListed(found, "segment");
}

/** A program to run on an open file. */
interface LockAttempt {
  readonly way: LockCommand;
  readonly fd: number;
}

/** The exit code; null if it was killed by a signal; an error if it could not be started. */
type Outcome = number | null | NodeJS.ErrnoException;

/** Yields the commands to run and receives their outcomes. */
function* lock(path: string, kind: LockKind): Generator<LockAttempt, LockedFile | undefined, Outcome> {
  for (;;) {
    const file = process.platform === "win32" ? openLockFile(path, kind) : open(path, kind);
    if (file === undefined) return undefined;
    let isOurs = false;
    try {
      isOurs = (yield* take(file, kind)) && isAt(path, file);
      if (isOurs) return file;
      if (isAt(path, file)) return undefined;
    } finally {
      if (!isOurs) closeSync(file.fd);
    }
  }
}

function open(path: string, kind: LockKind): LockedFile | undefined {
  const flags = kind === "read" ? constants.O_RDONLY : constants.O_RDWR;
  let fd: number;
  try {
    fd = openSync(path, isBsd ? flags | openingFlags[kind] : flags);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (isBsd && (code === "EAGAIN" || code === "EWOULDBLOCK")) return undefined;
    if (!isBsd || (code !== "ENOTSUP" && code !== "EOPNOTSUPP")) throw error;
    weakness = `the file system of ${path} does not support locks`;
    fd = openSync(path, flags);
  }
  const { dev, ino } = fstatSync(fd, { bigint: true });
  return { fd, identity: { dev, ino } };
}

/**
 * A Windows lock prevents every process, including its holder, from opening the file, and the directory of an open file
 * cannot be moved. So the lock is taken on an empty file elsewhere, named after this one. It cannot be shared: a reader
 * only checks that there is no writer.
 */
function openLockFile(path: string, kind: LockKind): LockedFile | undefined {
  const { dev, ino } = statSync(path, { bigint: true });
  let fd: number;
  try {
    fd = openSync(
      join(tmpdir(), `quorum-lab-lock-${dev}-${ino}`),
      constants.O_RDWR | constants.O_CREAT | EXCLUSIVE_TEMPORARY,
    );
  } catch (error) {
    // EPERM: the holder is closing it right now
    if (["EBUSY", "EPERM"].includes((error as NodeJS.ErrnoException).code ?? "")) return undefined;
    throw error;
  }
  if (kind !== "read") return { fd, identity: { dev, ino } };
  closeSync(fd);
  return open(path, kind);
}

/** @throws NodeJS.ErrnoException if resources are too low to start a child, which says nothing about the lock */
function* take({ fd, identity }: LockedFile, kind: LockKind): Generator<LockAttempt, boolean, Outcome> {
  if (process.platform === "win32") weakness = "node cannot take the locks that etcd takes on Windows";
  if (process.platform !== "linux") return true;
  let refusal: number | undefined;
  for (const way of lockCommands[kind]) {
    if (absent.has(way.command)) continue;
    const outcome = yield { way, fd };
    if (outcome === 0) return true;
    // a killed child gives no result; a caller that waits for the lock will retry
    if (outcome === way.held || outcome === null) return false;
    if (typeof outcome === "number") refusal ??= outcome;
    else if (outcome.code === "ENOENT" || outcome.code === "EACCES") absent.add(way.command);
    else throw outcome;
  }
  weakness =
    refusal === undefined
      ? "neither flock(1) nor perl is installed"
      : `the file system does not support locks (${refusal})`;
  return !isListed(identity, kind);
}

function run({ way, fd }: LockAttempt): Promise<Outcome> {
  return new Promise((resolve) => {
    const child = spawn(way.command, way.args, optionsFor(fd));
    child.once("error", resolve);
    child.once("exit", resolve);
  });
}

/** Detaches the child from the terminal, whose Ctrl-C is meant for us, and from the user's Perl settings. */
function optionsFor(fd: number): SpawnOptions & { readonly stdio: [number, "ignore", "ignore"] } {
  return { stdio: [fd, "ignore", "ignore"], detached: true, env: { PATH: process.env.PATH ?? "/usr/bin:/bin" } };
}

function isAt(path: string, { identity }: LockedFile): boolean {
  const found = statSync(path, { bigint: true, throwIfNoEntry: false });
  return found !== undefined && found.dev === identity.dev && found.ino === identity.ino;
}

/**
 * Whether the kernel lists a conflicting lock: the fallback if none can be taken. Locks in other containers are not
 * listed.
 */
function isListed({ dev, ino }: FileIdentity, kind: LockKind): boolean {
  const major = ((dev >> 8n) & 0xfffn) | ((dev >> 32n) & ~0xfffn);
  const minor = (dev & 0xffn) | ((dev >> 12n) & ~0xffn);
  const hex = (value: bigint): string => value.toString(16).padStart(2, "0");
  const place = ` ${hex(major)}:${hex(minor)}:${ino} `;
  try {
    const locks = readFileSync("/proc/locks", "latin1").split("\n");
    return locks.some((line) => line.includes(place) && (kind !== "read" || line.includes(" WRITE ")));
  } catch {
    return false; // no /proc, so the state is unknown
  }
}
