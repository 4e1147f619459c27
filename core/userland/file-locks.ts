/** Whole-file locks, as in flock(2), between the lab's programs. A lock belongs to the file, not to its name. */
import { fstatSync } from "../base/platform/confinement/fs.ts";

type Kind = "shared" | "exclusive";

/** Lock holders by file. An owner is the open file through which the lock was taken. */
const locks = new Map<string, Map<object, Kind>>();
const waiting = new Set<() => void>();

/** @param file an open file descriptor */
export function fileKey(file: number): string {
  const { dev, ino } = fstatSync(file, { bigint: true });
  return `${dev}:${ino}`;
}

/** @returns whether `owner` now holds the lock; an existing lock of that owner on the file is converted */
export function lock(key: string, owner: object, kind: Kind): boolean {
  const holders = locks.get(key) ?? new Map<object, Kind>();
  const others = [...holders].filter(([holder]) => holder !== owner);
  if (others.some(([, held]) => kind === "exclusive" || held === "exclusive")) return false;
  locks.set(key, holders.set(owner, kind));
  if (kind === "shared") wake();
  return true;
}

export function unlock(key: string, owner: object): void {
  const holders = locks.get(key);
  if (holders?.delete(owner) !== true) return;
  if (holders.size === 0) locks.delete(key);
  wake();
}

function wake(): void {
  for (const look of [...waiting]) look();
}

/** Waits for a lock. @returns false if `signal` aborts first */
export function locked(key: string, owner: object, kind: Kind, signal: AbortSignal): Promise<boolean> {
  return new Promise((resolve) => {
    const end = (has: boolean): void => {
      waiting.delete(look);
      signal.removeEventListener("abort", giveUp);
      resolve(has);
    };
    const look = (): void => {
      if (lock(key, owner, kind)) end(true);
    };
    const giveUp = (): void => end(false);
    if (signal.aborted) return resolve(false);
    waiting.add(look);
    signal.addEventListener("abort", giveUp);
    look();
  });
}
