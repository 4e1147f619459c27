/** csplit: splits a file at line numbers or matching lines, for example manifests at `---`. */
import { unlinkSync } from "../../../base/platform/permissions/fs.ts";
import { fileError } from "../../../base/platform/errno-text.ts";
import { textOf } from "../../tools/text/bytes.ts";
import type { Expression } from "../../tools/text/expression.ts";
import type { Commands } from "../command.ts";
import { expressionOf } from "../shared/regex-argument.ts";
import { writeWithUmask } from "../shared/umask.ts";
import { quoted } from "../shared/quoted.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";

interface Cut {
  /** as shown in error messages */
  readonly shown: string;
  /** a line number or a pattern */
  readonly at: number | Expression;
  readonly offset: number;
  /** discard the lines before the match */
  readonly skips: boolean;
  repeats: number;
}

function cutOf(word: string): Cut {
  const shown = `‘${word.replaceAll("\\", "\\\\")}’`;
  const mark = /^[/%]/.exec(word)?.[0];
  if (mark === undefined) {
    if (!/^\d+$/.test(word)) throw new ToolError(`${shown}: invalid pattern`);
    if (Number(word) === 0) throw new ToolError(`${word}: line number must be greater than zero`);
    return { shown, at: Number(word), offset: 0, skips: false, repeats: 0 };
  }
  const end = word.lastIndexOf(mark);
  if (end === 0) throw new ToolError(`${word}: closing delimiter '${mark}' missing`);
  const at = expressionOf(word.slice(1, end), { extended: false }, `${shown}: invalid regular expression: `);
  if (!/^([+-]?\d+)?$/.test(word.slice(end + 1))) throw new ToolError(`${shown}: integer expected after delimiter`);
  return { shown, at, offset: Number(word.slice(end + 1)), skips: mark === "%", repeats: 0 };
}

function cutsOf(words: readonly string[]): Cut[] {
  const cuts: Cut[] = [];
  let lastLine = 0;
  for (const word of words) {
    const [, count] = /^\{(\d+|\*)\}$/.exec(word) ?? [];
    const last = cuts.at(-1);
    if (count !== undefined && last !== undefined) {
      last.repeats = count === "*" ? Infinity : Number(count);
      continue;
    }
    const cut = cutOf(word);
    cuts.push(cut);
    if (typeof cut.at !== "number") continue;
    if (cut.at < lastLine)
      throw new ToolError(`line number ${cut.shown} is smaller than preceding line number, ${lastLine}`);
    lastLine = cut.at;
  }
  return cuts;
}

class Cutter {
  private readonly made: string[] = [];
  /** zero-based: the first line not yet written, and the first line not yet examined */
  private from = 0;
  private sought = 0;

  constructor(
    private readonly call: Tool,
    private readonly lines: readonly string[],
  ) {}

  async run(cuts: readonly Cut[]): Promise<void> {
    for (const cut of cuts) {
      for (let time = 0; time <= cut.repeats; time++) {
        await this.call.io.job?.heed();
        if (typeof cut.at === "number") this.atLine(cut, time, cut.at * (time + 1) - 1);
        else if (!this.atMatch(cut, time, cut.at)) return;
      }
    }
    this.piece(this.lines.length);
  }

  private atLine(cut: Cut, time: number, end: number): void {
    const suppresses = this.call.has("suppress-matched");
    const isBeyond =
      Math.max(this.from, this.sought) >= this.lines.length || end >= this.lines.length + Number(suppresses);
    this.piece(Math.max(end, this.from));
    if (isBeyond) this.fail(cut, "line number out of range", time);
    if (suppresses) this.from++;
  }

  /** @returns false if an endlessly repeated pattern has reached the end of the file */
  private atMatch(cut: Cut, time: number, expression: Expression): boolean {
    const { lines } = this;
    let found = Math.max(this.sought, this.from);
    while (found < lines.length && !expression.test(textOf(Buffer.from(lines[found]!.replace(/\n$/, ""), "latin1"))))
      found++;
    if (found >= lines.length) {
      if (!cut.skips) this.piece(lines.length);
      return cut.repeats === Infinity ? false : this.fail(cut, "match not found", time);
    }
    const end = found + cut.offset;
    const isBeyond = end < this.from || end > lines.length;
    if (cut.skips) this.from = end;
    else this.piece(Math.max(end, this.from));
    if (isBeyond) this.fail(cut, "line number out of range");
    this.sought = Math.max(found, end) + 1;
    if (this.call.has("suppress-matched")) this.from++;
    return true;
  }

  private piece(end: number): void {
    const { call, made } = this;
    const text = this.lines.slice(this.from, end).join("");
    this.from = end;
    if (text === "" && call.has("z")) return;
    const format = call.value("b") ?? `%0${call.value("n") ?? 2}d`;
    const suffix = format.replace(/%(0?)(\d*)[diu]/, (_, zero: string, width: string) =>
      String(made.length).padStart(Number(width), zero || " "),
    );
    made.push((call.value("f") ?? "xx") + suffix);
    writeWithUmask(call.io, made.at(-1)!, Buffer.from(text, "latin1"));
    if (!call.has("s") && !call.has("q")) call.io.stdout.write(`${text.length}\n`);
  }

  private fail({ shown }: Cut, why: string, time = 0): never {
    if (!this.call.has("k")) for (const name of this.made) unlinkSync(this.call.io.path(name));
    throw new ToolError(`${shown}: ${why}${time === 0 ? "" : ` on repetition ${time}`}`);
  }
}

async function csplit(call: Tool): Promise<void> {
  const [file, words] = [call.operand(0), call.words.slice(1)];
  if (words.length === 0) throw new ToolError(`missing operand after ‘${file}’`, true);
  if (!/%0?\d*[diu]/.test(call.value("b") ?? "%d")) throw new ToolError("missing % conversion specification in suffix");
  const text = await call.text(file).catch((error: unknown) => {
    throw new ToolError(`cannot open ${quoted(file)} for reading: ${fileError(error)}`);
  });
  await new Cutter(call, text.match(/[^\n]*\n|[^\n]+/g) ?? []).run(cutsOf(words));
}

export const commands: Commands = {
  csplit: tool(
    "csplit",
    "b,suffix-format: f,prefix: k,keep-files n,digits: q s,quiet,silent suppress-matched z,elide-empty-files",
    csplit,
  ),
};
