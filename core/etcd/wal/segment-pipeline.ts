/**
 * Preallocates the next WAL segment, so that a cut does not wait for it (etcd server/storage/wal/file_pipeline.go). The
 * file alternates between 0.tmp and 1.tmp. It has its full length, so fdatasync after an append has no size change to
 * write.
 */
import { join } from "node:path";
import type { Disk, DiskFile } from "../../base/platform/disk.ts";

export class SegmentPipeline {
  private count = 0;
  private ready: Promise<DiskFile> | undefined;

  constructor(
    private readonly disk: Disk,
    private readonly directory: string,
    private readonly segmentBytes: number,
  ) {
    this.prepare();
  }

  /** Returns the prepared file and starts preparing the next. @throws DiskError if creating it failed */
  async take(): Promise<DiskFile> {
    const file = await (this.ready ?? this.make());
    this.prepare();
    return file;
  }

  /** Removes the unused prepared file. */
  async close(): Promise<void> {
    const { ready } = this;
    this.ready = undefined;
    const file = await ready?.catch(() => undefined); // a failure no longer matters
    if (!file) return;
    await file.close();
    await this.disk.remove(file.path);
  }

  private prepare(): void {
    this.ready = this.make();
    this.ready.catch(() => undefined); // `take` reports the error; this prevents an unhandled rejection
  }

  private async make(): Promise<DiskFile> {
    const file = await this.disk.open(join(this.directory, `${this.count % 2}.tmp`), "create");
    this.count++;
    try {
      // A crash may have left a file with this name that is longer than the new segment header.
      await file.truncate(0);
      await file.allocate(this.segmentBytes);
    } catch (error) {
      await file.close();
      throw error;
    }
    return file;
  }
}
