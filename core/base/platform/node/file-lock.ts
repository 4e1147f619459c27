/**
 * Locks as etcd and bbolt take them, so that their programs and ours keep out of each other's files. Node has neither flock(2) nor
 * fcntl(2). But such a lock belongs to the open file and not to the process that asked for it: a child that inherits the
 * descriptor takes it and ends, and it stays ours until we close the file or die, however that happens. macOS takes the lock while
 * opening, and so does Windows, on a stand-in.
 */
import { spawn, spawnSync, type SpawnOptions } from "node:child_process";
import { closeSync, constants, fstatSync, openSync, readFileSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { LockKind } from "../disk.ts";

/** A lock, which closing `fd` ends. */
export interface LockedFile {
  readonly fd: number;
  /** no other file has it while this one is open */
  readonly identity: FileIdentity;
}

export interface FileIdentity {
  readonly dev: bigint;
  readonly ino: bigint;
}

interface Way {
  readonly command: string;
  readonly args: readonly string[];
  /** exit code that says that somebody else has the lock */
  readonly held: number;
}

/** The file is the child's standard input; the exit code is the errno. */
const perl = (text: string): Way => ({ command: "perl", args: ["-e", text], held: 11 });
const flock = (...args: readonly string[]): Way => ({ command: "flock", args: [...args, "-n", "0"], held: 1 });

/** Tried in this order, the quickest first. */
const waysTo: Readonly<Record<LockKind, readonly Way[]>> = {
  write: [flock("-x"), perl("exit(flock(STDIN, 6) ? 0 : $!+0)")],
  read: [flock("-s"), perl("exit(flock(STDIN, 5) ? 0 : $!+0)")],
  segment: [
    // 37 is F_OFD_SETLK, and a struct flock that is zero but for its type means the whole file; a kernel that does not know it says EINVAL
    perl(
      'my $l = pack("s x30", 1); exit(0) if fcntl(STDIN, 37, $l); exit($!+0) if $! != 22; exit(flock(STDIN, 6) ? 0 : $!+0)',
    ),
    // of util-linux 2.41 and later; busybox answers 1 to what it does not know
    { ...flock("--fcntl", "-E", "11", "-x"), held: 11 },
    flock("-x"),
  ],
};

/** Where open(2) takes flock's lock along: O_EXLOCK or O_SHLOCK, and O_NONBLOCK, which makes it answer at once. */
const isBsd = /^(darwin|.*bsd)$/.test(process.platform);
const openingFlags: Readonly<Record<LockKind, number>> = { write: 0x24, read: 0x14, segment: 0x24 };

/** libuv's UV_FS_O_EXLOCK and UV_FS_O_TEMPORARY on Windows: nobody else can open the file, and it goes when it is closed. */
const ALONE_AND_PASSING = 0x1000_0000 | 0x40;

const absent = new Set<string>();
let weakness: string | undefined;

/** Why locks taken so far may hold among programs of ours only; undefined: they hold for etcd too. */
export function weakLocks(): string | undefined {
  return weakness;
}

/**
 * Locks the file that is at `path` when this is done: whoever had it before may have put another in its place.
 * @returns undefined when another program has it. @throws NodeJS.ErrnoException it cannot be opened
 */
export async function lockFile(path: string, kind: LockKind): Promise<LockedFile | undefined> {
  const locking = lock(path, kind);
  let step = locking.next();
  while (step.done !== true) step = locking.next(await run(step.value));
  return step.value;
}

/** The same, on the spot. */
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

/** Whether locks taken so far keep at least programs of ours out. */
export function locksHold(): boolean {
  return weakness === undefined || process.platform === "win32";
}

/** Whether somebody has a "segment" lock on the file, found out by taking it for a moment. */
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

/** The same, as far as it is known without starting a program; costs next to nothing. */
export function isLocked(path: string): boolean {
  if (process.platform !== "linux") return isHeld(path);
  const found = statSync(path, { bigint: true, throwIfNoEntry: false });
  return found !== undefined && isListed(found, "segment");
}

/** A program to run on an open file. */
interface Errand {
  readonly way: Way;
  readonly fd: number;
}

/** Its exit code; null: a signal ended it; an error: it could not be run. */
type Outcome = number | null | NodeJS.ErrnoException;

/** Says what to run, and is told how that ended. */
function* lock(path: string, kind: LockKind): Generator<Errand, LockedFile | undefined, Outcome> {
  for (;;) {
    const file = process.platform === "win32" ? openStandIn(path, kind) : open(path, kind);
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
    weakness = `the file system of ${path} knows no locks`;
    fd = openSync(path, flags);
  }
  const { dev, ino } = fstatSync(fd, { bigint: true });
  return { fd, identity: { dev, ino } };
}

/**
 * Windows' lock keeps everybody from opening a file, its holder too, and the folder of an open file cannot be moved. So the lock is taken on
 * an empty file elsewhere that is named after this one. It cannot be shared: who reads only looks that nobody writes.
 */
function openStandIn(path: string, kind: LockKind): LockedFile | undefined {
  const { dev, ino } = statSync(path, { bigint: true });
  let fd: number;
  try {
    fd = openSync(
      join(tmpdir(), `quorum-lab-lock-${dev}-${ino}`),
      constants.O_RDWR | constants.O_CREAT | ALONE_AND_PASSING,
    );
  } catch (error) {
    // EPERM: its holder is closing it just now
    if (["EBUSY", "EPERM"].includes((error as NodeJS.ErrnoException).code ?? "")) return undefined;
    throw error;
  }
  if (kind !== "read") return { fd, identity: { dev, ino } };
  closeSync(fd);
  return open(path, kind);
}

/** @throws NodeJS.ErrnoException there is no room for a child: that says nothing about the lock */
function* take({ fd, identity }: LockedFile, kind: LockKind): Generator<Errand, boolean, Outcome> {
  if (process.platform === "win32") weakness = "node cannot take the locks that etcd takes on Windows";
  if (process.platform !== "linux") return true;
  let refusal: number | undefined;
  for (const way of waysTo[kind]) {
    if (absent.has(way.command)) continue;
    const outcome = yield { way, fd };
    if (outcome === 0) return true;
    // one that was killed told nothing: whoever waits for the lock asks again
    if (outcome === way.held || outcome === null) return false;
    if (typeof outcome === "number") refusal ??= outcome;
    else if (outcome.code === "ENOENT" || outcome.code === "EACCES") absent.add(way.command);
    else throw outcome;
  }
  weakness =
    refusal === undefined ? "there is neither flock(1) nor perl" : `the file system knows no locks (${refusal})`;
  return !isListed(identity, kind);
}

function run({ way, fd }: Errand): Promise<Outcome> {
  return new Promise((resolve) => {
    const child = spawn(way.command, way.args, optionsFor(fd));
    child.once("error", resolve);
    child.once("exit", resolve);
  });
}

/** Apart from the terminal, whose Ctrl-C is meant for us, and from settings of perl's that are meant for other programs. */
function optionsFor(fd: number): SpawnOptions & { readonly stdio: [number, "ignore", "ignore"] } {
  return { stdio: [fd, "ignore", "ignore"], detached: true, env: { PATH: process.env.PATH ?? "/usr/bin:/bin" } };
}

function isAt(path: string, { identity }: LockedFile): boolean {
  const found = statSync(path, { bigint: true, throwIfNoEntry: false });
  return found !== undefined && found.dev === identity.dev && found.ino === identity.ino;
}

/** Whether the kernel lists a lock of somebody else's: the next best, where none can be taken. It tells nothing of other containers. */
function isListed({ dev, ino }: FileIdentity, kind: LockKind): boolean {
  const major = ((dev >> 8n) & 0xfffn) | ((dev >> 32n) & ~0xfffn);
  const minor = (dev & 0xffn) | ((dev >> 12n) & ~0xffn);
  const hex = (value: bigint): string => value.toString(16).padStart(2, "0");
  const place = ` ${hex(major)}:${hex(minor)}:${ino} `;
  try {
    const locks = readFileSync("/proc/locks", "latin1").split("\n");
    return locks.some((line) => line.includes(place) && (kind !== "read" || line.includes(" WRITE ")));
  } catch {
    return false; // no /proc: nothing is known
  }
}
