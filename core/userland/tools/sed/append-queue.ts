/** The output of `a`, `r` and `R`, which is queued until the current cycle is complete. */
import type { ProgramIo } from "../../../programs/program.ts";
import { textOf } from "../text/bytes.ts";
import { isStandardInput } from "../text/input.ts";
import type { LineOutput } from "./outputs.ts";
import { readFileSync } from "../../../base/platform/permissions/fs.ts";

export class AppendQueue {
  private readonly waiting: (() => string)[] = [];
  /** the unread remainder of files that are read line by line */
  private readonly rests = new Map<string, string>();

  /** @param standardInput the data for `r /dev/stdin` */
  constructor(
    private readonly io: ProgramIo,
    private readonly standardInput: string,
  ) {}

  text(text: string): void {
    this.waiting.push(() => text);
  }

  file(name: string): void {
    this.waiting.push(() => this.contents(name));
  }

  lineOf(name: string): void {
    const rest = this.rests.get(name) ?? this.contents(name);
    const end = rest.indexOf("\n") + 1 || rest.length;
    this.rests.set(name, rest.slice(end));
    this.text(rest.slice(0, end));
  }

  writeTo(output: LineOutput): void {
    if (this.waiting.length === 0) return;
    for (const made of this.waiting.splice(0)) {
      const text = made();
      if (text !== "") output.raw(text);
    }
  }

  /** A missing file adds nothing. */
  private contents(name: string): string {
    if (isStandardInput(name)) return this.standardInput;
    try {
      return textOf(readFileSync(this.io.path(name)));
    } catch {
      return "";
    }
  }
}
