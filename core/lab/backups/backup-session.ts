/** One open backup as the lab process sees it: its state, its running commands and its temporary directory. */
import type { Task } from "../../recovery/etcd-files/index.ts";
import { CommandError } from "../../contract/backend.ts";
import type { OpenBackup } from "../../contract/backups/state.ts";
import type { BackupProgress } from "../../contract/backups/report.ts";
import type { TemporaryDirectory } from "../library/catalog.ts";

interface Work {
  readonly abort: AbortController;
  progress: BackupProgress | null;
}

export type Action<T> = (task: Required<Task>) => Promise<T>;

export class BackupSession {
  /** An upload is not listed until it is complete. */
  state: OpenBackup["state"] | "uploading" = "uploading";
  hasEncryptionConfig = false;
  hasToken = false;
  olderSnapshot: string | null = null;
  /** aborted when what was read from it no longer holds: it is closed, has failed, or has other keys */
  outdated = new AbortController();
  /** aborted when it is closed or has failed */
  readonly closed = new AbortController();
  private error = "";
  private opened: Promise<unknown> = Promise.resolve();
  private removed: Promise<void> | undefined;
  private readonly running = new Map<Work, Promise<unknown>>();

  constructor(
    readonly id: string,
    readonly name: string,
    readonly directory: TemporaryDirectory,
  ) {}

  /** undefined during its upload */
  get view(): OpenBackup | undefined {
    const { id, name, state, error, hasEncryptionConfig, hasToken, olderSnapshot } = this;
    const progress = [...this.running.keys()].find((work) => work.progress !== null)?.progress ?? null;
    return state === "uploading"
      ? undefined
      : { id, name, state, progress, error, hasEncryptionConfig, hasToken, olderSnapshot };
  }

  /** @returns resolves when it is ready or has failed */
  open(action: Action<unknown>): Promise<unknown> {
    this.state = "opening";
    return (this.opened = BackupSession.run([this], action).then(
      () => (this.state = "ready"),
      (error: Error) => this.fail(error.message),
    ));
  }

  fail(reason: string): void {
    this.state = "failed";
    this.error = reason;
    this.hasEncryptionConfig = this.hasToken = false;
  }

  /** Waits for the opening. @throws CommandError if that failed */
  async whenReady(): Promise<void> {
    await this.opened;
    if (this.state !== "ready") throw new CommandError("failed", this.error);
  }

  /** Runs an action that each of these backups shows the progress of, and can cancel. @throws CommandError */
  static async run<T>(sessions: readonly BackupSession[], action: Action<T>): Promise<T> {
    const work: Work = { abort: new AbortController(), progress: null };
    const { signal } = work.abort;
    const result = action({ signal, onProgress: (progress) => (work.progress = progress) });
    for (const session of sessions) session.running.set(work, result);
    try {
      return await result;
    } catch (error) {
      signal.throwIfAborted();
      throw error;
    } finally {
      for (const session of sessions) session.running.delete(work);
    }
  }

  /** Resolves when its running actions have ended. If the backup has failed, they fail with its error. */
  async cancel(): Promise<void> {
    const reason = new CommandError(this.state === "failed" ? "failed" : "canceled", this.error || "canceled");
    for (const { abort } of this.running.keys()) abort.abort(reason);
    await Promise.allSettled(this.running.values());
  }

  /** A directory that cannot be removed now is removed at the next start. */
  removeFiles(): Promise<void> {
    return (this.removed ??= this.directory.remove().catch(() => undefined));
  }
}
