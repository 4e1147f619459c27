/**
 * One diagnosis or salvage, in a reader process of its own. Canceling kills that process, which works at any point, and
 * neither that nor a crash affects the open backups.
 */
import { randomUUID } from "node:crypto";
import type { Task } from "../../../recovery/etcd-files/index.ts";
import type { JobStatus } from "../../../contract/diagnosis/commands.ts";
import type { TemporaryDirectory } from "../../library/catalog.ts";
import type { LabLibrary } from "../create-lab.ts";
import { ReaderProcess } from "../reader-process.ts";

type Work<T> = (reader: ReaderProcess, directory: string, task: Task) => Promise<T>;

export class Job<T> {
  status: JobStatus = { id: randomUUID(), state: "running", progress: null, error: "" };
  result: T | null = null;
  /** for what it unpacks and writes; it is kept only if the job succeeds */
  readonly directory: TemporaryDirectory;
  private readonly reader: ReaderProcess;
  private readonly finished: Promise<void>;
  private removed: Promise<void> | undefined;

  constructor({ catalog, dist }: LabLibrary, work: Work<T>) {
    this.directory = catalog.temporaryDirectory();
    this.reader = new ReaderProcess(dist);
    this.finished = this.run(work);
  }

  /** Resolves when its process has exited. A result is kept. */
  async cancel(): Promise<void> {
    this.update({ state: "canceled" });
    await this.reader.kill();
    await this.finished;
  }

  async discard(): Promise<void> {
    await this.cancel();
    await this.removeFiles();
  }

  private async run(work: Work<T>): Promise<void> {
    try {
      const result = await work(this.reader, this.directory.path, {
        onProgress: (progress) => this.update({ progress }),
      });
      if (this.status.state === "running") this.result = result;
      this.update({ state: "done" });
    } catch (error) {
      this.update({ state: "failed", error: (error as Error).message });
    }
    await this.reader.kill();
    if (this.result === null) await this.removeFiles();
  }

  /** Only a running job changes. */
  private update(change: Partial<JobStatus>): void {
    if (this.status.state === "running") this.status = { ...this.status, progress: null, ...change };
  }

  /** A directory that cannot be removed now is removed at the next start. */
  private removeFiles(): Promise<void> {
    return (this.removed ??= this.directory.remove().catch(() => undefined));
  }
}
