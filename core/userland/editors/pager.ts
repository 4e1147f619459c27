/** less: a pager with vi's keys. */
import type { FullScreenTerminal } from "../terminal.ts";
import { findPattern } from "./motions.ts";
import { ExpressionError } from "../../base/expressions/expression-error.ts";
import { patternOf } from "./pattern.ts";
import { Screen } from "./screen.ts";
import { Text } from "./text.ts";
import { typedKeys } from "./typed-keys.ts";

const ROWS: Readonly<Record<string, (height: number) => number>> = {
  j: () => 1,
  "<Down>": () => 1,
  "<CR>": () => 1,
  k: () => -1,
  "<Up>": () => -1,
  " ": (height) => height,
  f: (height) => height,
  "<C-f>": (height) => height,
  "<PageDown>": (height) => height,
  b: (height) => -height,
  "<C-b>": (height) => -height,
  "<PageUp>": (height) => -height,
  d: (height) => Math.ceil(height / 2),
  u: (height) => -Math.ceil(height / 2),
  g: () => Number.NEGATIVE_INFINITY,
  G: () => Number.POSITIVE_INFINITY,
};

export async function page(
  content: string,
  name: string,
  terminal: FullScreenTerminal,
  signal: AbortSignal,
): Promise<void> {
  const text = Text.of(content);
  const screen = new Screen(
    () => terminal,
    (ansi) => terminal.write(ansi),
  );
  let top = 0;
  let typing: string | undefined;
  let pattern = "";
  let output = name;
  const draw = (): void => {
    const height = Math.max(1, terminal.rows - 1);
    top = Math.max(0, Math.min(top, text.lines.length - height));
    // the cursor is in the last row, so scroll until both of these lines are visible
    for (const line of [top, Math.min(text.lines.length - 1, top + height - 1)]) {
      text.cursor = { line, column: 0 };
      const end = top + height >= text.lines.length;
      const row = typing !== undefined ? `/${typing}` : output !== "" ? `\x1b[7m${output}` : end ? "\x1b[7m(END)" : ":";
      const column = typing !== undefined ? typing.length + 1 : output !== "" ? output.length : end ? 5 : 1;
      screen.draw(text, { bottom: [row], numbers: false, tabWidth: 8, filler: "~", prompt: { row: 0, column } });
    }
  };
  const search = (forward: boolean): void => {
    try {
      const found = findPattern(text, patternOf(pattern, "gi"), forward, {
        line: top,
        column: forward ? Number.POSITIVE_INFINITY : 0,
      });
      if (found === undefined) output = `Pattern not found`;
      else top = found.line;
    } catch (error) {
      if (!(error instanceof SyntaxError || error instanceof ExpressionError)) throw error;
      output = error instanceof ExpressionError ? error.message : "Invalid pattern";
    }
  };
  const stop = terminal.onResize(() => {
    screen.forget();
    draw();
  });
  screen.open();
  try {
    for (;;) {
      draw();
      const data = await terminal.read(signal);
      if (data === undefined) return;
      output = "";
      for (const key of typedKeys(data)) {
        if (typing !== undefined) {
          if (key === "<CR>") {
            if (typing !== "") pattern = typing;
            typing = undefined;
            search(true);
          } else if (key === "<Esc>" || key === "<C-c>") typing = undefined;
          else typing = key === "<BS>" ? typing.slice(0, -1) : typing + (/^<.+>$/.test(key) ? "" : key);
        } else if (key === "q" || key === "Q") return;
        else if (key === "/") typing = "";
        else if (key === "n" || key === "N") search(key === "n");
        else top += ROWS[key]?.(Math.max(1, terminal.rows - 1)) ?? 0;
        top = Math.max(0, Math.min(top, text.lines.length - 1));
      }
    }
  } finally {
    stop();
    screen.close();
  }
}
