/** cat: concatenates files and writes the data as it arrives. */
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";
import { quotedIfNeeded } from "../shared/quoted.ts";

/** The notation for an unprintable byte: ^A, M-C */
function picture(byte: number): string {
  if (byte >= 128) return `M-${picture(byte - 128)}`;
  return byte === 127 ? "^?" : byte < 32 ? `^${String.fromCharCode(byte + 64)}` : String.fromCharCode(byte);
}

/** Formats lines according to the options. It tracks across chunks whether it is at the start of a line. */
class Shown {
  private line = 0;
  private blank = 0;
  private rest = "";

  private readonly names: boolean;
  private readonly tabs: boolean;
  private readonly ends: boolean;
  private readonly numbers: "all" | "full" | undefined;
  private readonly squeezes: boolean;

  constructor(call: Tool) {
    const any = (...options: readonly string[]): boolean => options.some((one) => call.has(one));
    this.names = any("A", "v", "e", "t");
    this.tabs = any("A", "T", "t");
    this.ends = any("A", "E", "e");
    this.numbers = any("b") ? "full" : any("n") ? "all" : undefined;
    this.squeezes = any("s");
  }

  take(data: Buffer): string {
    const lines = (this.rest + data.toString("latin1")).split("\n");
    this.rest = lines.pop()!;
    return lines.map((line) => this.one(line, "\n")).join("");
  }

  end(): string {
    const { rest } = this;
    this.rest = "";
    return rest === "" ? "" : this.one(rest, "");
  }

  private one(line: string, end: string): string {
    this.blank = line === "" ? this.blank + 1 : 0;
    if (this.blank > 1 && this.squeezes) return "";
    const counts = this.numbers === "all" || (this.numbers === "full" && line !== "");
    const start = counts ? `${String(++this.line).padStart(6)}\t` : "";
    let text = this.names ? line.replace(/[^\t\x20-\x7e]/g, (char) => picture(char.charCodeAt(0))) : line;
    if (this.ends) text = text.replace(/\r$/, "^M");
    if (this.tabs) text = text.replaceAll("\t", "^I");
    return `${start}${text}${end !== "" && this.ends ? "$" : ""}${end}`;
  }
}

async function cat(call: Tool): Promise<number | void> {
  const { io } = call;
  const shown = call.given.some(({ name }) => name !== "u") ? new Shown(call) : undefined;
  for (const file of call.words.length === 0 ? ["-"] : call.words) {
    try {
      for await (const piece of call.pieces(file)) {
        if (shown === undefined) io.stdout.write(piece);
        else call.write(shown.take(piece));
        await io.stdout.drained?.();
        if (io.signal.aborted) return 130;
      }
    } catch (error) {
      call.fail(`${quotedIfNeeded(file)}: ${fileError(error)}`);
    }
  }
  if (shown !== undefined) call.write(shown.end());
}

const SPEC = "A,show-all b,number-nonblank e E,show-ends n,number s,squeeze-blank t T,show-tabs u v,show-nonprinting";

export const commands: Commands = { cat: tool("cat", SPEC, cat) };
