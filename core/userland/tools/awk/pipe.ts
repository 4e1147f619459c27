/** A pipe between awk and a command that it runs. */
import type { ProgramOutput } from "../../../programs/program.ts";

export class Pipe implements ProgramOutput {
  readonly isTerminal = false;
  private readonly parts: Buffer[] = [];
  private ended = false;
  private unread = false;
  private wake: (() => void) | undefined;
  private broke: (() => void) | undefined;
  /** resolves on a write after the reader has closed */
  readonly broken = new Promise<void>((resolve) => (this.broke = resolve));

  write(data: Buffer | string): void {
    if (this.unread) this.broke?.();
    else this.parts.push(Buffer.from(data));
    this.wake?.();
  }

  /** Closes the writing end. */
  end(): void {
    this.ended = true;
    this.wake?.();
  }

  /** Closes the reading end. */
  abandon(): void {
    if (this.parts.length > 0) this.broke?.();
    this.unread = true;
  }

  read(): Buffer | undefined | Promise<Buffer | undefined> {
    if (this.parts.length > 0) return Buffer.concat(this.parts.splice(0));
    if (this.ended) return undefined;
    return new Promise<void>((resolve) => (this.wake = resolve)).then(() => this.read());
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Buffer> {
    for (let part = await this.read(); part !== undefined; part = await this.read()) yield part;
  }
}
