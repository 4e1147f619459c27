/**
 * vi: modes, counts, operators, registers, repeat and undo. It turns keys into edits; the caller handles files and
 * drawing.
 */
import { type ExCommand, global, readEx, type Settings, setOption, substitute } from "./ex.ts";
import { findInLine, findPattern, type LineSearch, type Motion, motionOf, objectOf } from "./motions.ts";
import { patternOf } from "./pattern.ts";
import { before, type Position, type Text } from "./text.ts";

export type ViMode = "normal" | "insert" | "replace" | "visual" | "visual-line" | "prompt";

interface Register {
  readonly text: string;
  readonly lines: boolean;
}

export interface ViHooks {
  /** the visible rows */
  window(): { readonly first: number; readonly height: number };
  /** runs :w, :q and other file commands, and returns the status message */
  file(command: ExCommand): string;
}

/** The text typed after :, / or ? */
interface Prompt {
  readonly mark: string;
  typed: string;
}

/** `<Down>` is a key, `<` alone is not */
const OPERATORS = /^(?:[dcy>=]|<(?![A-Z][\w-]*>)|g[~uU])/;

export class Vi {
  mode: ViMode = "normal";
  message = "";
  prompt: Prompt | undefined;
  private pending = "";
  private anchor: Position = { line: 0, column: 0 };
  private readonly registers = new Map<string, Register>();
  private readonly marks = new Map<string, Position>();
  private lineSearch: LineSearch | undefined;
  private pattern = "";
  private forward = true;
  private wanted = 0;
  /** keys of the current command, and of the last command that made a change */
  private typing: string[] = [];
  private change: readonly string[] = [];
  private replaying = false;
  private linesBefore: readonly string[] = [];
  private readonly reported: string[] = [];

  constructor(
    readonly text: Text,
    readonly settings: Settings,
    private readonly hooks: ViHooks,
  ) {}

  get marked(): { readonly from: Position; readonly to: Position } | undefined {
    if (this.mode !== "visual" && this.mode !== "visual-line") return undefined;
    const { from, to } = this.selection();
    return this.mode === "visual"
      ? { from, to }
      : { from: { line: from.line, column: 0 }, to: { line: to.line, column: Number.POSITIVE_INFINITY } };
  }

  press(key: string): void {
    if (this.mode === "normal" && this.pending === "") {
      this.message = "";
      this.typing = [];
      this.linesBefore = this.text.lines;
    }
    this.typing.push(key);
    try {
      if (this.mode === "prompt") this.prompted(key);
      else if (this.mode === "insert" || this.mode === "replace") this.inserted(key);
      else this.commanded(key);
    } catch (error) {
      // E486 and similar errors: a failed command leaves the text unchanged
      if (!(error instanceof Error)) throw error;
      this.message = error.message;
      this.pending = "";
      this.mode = "normal";
      this.prompt = undefined;
    }
    const idle = this.mode === "normal" && this.pending === "";
    if (idle && !this.replaying && this.text.lines !== this.linesBefore && !/^(u|<C-r>|:)$/.test(this.typing[0]!))
      this.change = this.typing;
    if (idle) this.clamp();
  }

  /** In normal mode the cursor is on a character, never past the last one. */
  private clamp(): void {
    const line = Math.max(0, Math.min(this.text.cursor.line, this.text.lines.length - 1));
    const row = this.text.line(line);
    const column = Math.max(0, Math.min(this.text.cursor.column, this.text.previous(row.length, line)));
    this.text.cursor = { line, column };
  }

  private commanded(key: string): void {
    if (key === "<Esc>" || key === "<C-c>") {
      this.pending = "";
      this.mode = "normal";
      return;
    }
    this.pending += key === "<M-" ? "" : key;
    const match = /^(?:"(.))?(\d*)(.*)$/s.exec(this.pending)!;
    const [, register = "", digits = "", keys = ""] = match;
    // 0 alone is a motion; after other digits it is part of the count
    const zero = digits === "0" && keys === "";
    if (keys === "" && !zero) return;
    const done = this.run(zero ? "0" : keys, digits === "" || zero ? undefined : Number(digits), register);
    if (done) this.pending = "";
  }

  /** @returns false when more keys are needed */
  private run(keys: string, count: number | undefined, register: string): boolean {
    if (this.mode !== "normal") return this.marking(keys, count, register);
    const operator = OPERATORS.exec(keys)?.[0];
    if (operator !== undefined) return this.operated(operator, keys.slice(operator.length), count, register);
    return this.simple(keys, count, register) ?? this.moved(keys, count);
  }

  private moved(keys: string, count: number | undefined): boolean {
    const found = this.motion(keys, count);
    if (found === "more") return false;
    if (found === undefined) return true;
    const vertical = /^([jk]|<Up>|<Down>)$/.test(keys);
    // vertical movement through short lines returns to the original column
    if (!vertical) this.wanted = keys === "$" || keys === "<End>" ? Number.POSITIVE_INFINITY : found.to.column;
    this.text.cursor = vertical
      ? { line: found.to.line, column: Math.min(this.wanted, this.text.line(found.to.line).length) }
      : found.to;
    if (this.mode === "normal") this.clamp();
    return true;
  }

  private motion(keys: string, count: number | undefined): Motion | "more" | undefined {
    if (/^[fFtT'`]$/.test(keys) || keys === "g") return "more";
    const search = /^([fFtT])(.+)$/su.exec(keys);
    if (search !== null) {
      this.lineSearch = { key: search[1] as LineSearch["key"], letter: search[2]! };
      return findInLine(this.text, this.lineSearch, count ?? 1);
    }
    const mark = /^(['`])(.)$/.exec(keys);
    if (mark !== null) {
      const to = this.marks.get(mark[2]!);
      if (to === undefined) throw new Error("E20: Mark not set");
      return { to: mark[1] === "'" ? { line: to.line, column: 0 } : to, kind: mark[1] === "'" ? "lines" : "exclusive" };
    }
    if ((keys === ";" || keys === ",") && this.lineSearch !== undefined) {
      const { key, letter } = this.lineSearch;
      const turned = (key === key.toLowerCase() ? key.toUpperCase() : key.toLowerCase()) as LineSearch["key"];
      return findInLine(this.text, keys === ";" ? this.lineSearch : { key: turned, letter }, count ?? 1);
    }
    if (keys === "n" || keys === "N") return { to: this.searched(this.forward === (keys === "n")), kind: "exclusive" };
    if (keys === "*" || keys === "#") {
      const word = objectOf(this.text, "iw")!;
      this.pattern = `\\<${this.text.between(word.from, word.to).replace(/[.*^$[\]\\/]/g, "\\$&")}\\>`;
      this.forward = keys === "*";
      return { to: this.searched(this.forward), kind: "exclusive" };
    }
    return motionOf(this.text, keys, count, this.hooks.window());
  }

  private searched(forward: boolean): Position {
    if (this.pattern === "") throw new Error("E35: No previous regular expression");
    const found = findPattern(this.text, patternOf(this.pattern, this.settings.ignorecase ? "gi" : "g"), forward);
    if (found === undefined) throw new Error(`E486: Pattern not found: ${this.pattern}`);
    return found;
  }

  private operated(operator: string, rest: string, count: number | undefined, register: string): boolean {
    const [, digits = "", keys = ""] = /^(\d*)(.*)$/s.exec(rest)!;
    if (keys === "" && digits !== "0") return false;
    const times = digits === "" || digits === "0" ? count : Number(digits) * (count ?? 1);
    const { cursor } = this.text;
    if (keys === operator || keys === operator.at(-1)) {
      this.apply(
        operator,
        { line: cursor.line, column: 0 },
        { line: Math.min(this.text.lines.length - 1, cursor.line + (times ?? 1) - 1), column: 0 },
        true,
        register,
      );
      return true;
    }
    if (/^[ia]$/.test(keys)) return false;
    if (/^[ia]./.test(keys)) {
      const object = objectOf(this.text, keys);
      if (object !== undefined) this.apply(operator, object.from, object.to, false, register);
      return true;
    }
    // cw changes the word but keeps the space after it
    const onWord = /\S/.test(this.text.line()[cursor.column] ?? " ");
    const meant =
      operator === "c" && onWord && /^[wW]$/.test(keys) ? (keys === "w" ? "e" : "E") : digits === "0" ? "0" : keys;
    const motion = this.motion(meant, times);
    if (motion === "more") return false;
    if (motion === undefined) return true;
    const [from, to] = before(motion.to, cursor) ? [motion.to, cursor] : [cursor, motion.to];
    // dw on a line's last word leaves the line break
    const cut =
      /^[wW]$/.test(meant) && to.line > from.line ? { line: from.line, column: this.text.line(from.line).length } : to;
    const end = motion.kind === "inclusive" ? { ...cut, column: this.text.next(cut.column, cut.line) } : cut;
    this.apply(operator, from, end, motion.kind === "lines", register);
    return true;
  }

  /** @param to exclusive, but for a linewise operation the last line */
  private apply(operator: string, from: Position, to: Position, lines: boolean, register: string): void {
    const { text } = this;
    const count = to.line - from.line + 1;
    if (/^[<>=]$/.test(operator)) {
      text.remember();
      text.replaceLines(
        from.line,
        count,
        text.lines
          .slice(from.line, to.line + 1)
          .map((line) => (operator === ">" ? this.indented(line) : operator === "<" ? this.outdented(line) : line)),
      );
      text.cursor = { line: from.line, column: /^\s*/.exec(text.line(from.line))![0].length };
      if (count > 2) this.message = `${count} lines ${operator}ed 1 time`;
      return;
    }
    const start = lines ? { line: from.line, column: 0 } : from;
    const end = lines ? { line: to.line, column: text.line(to.line).length } : to;
    const taken = text.between(start, end);
    if (operator.startsWith("g")) {
      text.remember();
      const turned = [...taken]
        .map((letter) =>
          operator === "gu" || (operator === "g~" && letter !== letter.toLowerCase())
            ? letter.toLowerCase()
            : letter.toUpperCase(),
        )
        .join("");
      text.replace(start, end, turned);
      text.cursor = start;
      return;
    }
    const kept = { text: taken, lines };
    this.registers.set("", kept);
    if (register !== "") this.registers.set(register, kept);
    if (operator === "y") {
      if (!lines || before(from, text.cursor)) text.cursor = lines ? { ...text.cursor, line: from.line } : from;
      if (count > 2) this.message = `${count} lines yanked`;
      return;
    }
    text.remember();
    if (operator === "c") {
      text.cursor = lines
        ? { line: from.line, column: this.settings.autoindent ? /^\s*/.exec(taken)![0].length : 0 }
        : from;
      text.replace(lines ? text.cursor : start, end, "");
      this.mode = "insert";
      return;
    }
    if (lines) text.replaceLines(from.line, count, []);
    else text.replace(start, end, "");
    const line = Math.min(from.line, text.lines.length - 1);
    text.cursor = lines ? { line, column: /^\s*/.exec(text.line(line))![0].length } : from;
    if (lines && count > 2) this.message = `${count} fewer lines`;
  }

  private indented(line: string): string {
    return line === ""
      ? line
      : this.blank(
          /^\s*/.exec(line)![0].replace(/\t/g, " ".repeat(this.settings.tabstop)).length + this.settings.shiftwidth,
        ) + line.trimStart();
  }
  private outdented(line: string): string {
    return (
      this.blank(
        Math.max(
          0,
          /^\s*/.exec(line)![0].replace(/\t/g, " ".repeat(this.settings.tabstop)).length - this.settings.shiftwidth,
        ),
      ) + line.trimStart()
    );
  }
  private blank(width: number): string {
    const { expandtab, tabstop } = this.settings;
    return expandtab ? " ".repeat(width) : "\t".repeat(Math.floor(width / tabstop)) + " ".repeat(width % tabstop);
  }

  /** Commands that neither are nor take a motion. @returns undefined for any other keys */
  private simple(keys: string, count: number | undefined, register: string): boolean | undefined {
    const { text } = this;
    const { line, column } = text.cursor;
    const times = count ?? 1;
    const row = text.line();
    const end = { line, column: row.length };
    const insert = (at: Position = text.cursor): true => {
      text.remember();
      text.cursor = at;
      this.mode = "insert";
      return true;
    };
    const open = (at: number): true => {
      text.remember();
      const indent = this.settings.autoindent ? /^\s*/.exec(row)![0] : "";
      text.replaceLines(at, 0, [indent]);
      text.cursor = { line: at, column: indent.length };
      this.mode = "insert";
      return true;
    };
    const cut = (operator: string, from: Position, to: Position): true => {
      if (from.line !== to.line || from.column !== to.column || operator === "c")
        this.apply(operator, from, to, false, register);
      return true;
    };
    const letters = (): Position => {
      let to = column;
      for (let left = times; left > 0; left--) to = text.next(to);
      return { line, column: to };
    };
    switch (keys) {
      case "i":
      case "<Insert>":
        return insert();
      case "a":
        return insert({ line, column: text.next(column) });
      case "I":
        return insert({ line, column: /^\s*/.exec(row)![0].length });
      case "A":
        return insert(end);
      case "o":
        return open(line + 1);
      case "O":
        return open(line);
      case "R":
        insert();
        this.mode = "replace";
        return true;
      case "x":
      case "<Del>":
        return cut("d", text.cursor, letters());
      case "X":
        return cut("d", { line, column: text.previous(column) }, text.cursor);
      case "s":
        return cut("c", text.cursor, letters());
      case "S":
        return this.operated("c", "c", count, register);
      case "D":
        return cut("d", text.cursor, end);
      case "C":
        return cut("c", text.cursor, end);
      case "Y":
        return this.operated("y", "y", count, register);
      case "p":
      case "P":
        return this.put(keys === "p", times, register);
      case "J":
        text.remember();
        for (let left = Math.max(1, times - 1); left > 0 && line < text.lines.length - 1; left--) {
          const here = text.line(line);
          const next = text.line(line + 1).trimStart();
          text.replaceLines(line, 2, [here + (next === "" || /\s$/.test(here) ? "" : " ") + next]);
          text.cursor = { line, column: here.length };
        }
        return true;
      case "~": {
        const to = letters();
        this.apply("g~", text.cursor, to, false, "");
        text.cursor = to;
        return true;
      }
      case "u":
        this.message = text.undo() ? "" : "Already at oldest change";
        return true;
      case "<C-r>":
        this.message = text.redo() ? "" : "Already at newest change";
        return true;
      case ".":
        this.again(times);
        return true;
      case "v":
      case "V":
        this.mode = keys === "v" ? "visual" : "visual-line";
        this.anchor = text.cursor;
        return true;
      case ":":
      case "/":
      case "?":
        this.mode = "prompt";
        this.prompt = { mark: keys, typed: keys === ":" && count !== undefined ? `.,.+${times - 1}` : "" };
        return true;
      case "ZZ":
        this.message = this.hooks.file({ range: undefined, name: "x", bang: false, rest: "" });
        return true;
      case "ZQ":
        this.message = this.hooks.file({ range: undefined, name: "q", bang: true, rest: "" });
        return true;
      case "Z":
      case "m":
      case "r":
      case "z":
        return false;
      case "<C-g>":
        this.message = this.hooks.file({ range: undefined, name: "f", bang: false, rest: "" });
        return true;
      case "<C-f>":
      case "<PageDown>":
      case "<C-b>":
      case "<PageUp>":
      case "<C-d>":
      case "<C-u>": {
        const { height } = this.hooks.window();
        const rows = /[du]>$/.test(keys) ? Math.ceil(height / 2) : Math.max(1, height - 2);
        text.cursor = {
          line: Math.max(
            0,
            Math.min(text.lines.length - 1, line + (/[fd]>$|Down>$/.test(keys) ? rows : -rows) * times),
          ),
          column: 0,
        };
        return true;
      }
      default:
    }
    if (/^m./.test(keys)) {
      this.marks.set(keys[1]!, text.cursor);
      return true;
    }
    if (/^z./.test(keys)) return true;
    const given = /^r(.+)$/su.exec(keys)?.[1];
    if (given === undefined) return undefined;
    const to = letters();
    if (to.column - column < times || (given.startsWith("<") && given !== "<" && given !== "<CR>")) return true;
    text.remember();
    text.replace(text.cursor, to, given === "<CR>" ? "\n" : given.repeat(times));
    text.cursor = given === "<CR>" ? { line: line + 1, column: 0 } : { line, column: column + times - 1 };
    return true;
  }

  private put(after: boolean, times: number, register: string): true {
    const held = this.registers.get(register);
    if (held === undefined) throw new Error(`E353: Nothing in register ${register === "" ? '"' : register}`);
    const { text } = this;
    const { line, column } = text.cursor;
    text.remember();
    if (held.lines) {
      const lines = Array.from({ length: times }, () => held.text.split("\n")).flat();
      text.replaceLines(line + (after ? 1 : 0), 0, lines);
      text.cursor = { line: line + (after ? 1 : 0), column: /^\s*/.exec(lines[0]!)![0].length };
      if (lines.length > 2) this.message = `${lines.length} more lines`;
      return true;
    }
    const at = { line, column: after ? text.next(column) : column };
    const end = text.replace(at, at, held.text.repeat(times));
    text.cursor = { line: end.line, column: text.previous(end.column, end.line) };
    return true;
  }

  private again(times: number): void {
    const keys = this.change;
    this.replaying = true;
    this.pending = "";
    for (let left = times; left > 0; left--) for (const key of keys) this.press(key);
    this.replaying = false;
    this.pending = "";
  }

  private selection(): { readonly from: Position; readonly to: Position } {
    const { cursor } = this.text;
    const [from, last] = before(cursor, this.anchor) ? [cursor, this.anchor] : [this.anchor, cursor];
    return { from, to: { line: last.line, column: this.text.next(last.column, last.line) } };
  }

  private marking(keys: string, count: number | undefined, register: string): boolean {
    const lines = this.mode === "visual-line";
    if (keys === "v" || keys === "V") {
      const other = keys === "v" ? "visual" : "visual-line";
      this.mode = this.mode === other ? "normal" : other;
      return true;
    }
    if (keys === "o") {
      [this.anchor, this.text.cursor] = [this.text.cursor, this.anchor];
      return true;
    }
    if (keys === ":") {
      this.mode = "prompt";
      this.prompt = { mark: ":", typed: "'<,'>" };
      return true;
    }
    const operator = {
      d: "d",
      x: "d",
      "<Del>": "d",
      X: "d",
      c: "c",
      s: "c",
      y: "y",
      Y: "y",
      ">": ">",
      "<": "<",
      "~": "g~",
      u: "gu",
      U: "gU",
    }[keys];
    if (operator !== undefined || keys === "J") {
      const { from, to } = this.selection();
      this.mode = "normal";
      if (operator === undefined) {
        this.text.cursor = from;
        return this.simple("J", to.line - from.line + 1, "")!;
      }
      this.apply(operator, from, to, lines || keys === "X" || keys === "Y", register);
      return true;
    }
    if (/^[ia]$/.test(keys)) return false;
    if (/^[ia]./.test(keys)) {
      const object = objectOf(this.text, keys);
      if (object !== undefined) {
        this.anchor = object.from;
        this.text.cursor = { line: object.to.line, column: this.text.previous(object.to.column, object.to.line) };
      }
      return true;
    }
    return this.moved(keys, count);
  }

  private inserted(key: string): void {
    const { text } = this;
    const { line, column } = text.cursor;
    const write = (written: string): void => {
      const end = this.mode === "replace" && written !== "\n" ? { line, column: text.next(column) } : text.cursor;
      text.cursor = text.replace(text.cursor, end, written);
    };
    switch (key) {
      case "<Esc>":
      case "<C-c>":
        this.mode = "normal";
        text.cursor = { line, column: text.previous(column) };
        return;
      case "<CR>":
        write(`\n${this.settings.autoindent ? /^\s*/.exec(text.line())![0].slice(0, column) : ""}`);
        return;
      case "<Tab>":
        write(this.settings.expandtab ? " ".repeat(this.settings.tabstop - (column % this.settings.tabstop)) : "\t");
        return;
      case "<BS>":
        if (column > 0) {
          const from = {
            line,
            column:
              this.settings.expandtab && /^ +$/.test(text.line().slice(0, column))
                ? Math.floor((column - 1) / this.settings.tabstop) * this.settings.tabstop
                : text.previous(column),
          };
          text.replace(from, text.cursor, "");
          text.cursor = from;
        } else if (line > 0) {
          const from = { line: line - 1, column: text.line(line - 1).length };
          text.replace(from, text.cursor, "");
          text.cursor = from;
        }
        return;
      case "<Del>":
        text.replace(
          text.cursor,
          column === text.line().length && line < text.lines.length - 1
            ? { line: line + 1, column: 0 }
            : { line, column: text.next(column) },
          "",
        );
        return;
      case "<C-w>": {
        const from = {
          line,
          column: text
            .line()
            .slice(0, column)
            .replace(/(?:[\p{L}\p{N}_]+|[^\s\p{L}\p{N}_]+)?\s*$/u, "").length,
        };
        text.replace(from, text.cursor, "");
        text.cursor = from;
        return;
      }
      default:
    }
    if (/^<M-.>$/.test(key)) {
      // Esc and a key that arrived in one chunk
      this.press("<Esc>");
      this.press(key[3]!);
      return;
    }
    const motion = /^<(Left|Right|Up|Down|Home|End)>$/.test(key)
      ? motionOf(text, key, undefined, this.hooks.window())
      : undefined;
    if (motion !== undefined) {
      text.remember();
      text.cursor =
        key === "<End>"
          ? { line, column: text.line().length }
          : { line: motion.to.line, column: Math.min(motion.to.column, text.line(motion.to.line).length) };
    } else if (!/^<.+>$/.test(key)) write(key);
  }

  private prompted(key: string): void {
    const prompt = this.prompt!;
    const leave = (): void => {
      this.mode = "normal";
      this.prompt = undefined;
    };
    if (key === "<Esc>" || key === "<C-c>" || (key === "<BS>" && prompt.typed === "")) leave();
    else if (key === "<BS>") prompt.typed = prompt.typed.slice(0, -1);
    else if (key === "<C-u>") prompt.typed = "";
    else if (key === "<Up>")
      prompt.typed = this.reported.findLast((one) => one[0] === prompt.mark)?.slice(1) ?? prompt.typed;
    else if (key === "<CR>") {
      leave();
      this.reported.push(prompt.mark + prompt.typed);
      if (prompt.mark === ":") this.ex(prompt.typed);
      else {
        this.forward = prompt.mark === "/";
        if (prompt.typed !== "") this.pattern = prompt.typed;
        this.text.cursor = this.searched(this.forward);
      }
    } else if (!/^<.+>$/.test(key)) prompt.typed += key;
  }

  ex(typed: string): void {
    const { text } = this;
    const { from, to } = this.selection();
    const command = readEx(typed, text, this.pattern, [from.line, to.line]);
    const { name, rest, bang } = command;
    const range = command.range ?? ([text.cursor.line, text.cursor.line] as const);
    const all = command.range ?? ([0, text.lines.length - 1] as const);
    const ignoreCase = this.settings.ignorecase;
    if (name === "" && command.range !== undefined)
      text.cursor = { line: Math.min(text.lines.length - 1, range[1]), column: 0 };
    else if (/^s(u|ub.*)?$/.test(name)) {
      text.remember();
      const { count, pattern } = substitute(text, range, rest, this.pattern, ignoreCase);
      this.pattern = pattern;
      if (count > 2) this.message = `${count} substitutions on ${range[1] - range[0] + 1} lines`;
    } else if (/^(g|gl.*|v|vg.*)$/.test(name)) {
      text.remember();
      this.pattern = global(text, all, rest, bang || name.startsWith("v"), ignoreCase);
    } else if (/^(d|de.*|y|ya.*|<|>)$/.test(name))
      this.apply(name[0]!, { line: range[0], column: 0 }, { line: range[1], column: 0 }, true, rest);
    else if (/^(se|set)$/.test(name))
      this.message =
        rest
          .split(/\s+/)
          .map((word) => setOption(this.settings, word))
          .find((problem) => problem !== undefined) ?? "";
    else if (/^(noh.*|syntax|syn|filetype)$/.test(name)) return;
    else if (/^(u|undo)$/.test(name)) text.undo();
    else this.message = this.hooks.file(command);
  }
}
