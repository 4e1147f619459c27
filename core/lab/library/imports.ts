/** Receives uploaded saved labs, and unpacks saved labs into the library. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { CommandError } from "../../contract/backend.ts";
import type { LabCatalog, TemporaryDirectory } from "./catalog.ts";
import { spaceProblem } from "./free-space.ts";
import { Operations } from "./operations.ts";
import { resolveSavedLab } from "./saved-labs.ts";

/** A window imports its upload at once, unless it was closed. */
const UNCLAIMED_MS = 60_000;

type Imported = Awaited<ReturnType<LabCatalog["import"]>>;

export class Imports {
  readonly running = new Operations();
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
    return this.running.run("opening the saved lab", owner, (progress) =>
      this.catalog.import(resolveSavedLab(path, this.catalog.saved), name, progress).finally(() => uploaded?.remove()),
    );
  }
}
