/** Buffered text output, written when the buffer is full or flushed. */
import type { ProgramOutput } from "../../../programs/program.ts";
import { bytesOf } from "./bytes.ts";

const KEPT_MAX = 64 * 1024;

export class TextOutput {
  private kept = "";

  constructor(private readonly output: ProgramOutput) {}

  write(text: string): void {
    this.kept += text;
    if (this.kept.length > KEPT_MAX) this.flush();
  }

  flush(): void {
    if (this.kept !== "") this.output.write(bytesOf(this.kept));
    this.kept = "";
  }

  /** Resolves when the reader has caught up. */
  async drained(): Promise<void> {
    this.flush();
    await this.output.drained?.();
  }
}
