/** The logs and data directories of the diagnosis: pasted, read in place, or uploaded to private temporary copies. */
import { join } from "node:path";
import type { Readable } from "node:stream";
import { CommandError } from "../../../contract/backend.ts";
import type { UploadEntry } from "../../../contract/diagnosis/commands.ts";
import type { LabCatalog, TemporaryDirectory } from "../../library/catalog.ts";
import type { NamedPath, NamedText } from "../reader-protocol.ts";
import { writeEntries } from "./upload.ts";

export const INPUTS_MAX = 32;

export class DiagnosisInputs {
  all: readonly (NamedPath | NamedText)[] = [];
  /** by the name of their input */
  private readonly copies = new Map<string, TemporaryDirectory>();
  private readonly uploads = new Map<Readable, Promise<void>>();

  constructor(private readonly catalog: LabCatalog) {}

  get files(): NamedPath[] {
    return this.all.filter((input) => "path" in input);
  }

  isCopy(name: string): boolean {
    return this.copies.has(name);
  }

  /** @throws CommandError */
  checkCapacity(): void {
    if (this.all.length >= INPUTS_MAX)
      throw new CommandError("too-many", `a diagnosis takes ${INPUTS_MAX} inputs: put the files in one directory`);
  }

  /** The data directories of different members usually have the same name, so it is numbered. @returns that name */
  add(input: NamedPath | NamedText): string {
    this.checkCapacity();
    let { name } = input;
    for (let number = 2; this.all.some((other) => other.name === name); number++) name = `${input.name} (${number})`;
    this.all = [...this.all, { ...input, name }];
    return name;
  }

  upload(entries: readonly UploadEntry[], content: Readable): Promise<void> {
    const done = this.copy(entries, content).finally(() => this.uploads.delete(content));
    this.uploads.set(content, done);
    return done;
  }

  /** @param unused resolves when nothing reads its files anymore */
  async remove(name: string, unused: Promise<unknown>): Promise<void> {
    const copy = this.copies.get(name);
    this.all = this.all.filter((input) => input.name !== name);
    this.copies.delete(name);
    await unused;
    // What cannot be removed now is removed at the next start.
    await copy?.remove().catch(() => undefined);
  }

  async cancelUploads(): Promise<void> {
    for (const content of this.uploads.keys()) content.destroy();
    await Promise.allSettled(this.uploads.values());
  }

  private async copy(entries: readonly UploadEntry[], content: Readable): Promise<void> {
    const directory = this.catalog.temporaryDirectory();
    try {
      // In a subdirectory, so that no name collides with the directory's lock file.
      const path = await writeEntries(join(directory.path, "upload"), entries, content);
      this.copies.set(this.add({ path, name: entries[0]!.path }), directory);
    } catch (error) {
      await directory.remove();
      throw error;
    }
  }
}
