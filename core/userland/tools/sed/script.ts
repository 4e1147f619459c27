/** Parses a sed script. */
import { member } from "../text/characters.ts";
import { ExpressionError } from "../../../base/expressions/expression-error.ts";
import { readEscape } from "../text/escapes.ts";
import type { Action, Command, Script } from "./commands.ts";
import { SedError } from "./errors.ts";
import type { SedOptions } from "./options.ts";
import { type Pattern, patternOf } from "./pattern.ts";
import { type Address, type EndAddress, AddressRange } from "./addresses.ts";
import { Replacement } from "./replacement.ts";
import { type Part, ScriptText } from "./script-text.ts";
import type { Substitution } from "./substitution.ts";

/** The newest supported sed version, for the `v` command. */
const VERSION = [4, 9];
const NOT_RUN = "running external commands (e) is not supported in the lab";
const UNTERMINATED = "unterminated `s' command";

/** A command whose jump target is resolved after the whole script is parsed. */
interface Draft {
  readonly place: AddressRange | undefined;
  readonly action: Action | { readonly letter: "b" | "t" | "T"; readonly label: string } | { readonly letter: "{" };
  target?: number;
}

class ScriptReader {
  private readonly text: ScriptText;
  private readonly drafts: Draft[] = [];
  private readonly labels = new Map<string, number>();
  private readonly blocks: { readonly draft: Draft; readonly at: number }[] = [];
  private readonly written = new Set<string>();

  constructor(
    parts: readonly Part[],
    private readonly options: SedOptions,
  ) {
    this.text = new ScriptText(parts);
  }

  read(): Script {
    const { text } = this;
    const quiet = text.skip(/#n[^\n]*/y) !== "";
    for (;;) {
      text.skip(/[\s;]*/y);
      if (text.at === text.text.length) break;
      this.command();
    }
    const open = this.blocks.at(-1);
    if (open !== undefined) {
      text.at = open.at;
      text.fail("unmatched `{'", 0);
    }
    return { commands: this.drafts.map((draft) => this.finished(draft)), quiet, written: [...this.written] };
  }

  private finished({ place, action, target }: Draft): Command {
    const looksAhead = place?.asksForLast === true || action.letter === "n" || action.letter === "N";
    if (action.letter === "{") return { place, looksAhead, action: { letter: "{", target: target! } };
    if (!("label" in action)) return { place, looksAhead, action };
    const found = action.label === "" ? this.drafts.length : this.labels.get(action.label);
    if (found === undefined) throw new SedError(`can't find label for jump to \`${action.label}'`);
    return { place, looksAhead, action: { letter: action.letter, target: found } };
  }

  private command(): void {
    const { text } = this;
    const from = this.address();
    let to: EndAddress | undefined;
    let char = text.nextVisible();
    if (from !== undefined && char === ",") {
      text.skip(/[ \t]*/y);
      to = this.endAddress();
      if (to === undefined) {
        text.next();
        text.fail("unexpected `,'");
      }
      char = text.nextVisible();
    }
    if (from?.kind === "line" && from.line === 0 && (to?.kind !== "pattern" || this.options.posix))
      text.fail("invalid usage of line address 0");
    const inverts = char === "!";
    if (inverts) char = text.nextVisible();
    if (inverts && char === "!") text.fail("multiple `!'s");
    const place = from === undefined ? undefined : new AddressRange(from, to, inverts);
    if (char === "#") {
      if (from !== undefined) text.fail("comments don't accept any addresses");
      text.skip(/[^\n]*/y);
    } else if (char === ":") {
      if (from !== undefined) text.fail(": doesn't want any addresses");
      const label = this.label(/[^\s;]*/y);
      if (label === "") text.fail('":" lacks a label');
      this.labels.set(label, this.drafts.length);
    } else if (char === "}") this.closeBlock(from !== undefined);
    else if (char === "v") this.needVersion(this.label(/[^\s;]*/y));
    else {
      const action = this.action(char, to !== undefined);
      const draft: Draft = { place, action };
      if (action.letter === "{") this.blocks.push({ draft, at: text.at });
      this.drafts.push(draft);
    }
  }

  private closeBlock(hasAddress: boolean): void {
    const block = this.blocks.pop();
    if (block === undefined) this.text.fail("unexpected `}'");
    if (hasAddress) this.text.fail("`}' doesn't want any addresses");
    block.draft.target = this.drafts.length;
    this.text.endCommand();
  }

  private needVersion(wanted: string): void {
    const [major = 0, minor = 0] = wanted.split(".").map(Number);
    if (major > VERSION[0]! || (major === VERSION[0] && minor > VERSION[1]!))
      this.text.fail("expected newer version of sed");
  }

  private address(): Address | undefined {
    const { text } = this;
    const line = text.number();
    if (line !== undefined) {
      const step = text.skip(/[ \t]*~/y) === "" ? 0 : (text.number() ?? 0);
      return step === 0 ? { kind: "line", line } : { kind: "step", first: line, step };
    }
    const char = text.next();
    if (char === "$") return { kind: "last" };
    if (char === "/" || char === "\\")
      return { kind: "pattern", pattern: this.addressPattern(char === "/" ? char : text.next()) };
    if (char === "+" || char === "~") {
      text.number();
      text.fail("invalid usage of +N or ~N as first address");
    }
    text.back(char);
    return undefined;
  }

  private endAddress(): EndAddress | undefined {
    const sign = this.text.skip(/[+~]/y);
    if (sign === "") return this.address();
    return { kind: sign === "+" ? "more" : "multiple", count: this.text.number() ?? 0 };
  }

  private addressPattern(end: string): Pattern | undefined {
    const source = this.text.delimited(end, true);
    if (source === undefined) this.text.fail("unterminated address regex");
    return this.pattern(source, this.text.skip(/[IM]*/y));
  }

  private pattern(source: string, flags: string): Pattern | undefined {
    if (source === "") {
      if (flags !== "") this.text.fail("cannot specify modifiers on empty regexp");
      return undefined;
    }
    try {
      return patternOf(
        source,
        { ignoresCase: /i/i.test(flags), multiline: /m/i.test(flags) },
        this.options.extended,
        this.options.end,
      );
    } catch (error) {
      if (!(error instanceof ExpressionError)) throw error;
      if (error.isFatal) throw new SedError(error.message);
      return this.text.fail(error.message);
    }
  }

  private label(pattern: RegExp): string {
    this.text.skip(/[ \t]*/y);
    return this.text.skip(pattern);
  }

  private action(letter: string, isRange: boolean): Draft["action"] {
    const { text } = this;
    switch (letter) {
      case "{":
        return { letter };
      case "=":
      case "d":
      case "D":
      case "F":
      case "g":
      case "G":
      case "h":
      case "H":
      case "n":
      case "N":
      case "p":
      case "P":
      case "x":
      case "z":
        text.endCommand();
        return { letter };
      case "a":
      case "c":
      case "i":
        return { letter, text: this.addedText() };
      case "b":
      case "t":
      case "T": {
        const label = this.label(/[^\s;}]*/y);
        text.endCommand();
        return { letter, label };
      }
      case "l":
      case "q":
      case "Q": {
        if (letter !== "l" && isRange) text.fail("command only uses one address");
        text.skip(/[ \t]*/y);
        const number = text.number();
        text.endCommand();
        return { letter, number };
      }
      case "r":
      case "R":
      case "w":
      case "W":
        return { letter, file: this.fileName(letter.toLowerCase() === "w") };
      case "s":
        return { letter, substitution: this.substitution() };
      case "y":
        return { letter, ...this.turns() };
      case "e":
        return text.fail(NOT_RUN);
      case "":
      case "\n":
      case ";":
        return text.fail("missing command");
      default:
        return text.fail(`unknown command: \`${letter}'`);
    }
  }

  private fileName(isWritten: boolean): string {
    if (this.options.sandbox) this.text.fail("e/r/w commands disabled in sandbox mode");
    const file = this.text.fileName();
    if (isWritten) this.written.add(file);
    return file;
  }

  /** The text of `a`, `c` and `i`: on the same line, or on the following lines after a backslash. */
  private addedText(): string {
    const { text, options } = this;
    const isMissing = text.skip(/[ \t]*/y) !== "" && text.at === text.text.length;
    if (isMissing || text.at === text.text.length || /\n/y.test(text.text[text.at]!))
      text.fail("expected \\ after `a', `c' or `i'");
    const start = text.skip(/\\(?:[ \t]*\n)?/y);
    if (options.posix && !start.endsWith("\n")) {
      text.next();
      text.fail("expected \\ after `a', `c' or `i'");
    }
    if (start === "\\" && text.at === text.text.length) return "";
    let added = "";
    for (;;) {
      const char = text.next();
      if (char === "" || char === "\n") return `${added}\n`;
      if (char !== "\\") {
        added += char;
        continue;
      }
      const escaped = readEscape(text.text.slice(text.at));
      added += escaped?.text ?? text.next();
      text.at += escaped?.length ?? 0;
    }
  }

  private substitution(): Substitution {
    const { text } = this;
    const end = text.next();
    const source = end === "" || end === "\n" ? undefined : text.delimited(end, true);
    const right = source === undefined ? undefined : text.delimited(end, false);
    if (source === undefined || right === undefined) return text.fail(UNTERMINATED);
    const flags = this.flags();
    const pattern = this.pattern(source, flags.modes);
    const replacement = new Replacement(right);
    if (pattern !== undefined && replacement.groups > pattern.groups)
      text.fail(`invalid reference \\${replacement.groups} on \`s' command's RHS`);
    return { pattern, replacement, nth: flags.nth ?? 1, all: flags.all, prints: flags.prints, file: flags.file };
  }

  private flags(): { modes: string; nth: number | undefined; all: boolean; prints: boolean; file: string | undefined } {
    const { text } = this;
    const flags = {
      modes: "",
      nth: undefined as number | undefined,
      all: false,
      prints: false,
      file: undefined as string | undefined,
    };
    for (;;) {
      const number = text.number();
      if (number !== undefined) {
        if (flags.nth !== undefined) text.fail("multiple number options to `s' command");
        if (number === 0) text.fail("number option to `s' command may not be zero");
        flags.nth = number;
        continue;
      }
      const char = text.next();
      if (char === "g" || char === "p") {
        const name = char === "g" ? "all" : "prints";
        if (flags[name]) text.fail(`multiple \`${char}' options to \`s' command`);
        flags[name] = true;
      } else if (/^[iImM]$/.test(char)) flags.modes += char;
      else if (char === "e") text.fail(NOT_RUN);
      else if (char === "w") return { ...flags, file: this.fileName(true) };
      else if (char === "}" || char === "#") {
        text.back(char);
        return flags;
      } else if (char === "" || char === "\n" || char === ";") return flags;
      else if (!/^[ \t\r]$/.test(char)) text.fail("unknown option to `s'");
    }
  }

  private turns(): { readonly from: RegExp; readonly to: ReadonlyMap<string, string> } {
    const { text } = this;
    const end = text.next();
    const from = end === "" || end === "\n" ? undefined : text.delimited(end, false);
    const to = from === undefined ? undefined : text.delimited(end, false);
    if (from === undefined || to === undefined) return text.fail("unterminated `y' command");
    const [left, right] = [characters(from), characters(to)];
    if (left.length !== right.length) text.fail("strings for `y' command are different lengths");
    text.endCommand();
    return {
      from: new RegExp(left.length === 0 ? "(?!)" : `[${left.map((char) => member(char, true)).join("")}]`, "gu"),
      // if a character is repeated, its first mapping wins
      to: new Map(left.map((char, at) => [char, right[at]!] as const).reverse()),
    };
  }
}

function characters(text: string): string[] {
  const found: string[] = [];
  for (let at = 0; at < text.length;) {
    const escaped = text[at] === "\\" ? readEscape(text.slice(at + 1)) : undefined;
    if (escaped !== undefined) {
      found.push(...escaped.text);
      at += escaped.length + 1;
      continue;
    }
    if (text[at] === "\\" && at + 1 < text.length) at++;
    const char = String.fromCodePoint(text.codePointAt(at)!);
    found.push(char);
    at += char.length;
  }
  return found;
}

/** @throws SedError */
export function readScript(parts: readonly Part[], options: SedOptions): Script {
  return new ScriptReader(parts, options).read();
}
