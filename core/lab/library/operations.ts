/** Tracks the library's long operations, so that the window that requested one can show its progress and cancel it. */
import { CommandError } from "../../contract/backend.ts";
import type { LabProgress } from "../../contract/labs/state.ts";
import type { Progress } from "./progress.ts";

interface Running {
  /** the window that requested it, if any */
  readonly owner: object | undefined;
  readonly abort: AbortController;
  progress: LabProgress;
}

export class Operations {
  private readonly running = new Map<Running, Promise<unknown>>();

  /** @param what such as "saving the lab", for the error of a canceled operation */
  run<T>(what: string, owner: object | undefined, operation: (progress: Required<Progress>) => Promise<T>): Promise<T> {
    const one: Running = { owner, abort: new AbortController(), progress: { done: 0, total: 0 } };
    const { signal } = one.abort;
    const result = operation({ signal, onProgress: (done, total) => void (one.progress = { done, total }) })
      .catch((error: unknown) => {
        const isCanceled = signal.aborted && error instanceof Error && error.name === "AbortError";
        throw isCanceled ? new CommandError("failed", `${what} was canceled`) : error;
      })
      .finally(() => this.running.delete(one));
    this.running.set(one, result);
    return result;
  }

  progressOf(owner: object): LabProgress | undefined {
    return [...this.running.keys()].findLast((one) => one.owner === owner)?.progress;
  }

  /** Resolves when their files have been removed. @param owner absent: all of them */
  async cancel(owner?: object): Promise<void> {
    const canceled = [...this.running].filter(([one]) => owner === undefined || one.owner === owner);
    for (const [{ abort }] of canceled) abort.abort();
    await Promise.allSettled(canceled.map(([, result]) => result));
  }
}
