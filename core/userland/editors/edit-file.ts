/** Runs vi or nano on a host's file. The editor takes over the terminal and restores it on exit. */
import type { ProgramIo } from "../../programs/program.ts";
import type { FullScreenTerminal } from "../terminal.ts";
import { defaultSettings, type ExCommand } from "./ex.ts";
import { Nano, NANO_HELP } from "./nano.ts";
import { type Frame, Screen } from "./screen.ts";
import { Text } from "./text.ts";
import { typedKeys } from "./typed-keys.ts";
import { Vi } from "./vi.ts";
import { existsSync, readFileSync, statSync, writeFileSync } from "../../base/platform/permissions/fs.ts";

const INVERSE = "\x1b[7m";

/** A running editor: it handles keys and draws the screen. */
interface Editor {
  readonly text: Text;
  press(key: string): void;
  frame(columns: number): Frame;
}

class OpenFile {
  readonly text: Text;
  readonly isNew: boolean;

  constructor(
    private readonly io: ProgramIo,
    readonly name: string,
  ) {
    const path = name === "" ? "" : io.path(name);
    this.isNew = name === "" || !existsSync(path);
    this.text = Text.of(this.isNew ? "" : readFileSync(path, "utf8"));
  }

  /** @returns an error message if the file cannot be written */
  write(name: string, lines?: readonly string[]): string | undefined {
    if (name === "") return "E32: No file name";
    try {
      writeFileSync(this.io.path(name), lines === undefined ? this.text.content() : `${lines.join("\n")}\n`);
    } catch {
      return `E212: Can't open file for writing: ${name}`;
    }
    if (name === this.name && lines === undefined) this.text.markSaved();
    return undefined;
  }
}

function viEditor(
  file: OpenFile,
  io: ProgramIo,
  screen: () => { first: number; height: number },
  leave: (code: number) => void,
  plus: string | undefined,
): Editor {
  const { text, name } = file;
  const quoted = (shown: string): string => `"${shown}" ${text.lines.length}L, ${Buffer.byteLength(text.content())}B`;
  const onFile = (command: ExCommand): string => {
    const target = command.rest === "" ? name : command.rest;
    switch (command.name) {
      case "w":
      case "write":
      case "wq":
      case "x":
      case "xit":
      case "wa":
      case "wqa":
      case "xa": {
        const part = command.range === undefined ? undefined : text.lines.slice(command.range[0], command.range[1] + 1);
        if (command.rest !== "" && command.rest !== name && !command.bang && existsSync(io.path(target)))
          return "E13: File exists (add ! to override)";
        const quits = !command.name.startsWith("w") || command.name.includes("q");
        const problem = command.name.startsWith("x") && !text.changed ? undefined : file.write(target, part);
        if (problem !== undefined) return problem;
        if (quits) leave(0);
        return `${quoted(target)} written`;
      }
      case "q":
      case "quit":
      case "qa":
      case "qall":
        if (text.changed && !command.bang) return "E37: No write since last change (add ! to override)";
        leave(0);
        return "";
      case "cq":
        leave(1);
        return "";
      case "e":
      case "edit":
        if (command.rest !== "" && command.rest !== name)
          return "the lab edits one file at a time: quit with :q, then open the other file";
        if (text.changed && !command.bang) return "E37: No write since last change (add ! to override)";
        text.replaceLines(
          0,
          text.lines.length,
          Text.of(existsSync(io.path(name)) ? readFileSync(io.path(name), "utf8") : "").lines,
        );
        text.cursor = { line: 0, column: 0 };
        text.markSaved();
        return quoted(name);
      case "r":
      case "read":
        if (command.rest === "" || !existsSync(io.path(command.rest))) return `E484: Can't open file ${command.rest}`;
        text.remember();
        text.replaceLines(
          (command.range?.[1] ?? text.cursor.line) + 1,
          0,
          Text.of(readFileSync(io.path(command.rest), "utf8")).lines,
        );
        return "";
      case "f":
      case "file":
        return `"${name}"${text.changed ? " [Modified]" : ""} ${text.lines.length} lines --${Math.round((100 * (text.cursor.line + 1)) / text.lines.length)}%--`;
      case "":
        return "";
      default:
        return `E492: Not an editor command: ${command.name}`;
    }
  };
  const vi = new Vi(text, defaultSettings(), { window: screen, file: onFile });
  const rc = io.path("/root/.vimrc");
  if (existsSync(rc))
    for (const line of readFileSync(rc, "utf8").split("\n"))
      if (/^\s*:?(se|set)\s/.test(line)) vi.ex(line.replace(/\s".*$/, ""));
  vi.message = name === "" ? "" : file.isNew ? `"${name}" [New]` : quoted(name);
  if (plus !== undefined) vi.ex(plus === "" ? "$" : plus);
  return {
    text,
    press: (key) => vi.press(key),
    frame: (columns) => {
      const output =
        vi.message !== ""
          ? vi.message
          : {
              normal: "",
              prompt: "",
              insert: "-- INSERT --",
              replace: "-- REPLACE --",
              visual: "-- VISUAL --",
              "visual-line": "-- VISUAL LINE --",
            }[vi.mode];
      const place = `${text.cursor.line + 1},${text.cursor.column + 1}`;
      const row =
        vi.prompt === undefined
          ? output.slice(0, columns - 16).padEnd(columns - 16) + place
          : vi.prompt.mark + vi.prompt.typed;
      const { marked } = vi;
      return {
        bottom: [row],
        numbers: vi.settings.number,
        tabWidth: vi.settings.tabstop,
        filler: "\x1b[34m~",
        ...(marked && { marked }),
        ...(vi.prompt && { prompt: { row: 0, column: row.length } }),
      };
    },
  };
}

function nanoEditor(
  file: OpenFile,
  screen: () => { first: number; height: number },
  leave: (code: number) => void,
  numbers: boolean,
): Editor {
  const { text, name } = file;
  const nano = new Nano(text, {
    window: screen,
    name,
    leave: () => leave(0),
    write: (target) => file.write(target)?.replace(/^E\d+: /, ""),
  });
  nano.message = file.isNew ? "New File" : `Read ${text.lines.length} lines`;
  return {
    text,
    press: (key) => nano.press(key),
    frame: (columns) => {
      const { question } = nano;
      const title = `  GNU nano${" ".repeat(Math.max(2, Math.floor((columns - name.length) / 2) - 10))}${name === "" ? "New Buffer" : name}${text.changed ? " *" : ""}`;
      const asked = question === undefined ? "" : question.text + question.typed;
      const output =
        question !== undefined
          ? INVERSE + asked.padEnd(columns)
          : nano.message === ""
            ? ""
            : `${" ".repeat(Math.max(0, Math.floor((columns - nano.message.length - 4) / 2)))}${INVERSE}[ ${nano.message} ]`;
      const width = Math.max(12, Math.floor(columns / NANO_HELP[0].length));
      const help = NANO_HELP.map((row) =>
        row
          .slice(0, Math.floor(columns / width))
          .map((item) =>
            item.replace(
              /^(\S+) (.*)$/,
              (_, key: string, text: string) =>
                `${INVERSE}${key}\x1b[m ${text.padEnd(width - key.length - 1).slice(0, width - key.length - 1)}`,
            ),
          )
          .join(""),
      );
      return {
        top: INVERSE + title.padEnd(columns),
        bottom: [output, ...help],
        numbers,
        tabWidth: 8,
        filler: "",
        ...(question && { prompt: { row: 0, column: asked.length } }),
      };
    },
  };
}

/** @param argv the editor's arguments, such as `+12 file` or `-l file` @returns the exit code */
export async function editFile(program: "vi" | "nano", io: ProgramIo, terminal: FullScreenTerminal): Promise<number> {
  const plus = io.argv.find((word) => word.startsWith("+"))?.slice(1);
  const name = io.argv.find((word) => !/^[+-]/.test(word)) ?? "";
  if (name !== "" && statSync(io.path(name), { throwIfNoEntry: false })?.isDirectory() === true) {
    io.stderr.write(`"${name}" is a directory\n`);
    return 1;
  }
  const file = new OpenFile(io, name);
  let left: number | undefined;
  const screen = new Screen(
    () => terminal,
    (ansi) => terminal.write(ansi),
  );
  const seen = (): { first: number; height: number } => ({
    first: screen.firstLine,
    height: Math.max(1, terminal.rows - (program === "vi" ? 1 : 4)),
  });
  const leave = (code: number): void => void (left = code);
  const editor =
    program === "vi"
      ? viEditor(file, io, seen, leave, plus)
      : nanoEditor(
          file,
          seen,
          leave,
          io.argv.some((word) => /^-\w*l|^--linenumbers/.test(word)),
        );
  if (program === "nano" && /^\d+/.test(plus ?? ""))
    editor.text.cursor = { line: Math.min(editor.text.lines.length, Number.parseInt(plus!, 10)) - 1, column: 0 };
  const draw = (): void => screen.draw(editor.text, editor.frame(terminal.columns));
  const resized = terminal.onResize(() => {
    screen.forget();
    draw();
  });
  screen.open();
  draw();
  try {
    while (left === undefined) {
      const data = await terminal.read(io.signal);
      if (data === undefined) break;
      for (const key of typedKeys(data)) if (left === undefined) editor.press(key);
      if (left === undefined) draw();
    }
  } finally {
    resized();
    screen.close();
  }
  return left ?? 1;
}
