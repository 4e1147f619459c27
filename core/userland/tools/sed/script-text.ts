/** Reads a script character by character, and tracks the position for error messages. */
import { sizeOf } from "../text/bytes.ts";
import { SedError } from "./errors.ts";

export interface Part {
  readonly text: string;
  /** the source file; undefined for the command line */
  readonly file: string | undefined;
}

const INVALID = 1;

export class ScriptText {
  at = 0;
  readonly text: string;

  constructor(private readonly parts: readonly Part[]) {
    this.text = parts.map(({ text }) => text).join("\n");
  }

  /** The next character; "" at the end. */
  next(): string {
    const char = this.text[this.at] ?? "";
    this.at += char.length;
    return char;
  }

  back(char: string): void {
    this.at -= char.length;
  }

  nextVisible(): string {
    this.skip(/[ \t\r\f\v]*/y);
    return this.next();
  }

  skip(pattern: RegExp): string {
    pattern.lastIndex = this.at;
    const [found = ""] = pattern.exec(this.text) ?? [];
    this.at += found.length;
    return found;
  }

  /** Reads a number, if there is one. */
  number(): number | undefined {
    const digits = this.skip(/\d+/y);
    return digits === "" ? undefined : Number(digits);
  }

  /** Requires the current command to end here. */
  endCommand(): void {
    const char = this.nextVisible();
    if (char === "}" || char === "#") this.back(char);
    else if (char !== "" && char !== "\n" && char !== ";") this.fail("extra characters after command");
  }

  /** A file name extends to the end of the line. */
  fileName(): string {
    this.skip(/[ \t]*/y);
    const name = this.skip(/[^\n]*/y);
    this.next();
    if (name === "") this.fail("missing filename in r/R/w/W commands");
    return name;
  }

  /**
   * Reads up to the next `end` that is neither escaped nor inside a bracket expression. @returns undefined if there is
   * none
   */
  delimited(end: string, isExpression: boolean): string | undefined {
    let text = "";
    for (;;) {
      const char = this.next();
      if (char === end) return text;
      if (char === "" || (char === "\n" && isExpression)) return undefined;
      if (char === "\\") {
        const escaped = this.next();
        if (escaped === "") return undefined;
        text += escaped === end && end !== "\\" && !(end === "&" && !isExpression) ? end : `\\${escaped}`;
      } else if (char === "[" && isExpression) {
        text += char + this.skip(/\^?\]?(?:\[([:.=])[^\n]*?\1\]|[^\]\n])*/y);
      } else text += char;
    }
  }

  /** @param at the position of the error; 0 if it concerns the whole part */
  fail(problem: string, at = this.at): never {
    let start = 0;
    let expressions = 0;
    for (const { text, file } of this.parts) {
      if (file === undefined) expressions++;
      const end = start + text.length;
      if (this.at <= end || end >= this.text.length) {
        const place =
          file === undefined
            ? `-e expression #${expressions}, char ${at === 0 ? 0 : sizeOf(this.text.slice(start, Math.min(at, end)))}`
            : `file ${file} line ${this.text.slice(start, Math.max(start, this.at - 1)).split("\n").length}`;
        throw new SedError(`${place}: ${problem}`, INVALID);
      }
      start = end + 1;
    }
    throw new SedError(problem, INVALID);
  }
}
