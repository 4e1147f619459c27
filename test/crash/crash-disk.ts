/** Wraps the real disk and kills the member at a chosen call. Uses SIGKILL, so that no cleanup code runs. */
import type { Disk, DiskFile } from "../../core/base/platform/disk.ts";
import { type Operation, pointOf } from "./points.ts";

export interface CrashTrigger {
  readonly point: string;
  /** which call with this name crashes, counted from 1 */
  readonly nth: number;
  /** "amid": a write is half done; any other call is in progress */
  readonly moment: "before" | "amid" | "after";
}

const SECTOR = 512;

function die(): never {
  process.kill(process.pid, "SIGKILL");
  for (;;);
}

export class CrashDisk implements Disk {
  private death: CrashTrigger | undefined;
  private left = 0;

  constructor(private readonly disk: Disk) {}

  meet(death: CrashTrigger): void {
    this.death = death;
    this.left = death.nth;
  }

  async open(path: string, mode: "read" | "write" | "create"): Promise<DiskFile> {
    const open = (): Promise<DiskFile> => this.disk.open(path, mode);
    return this.wrap(await (mode === "create" ? this.pass("open", path, open) : open()));
  }

  exists(path: string): Promise<boolean> {
    return this.disk.exists(path);
  }

  list(path: string): Promise<string[]> {
    return this.disk.list(path);
  }

  makeDirectory(path: string): Promise<void> {
    return this.disk.makeDirectory(path);
  }

  rename(from: string, to: string): Promise<void> {
    return this.pass("rename", from, () => this.disk.rename(from, to));
  }

  remove(path: string): Promise<void> {
    return this.pass("remove", path, () => this.disk.remove(path));
  }

  syncDirectory(path: string): Promise<void> {
    return this.pass("sync", path, () => this.disk.syncDirectory(path));
  }

  lock(path: string): Promise<{ release(): Promise<void> }> {
    return this.disk.lock(path);
  }

  private wrap(file: DiskFile): DiskFile {
    const { path } = file;
    return {
      path,
      size: () => file.size(),
      readSync: (target, position) => file.readSync(target, position),
      read: (target, position) => file.read(target, position),
      write: (buffers, position) => {
        const half = (): Promise<void> => {
          const whole = Buffer.concat(buffers);
          // neither a kill nor a power loss tears a sector
          const end = Math.floor((position + whole.length / 2) / SECTOR) * SECTOR;
          return end <= position ? Promise.resolve() : file.write([whole.subarray(0, end - position)], position);
        };
        return this.pass("write", path, () => file.write(buffers, position), half, position);
      },
      allocate: (size) => this.pass("allocate", path, () => file.allocate(size)),
      truncate: (size) => this.pass("truncate", path, () => file.truncate(size)),
      datasync: (idle) => this.pass("sync", path, () => file.datasync(idle)),
      close: () => file.close(),
    };
  }

  /** @param half performs part of the operation */
  private async pass<Result>(
    operation: Operation,
    path: string,
    call: () => Promise<Result>,
    half?: () => Promise<void>,
    position?: number,
  ): Promise<Result> {
    const { death } = this;
    if (death === undefined || death.point !== pointOf(operation, path, position) || --this.left > 0) return call();
    if (death.moment === "amid") await (half?.() ?? new Promise((resolve) => void (call(), setImmediate(resolve))));
    else if (death.moment === "after") await call();
    return die();
  }
}
