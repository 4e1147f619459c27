/**
 * Character widths must match those of the UI's terminal, or the line editor's cursor would be drawn in the wrong cell.
 */
import { Unicode11Addon } from "@xterm/addon-unicode11";
import type { Terminal } from "@xterm/xterm";
import { expect, it } from "vitest";
import { graphemes, textWidth } from "./width.ts";

/** The provider that the addon registers with a terminal. */
interface Widths {
  wcwidth(code: number): number;
}

function windowsWidths(): Widths {
  let given: Widths | undefined;
  const unicode = { register: (widths: Widths) => (given = widths) };
  new Unicode11Addon().activate({ unicode } as unknown as Terminal);
  return given!;
}

it.each([
  "etcdctl get a",
  "Grüße",
  "✅ done",
  "☕",
  "世界",
  "한국어",
  "e\u0301",
  "❤️",
  "👩‍👩‍👧",
  "👍🏽",
  "…",
  "→",
  "ﾊﾝ",
  "\u200b",
  "🇩🇪",
  "│─┐",
  "½",
])("%j has the same width as in the UI's terminal", (text) => {
  const widths = windowsWidths();
  expect(textWidth(text)).toBe(
    [...text].reduce((sum, character) => sum + widths.wcwidth(character.codePointAt(0)!), 0),
  );
});

it("a long text has the same graphemes as its parts", () => {
  const parts = Array.from({ length: 400 }, () => ["👩‍👩‍👧", "e\u0301", "🇩🇪", "a", "👍🏽"]).flat();
  expect(graphemes(parts.join(""))).toEqual(parts);
});
