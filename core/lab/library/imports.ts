/** Tracks the saved labs that are being unpacked, for progress reports and cancellation. */
import { CommandError } from "../../contract/backend.ts";
import type { ImportProgress } from "../../contract/labs/state.ts";
import type { LabCatalog } from "./catalog.ts";

type Imported = Awaited<ReturnType<LabCatalog["import"]>>;

interface Running {
  /** the window that requested it, if any */
  readonly owner: object | undefined;
  readonly abort: AbortController;
  progress: ImportProgress;
}

export class Imports {
  private readonly running = new Map<Running, Promise<Imported>>();

  constructor(private readonly catalog: LabCatalog) {}

  /** @throws CommandError */
  run(path: string, name: string, owner?: object): Promise<Imported> {
    const one: Running = { owner, abort: new AbortController(), progress: { done: 0, total: 0 } };
    const onProgress = (done: number, total: number): void => void (one.progress = { done, total });
    const result = this.catalog
      .import(path, name, { signal: one.abort.signal, onProgress })
      .finally(() => this.running.delete(one));
    this.running.set(one, result);
    return result;
  }

  progressOf(owner: object): ImportProgress | undefined {
    return [...this.running.keys()].find((one) => one.owner === owner)?.progress;
  }

  /** Resolves when their files have been removed. @param owner absent: all of them */
  async cancel(owner?: object): Promise<void> {
    const cancelled = [...this.running].filter(([one]) => owner === undefined || one.owner === owner);
    for (const [{ abort }] of cancelled) abort.abort(new CommandError("failed", "opening the saved lab was cancelled"));
    await Promise.allSettled(cancelled.map(([, result]) => result));
  }
}
