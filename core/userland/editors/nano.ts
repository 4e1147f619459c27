/** nano: a text buffer, a help line and Ctrl-key commands. It turns keys into edits; the caller handles files. */
import { findPattern, motionOf } from "./motions.ts";
import type { Position, Text } from "./text.ts";

export interface NanoHooks {
  window(): { readonly first: number; readonly height: number };
  /** @returns an error message, or undefined on success */
  write(name: string): string | undefined;
  leave(): void;
  readonly name: string;
}

interface Question {
  readonly text: string;
  typed: string;
  /** answered with a single key, without Enter */
  readonly quick?: boolean;
  answer(typed: string): void;
}

export const NANO_HELP = [
  ["^G Help", "^O Write Out", "^W Where Is", "^K Cut", "^C Location", "M-U Undo"],
  ["^X Exit", "^\\ Replace", "^_ Go To Line", "^U Paste", "M-6 Copy", "M-E Redo"],
] as const;

export class Nano {
  message = "";
  question: Question | undefined;
  private cut: string[] = [];
  private cutting = false;
  private searched = "";
  /** consecutively typed characters are undone together */
  private typing = false;

  constructor(
    readonly text: Text,
    private readonly hooks: NanoHooks,
  ) {}

  press(key: string): void {
    this.message = "";
    if (this.question !== undefined) {
      this.answered(key, this.question);
      return;
    }
    const wasCutting = this.cutting;
    this.cutting = key === "<C-k>";
    const letters = !/^<.+>$/.test(key);
    if (!letters || !this.typing) this.text.remember();
    this.typing = letters;
    if (letters) this.text.cursor = this.text.replace(this.text.cursor, this.text.cursor, key);
    else this.command(key, wasCutting);
  }

  private command(key: string, wasCutting: boolean): void {
    const { text } = this;
    const { line, column } = text.cursor;
    const remove = (from: Position, to: Position): void => {
      text.replace(from, to, "");
      text.cursor = from;
    };
    switch (key) {
      case "<CR>":
        text.cursor = text.replace(text.cursor, text.cursor, "\n");
        return;
      case "<Tab>":
        text.cursor = text.replace(text.cursor, text.cursor, "\t");
        return;
      case "<BS>":
        if (column > 0) remove({ line, column: text.previous(column) }, text.cursor);
        else if (line > 0) remove({ line: line - 1, column: text.line(line - 1).length }, text.cursor);
        return;
      case "<Del>":
      case "<C-d>":
        if (column < text.line().length) text.replace(text.cursor, { line, column: text.next(column) }, "");
        else if (line < text.lines.length - 1) text.replace(text.cursor, { line: line + 1, column: 0 }, "");
        return;
      case "<C-k>":
        // consecutive cuts are pasted together
        this.cut = [...(wasCutting ? this.cut : []), text.line()];
        text.replaceLines(line, 1, []);
        text.cursor = { line: Math.min(line, text.lines.length - 1), column: 0 };
        return;
      case "<M-6>":
        this.cut = [text.line()];
        return;
      case "<C-u>":
        text.replaceLines(line, 0, this.cut);
        text.cursor = { line: line + this.cut.length, column: 0 };
        return;
      case "<M-u>":
        this.message = text.undo() ? "Undid action" : "Nothing to undo";
        return;
      case "<M-e>":
        this.message = text.redo() ? "Redid action" : "Nothing to redo";
        return;
      case "<C-c>":
        this.message = `line ${line + 1}/${text.lines.length} (${Math.round((100 * (line + 1)) / text.lines.length)}%), col ${column + 1}/${text.line().length + 1}`;
        return;
      case "<C-o>":
        this.ask("File Name to Write: ", this.hooks.name, (name) => this.write(name));
        return;
      case "<C-s>":
        this.write(this.hooks.name);
        return;
      case "<C-x>":
        if (!text.changed) this.hooks.leave();
        else
          this.askYesNo("Save modified buffer? (Y/N, ^C to cancel)", (yes) =>
            yes
              ? this.ask("File Name to Write: ", this.hooks.name, (name) => this.write(name) && this.hooks.leave())
              : this.hooks.leave(),
          );
        return;
      case "<C-w>":
        this.ask(`Search${this.searched === "" ? "" : ` [${this.searched}]`}: `, "", (typed) => {
          const place = this.find(typed);
          if (place !== undefined) text.cursor = place;
        });
        return;
      case "<C-\\>":
        this.ask("Search (to replace): ", "", (wanted) =>
          this.ask("Replace with: ", "", (put) => this.replaceAll(wanted, put)),
        );
        return;
      case "<C-_>":
        this.ask(
          "Enter line number: ",
          "",
          (typed) =>
            (text.cursor = {
              line: Math.max(0, Math.min(text.lines.length, Number.parseInt(typed, 10) || 1) - 1),
              column: 0,
            }),
        );
        return;
      case "<C-g>":
        this.message = "^O writes the file, ^X exits, ^K cuts a line, ^U pastes it, M-U undoes";
        return;
      default:
        this.move(key);
    }
  }

  private move(key: string): void {
    const { text } = this;
    const { line, column } = text.cursor;
    const { height } = this.hooks.window();
    const ends = { "<Home>": 0, "<C-a>": 0, "<End>": text.line().length, "<C-e>": text.line().length }[key];
    const rows = {
      "<Up>": -1,
      "<C-p>": -1,
      "<Down>": 1,
      "<C-n>": 1,
      "<PageUp>": -height,
      "<C-y>": -height,
      "<PageDown>": height,
      "<C-v>": height,
    }[key];
    if (ends !== undefined) text.cursor = { line, column: ends };
    else if (rows !== undefined) {
      const target = Math.max(0, Math.min(text.lines.length - 1, line + rows));
      text.cursor = { line: target, column: Math.min(column, text.line(target).length) };
    } else if (key === "<Right>" || key === "<C-f>")
      text.cursor =
        column < text.line().length
          ? { line, column: text.next(column) }
          : line < text.lines.length - 1
            ? { line: line + 1, column: 0 }
            : text.cursor;
    else if (key === "<Left>" || key === "<C-b>")
      text.cursor =
        column > 0
          ? { line, column: text.previous(column) }
          : line > 0
            ? { line: line - 1, column: text.line(line - 1).length }
            : text.cursor;
    else if (/^<M-[<>]>$/.test(key))
      text.cursor = motionOf(text, key === "<M->>" ? "G" : "gg", undefined, this.hooks.window())!.to;
  }

  private ask(text: string, typed: string, answer: (typed: string) => void): void {
    this.question = { text, typed, answer };
  }
  private askYesNo(text: string, answer: (yes: boolean) => void): void {
    this.question = { text, typed: "", quick: true, answer: (typed) => answer(typed === "y") };
  }

  private answered(key: string, question: Question): void {
    if (key === "<C-c>" || key === "<Esc>") {
      this.question = undefined;
      this.message = "Cancelled";
    } else if (question.quick === true) {
      if (!/^[yn]$/i.test(key)) return;
      this.question = undefined;
      question.answer(key.toLowerCase());
    } else if (key === "<CR>") {
      this.question = undefined;
      question.answer(question.typed);
    } else if (key === "<BS>") question.typed = question.typed.slice(0, -1);
    else if (key === "<C-u>" || key === "<C-k>") question.typed = "";
    else if (!/^<.+>$/.test(key)) question.typed += key;
  }

  private write(name: string): boolean {
    const problem = this.hooks.write(name);
    this.message = problem ?? `Wrote ${this.text.lines.length} line${this.text.lines.length === 1 ? "" : "s"}`;
    return problem === undefined;
  }

  private find(typed: string): Position | undefined {
    if (typed !== "") this.searched = typed;
    const place = findPattern(this.text, new RegExp(this.searched.replace(/[.*+?^${}()|[\]\\]/g, "\\$&"), "gi"), true);
    if (place === undefined) this.message = `"${this.searched}" not found`;
    return place;
  }

  private replaceAll(wanted: string, put: string): void {
    if (wanted === "") return;
    const count = this.text.lines.reduce((sum, line) => sum + line.split(wanted).length - 1, 0);
    if (count > 0)
      this.text.replaceLines(
        0,
        this.text.lines.length,
        this.text.lines.map((line) => line.replaceAll(wanted, () => put)),
      );
    this.text.cursor = { ...this.text.cursor, column: Math.min(this.text.cursor.column, this.text.line().length) };
    this.message = count === 0 ? `"${wanted}" not found` : `Replaced ${count} occurrence${count === 1 ? "" : "s"}`;
  }
}
