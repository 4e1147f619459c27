/** fold: wraps long lines, including an infinite one: `tr -dc a-z < /dev/urandom | fold -w 32 | head -n 1`. */
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";
import { quotedIfNeeded } from "../shared/quoted.ts";

const TAB = 8;

class Folding {
  private row = "";
  private column = 0;

  constructor(
    private readonly width: number,
    private readonly byBytes: boolean,
    private readonly atBlanks: boolean,
  ) {}

  /** @returns the completed rows */
  take(text: string): string {
    let out = "";
    for (const char of text) {
      if (char === "\n") {
        out += `${this.end()}\n`;
        continue;
      }
      while (this.after(char) > this.width && this.row !== "") out += `${this.cut()}\n`;
      this.column = this.after(char);
      this.row += char;
    }
    return out;
  }

  end(): string {
    const { row } = this;
    [this.row, this.column] = ["", 0];
    return row;
  }

  private after(char: string): number {
    if (this.byBytes) return this.column + 1;
    if (char === "\t") return this.column + TAB - (this.column % TAB);
    return char === "\b" ? Math.max(0, this.column - 1) : char === "\r" ? 0 : this.column + 1;
  }

  private cut(): string {
    const blank = this.atBlanks ? Math.max(this.row.lastIndexOf(" "), this.row.lastIndexOf("\t")) + 1 : 0;
    if (blank === 0) return this.end();
    const [row, rest] = [this.row.slice(0, blank), this.row.slice(blank)];
    this.end();
    for (const char of rest) this.column = this.after(char);
    this.row = rest;
    return row;
  }
}

async function fold(call: Tool): Promise<void> {
  const width = call.value("w") ?? "80";
  if (!/^[1-9]\d*$/.test(width)) throw new ToolError(`invalid number of columns: ‘${width}’`);
  const folding = new Folding(Number(width), call.has("b"), call.has("s"));
  for (const file of call.words.length === 0 ? ["-"] : call.words) {
    try {
      for await (const piece of call.pieces(file)) {
        call.write(folding.take(piece.toString("latin1")));
        await call.io.stdout.drained?.();
      }
    } catch (error) {
      call.fail(`${quotedIfNeeded(file)}: ${fileError(error)}`);
    }
    call.write(folding.end());
  }
}

const command = tool("fold", "b,bytes s,spaces w,width:", fold);

export const commands: Commands = {
  // the obsolete form: -20
  fold: (io, shell) => command({ ...io, argv: io.argv.map((word) => word.replace(/^-(?=\d+$)/, "-w")) }, shell),
};
