/** lab.lock, which limits a lab to one process. */
import { randomBytes } from "node:crypto";
import {
  closeSync,
  existsSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { isHeld, isLocked, lockFileNow, locksHold } from "../../base/platform/node/file-lock.ts";
import { isRunning, startOf } from "../../base/platform/node/process-status.ts";
import { LabDirectoryError } from "./lab-file.ts";

const LOCK = "lab.lock";
/** Retries before concluding that a process in another container holds the lock. */
const LOOKS = 3;

/** @param name of a file in a lab's directory */
export const isLockFile = (name: string): boolean => name === LOCK || name.startsWith(`${LOCK}.`);

/** Whether a process opened the lab and has not closed it. The process may have died. */
export function wasLocked(directory: string): boolean {
  return existsSync(join(directory, LOCK));
}

/** Whether any process has the lab open, including one in another container. */
export function isOpen(directory: string): boolean {
  return holderOf(join(directory, LOCK)) !== undefined || isLocked(join(directory, LOCK));
}

/** The PID that holds the lock at `path`; undefined if no visible process does. */
function holderOf(path: string): number | undefined {
  let text: string;
  try {
    text = readFileSync(path, "utf8");
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    throw error;
  }
  const [number, start = ""] = text.split(" ");
  const holder = Number(number);
  if (!(holder > 0 && isRunning(holder))) return undefined;
  // the PID may have been reused; if start times are not available, as on macOS and Windows, the file lock decides
  const started = startOf(holder);
  const isSame = start !== "" && started !== "" ? start === started : isHeld(path) || !locksHold();
  return isSame ? holder : undefined;
}

/**
 * The lock file contains the holder's PID and start time, so that a reused PID is not mistaken for the holder. It is
 * created atomically, as a hard link to a complete file. PIDs from another container mean nothing here, so the holder
 * also keeps a file lock to show that it is alive.
 * @returns a function that releases the lock; it takes the directory's new path if that has been moved
 * @throws LabDirectoryError if a live process holds the lock
 */
export function lockLab(directory: string): (now?: string) => void {
  // it holds a whole cluster's data, journals and private keys, so other users get no access
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  const path = join(directory, LOCK);
  const own = `${path}.${process.pid}.${randomBytes(4).toString("hex")}`;
  const text = `${process.pid} ${startOf(process.pid)}`;
  writeFileSync(own, text);
  let held = lockFileNow(own, "segment");
  const letGo = (): void => {
    if (held !== undefined) closeSync(held.fd);
    held = undefined;
  };
  let isOurs = false;
  try {
    for (let tries = 0; ; tries++) {
      try {
        if (!put(own, path, text)) {
          letGo();
          held = lockFileNow(path, "segment");
        }
        isOurs = true;
        clearDead(directory);
        return (now = directory) => {
          try {
            release(join(now, LOCK), text);
          } finally {
            letGo();
          }
        };
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== "EEXIST" || tries > 4) throw error;
      }
      const holder = holderOf(path);
      if (holder === process.pid)
        throw new LabDirectoryError("lab-locked", `the lab in ${directory} is already open in this process`);
      if (holder !== undefined)
        throw new LabDirectoryError(
          "lab-locked",
          `the lab in ${directory} is open in process ${holder}; close it there, or choose another directory with --lab`,
        );
      if (isHeld(path)) {
        // another process may be probing the lock at the same moment
        if (tries < LOOKS) continue;
        throw new LabDirectoryError(
          "lab-locked",
          `the lab in ${directory} is open in another container; close it there, or choose another directory with --lab`,
        );
      }
      // two processes may find the same stale lock: rename it, then check that it was not the other one's new lock
      const taken = `${own}.old`;
      try {
        renameSync(path, taken);
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
        continue;
      }
      if (holderOf(taken) !== undefined && !existsSync(path)) renameSync(taken, path);
      else rmSync(taken);
    }
  } finally {
    if (!isOurs) letGo();
    try {
      rmSync(own, { force: true });
    } catch {
      // it is not the lock itself, and clearDead removes it later
    }
  }
}

/** Removes the files of processes that were killed while they were acquiring the lock. */
function clearDead(directory: string): void {
  for (const name of readdirSync(directory)) {
    if (!name.startsWith(`${LOCK}.`)) continue;
    const pid = Number(name.split(".")[2]);
    if (pid !== process.pid && !isRunning(pid)) rmSync(join(directory, name), { force: true });
  }
}

/** Creates the lock file. @returns whether it is a hard link to `own` @throws EEXIST */
function put(own: string, path: string, text: string): boolean {
  try {
    linkSync(own, path);
    return true;
  } catch (error) {
    // a file system without hard links
    if (!["EPERM", "ENOTSUP", "ENOSYS"].includes((error as NodeJS.ErrnoException).code ?? "")) throw error;
    writeFileSync(path, text, { flag: "wx" });
    return false;
  }
}

/** Removes only this process's lock: another process may have replaced it after considering it stale. */
function release(path: string, text: string): void {
  try {
    if (readFileSync(path, "utf8") === text) rmSync(path, { force: true });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
  }
}
