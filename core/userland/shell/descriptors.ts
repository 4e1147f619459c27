/** The file descriptor table of a shell and its commands. */
import type { OpenFile } from "./streams.ts";

/** `{name}>file` allocates descriptors starting here, as bash does. */
const FIRST_FREE = 10;

export class Descriptors {
  private readonly files = new Map<number, OpenFile>();

  get(number: number): OpenFile | undefined {
    return this.files.get(number);
  }

  set(number: number, file: OpenFile): void {
    const before = this.files.get(number);
    this.files.set(number, file.hold());
    before?.release();
  }

  delete(number: number): void {
    this.files.get(number)?.release();
    this.files.delete(number);
  }

  get free(): number {
    let number = FIRST_FREE;
    while (this.files.has(number)) number++;
    return number;
  }

  /** Duplicates the table. The new owner must close its copy. */
  copy(): Descriptors {
    const copy = new Descriptors();
    for (const [number, file] of this.files) copy.files.set(number, file.hold());
    return copy;
  }

  close(): void {
    for (const file of this.files.values()) file.release();
    this.files.clear();
  }
}
