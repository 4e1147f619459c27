/** Receives uploaded saved labs, and tracks those that are being unpacked, for progress reports and cancellation. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { CommandError } from "../../contract/backend.ts";
import type { ImportProgress } from "../../contract/labs/state.ts";
import type { LabCatalog, TemporaryDirectory } from "./catalog.ts";
import { spaceProblem } from "./free-space.ts";
import { resolveSavedLab } from "./saved-labs.ts";

/** A window imports its upload at once, unless it was closed. */
const UNCLAIMED_MS = 60_000;

type Imported = Awaited<ReturnType<LabCatalog["import"]>>;

interface Running {
  /** the window that requested it, if any */
  readonly owner: object | undefined;
  readonly abort: AbortController;
  progress: ImportProgress;
}

export class Imports {
  private readonly running = new Map<Running, Promise<Imported>>();
  /** by path */
  private readonly uploads = new Map<string, TemporaryDirectory>();

  constructor(private readonly catalog: LabCatalog) {}

  /** @returns a path for `run`, which then deletes the file @throws CommandError, the stream's error */
  async upload(bytes: number, content: AsyncIterable<Buffer>): Promise<string> {
    const problem = await spaceProblem(this.catalog.directory, [bytes], "the saved lab");
    if (problem !== "") throw new CommandError("too-large", problem);
    const directory = this.catalog.temporaryDirectory();
    const path = join(directory.path, "upload");
    try {
      await writeFile(path, content, { flag: "wx", mode: 0o600 });
    } catch (error) {
      await directory.remove();
      throw error;
    }
    this.uploads.set(path, directory);
    // The library's next sweep removes what is left.
    setTimeout(
      () =>
        void this.claim(path)
          ?.remove()
          .catch(() => undefined),
      UNCLAIMED_MS,
    ).unref();
    return path;
  }

  private claim(path: string): TemporaryDirectory | undefined {
    const directory = this.uploads.get(path);
    this.uploads.delete(path);
    return directory;
  }

  /** @param path as `resolveSavedLab` takes it @throws CommandError */
  run(path: string, name: string, owner?: object): Promise<Imported> {
    const uploaded = this.claim(path);
    const one: Running = { owner, abort: new AbortController(), progress: { done: 0, total: 0 } };
    const onProgress = (done: number, total: number): void => void (one.progress = { done, total });
    const result = this.catalog
      .import(resolveSavedLab(path, this.catalog.saved), name, { signal: one.abort.signal, onProgress })
      .finally(() => uploaded?.remove())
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
