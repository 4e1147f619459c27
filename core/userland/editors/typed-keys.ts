/**
 * Decodes keys into Vim's notation: "a", "<Esc>", "<C-r>", "<Up>". A full-screen program receives all keys, including
 * Ctrl-C.
 */
import { addAll } from "../../base/platform/long-lists.ts";
import { graphemes } from "../line-editor/width.ts";

const SEQUENCES: Readonly<Record<string, string>> = {
  "[A": "<Up>",
  "[B": "<Down>",
  "[C": "<Right>",
  "[D": "<Left>",
  "[H": "<Home>",
  "[F": "<End>",
  "[1~": "<Home>",
  "[4~": "<End>",
  "[2~": "<Insert>",
  "[3~": "<Del>",
  "[5~": "<PageUp>",
  "[6~": "<PageDown>",
  OA: "<Up>",
  OB: "<Down>",
  OC: "<Right>",
  OD: "<Left>",
  OH: "<Home>",
  OF: "<End>",
};
const CONTROLS: Readonly<Record<string, string>> = {
  "\r": "<CR>",
  "\n": "<CR>",
  "\t": "<Tab>",
  "\x7f": "<BS>",
  "\b": "<BS>",
  "\x1b": "<Esc>",
};

/**
 * Unknown sequences are dropped. Alt plus a key is `<M-u>`, which an editor without Alt bindings treats as <Esc> and
 * the key.
 */
export function typedKeys(data: string): string[] {
  const keys: string[] = [];
  for (let rest = data; rest !== "";) {
    const sequence = /^\x1b(\[[0-9;?]*[@-~]|O[A-Z])/.exec(rest);
    const alt = /^\x1b([a-z])/i.exec(rest);
    if (sequence !== null) {
      const name = SEQUENCES[sequence[1]!];
      if (name !== undefined) keys.push(name);
      rest = rest.slice(sequence[0].length);
    } else if (alt !== null) {
      keys.push(`<M-${alt[1]!}>`);
      rest = rest.slice(2);
    } else if (rest[0]! < " " || rest[0] === "\x7f") {
      keys.push(CONTROLS[rest[0]!] ?? `<C-${String.fromCharCode(rest.charCodeAt(0) + 0x40).toLowerCase()}>`);
      rest = rest.slice(1);
    } else {
      const text = /^[^\x00-\x1f\x7f]+/.exec(rest)![0];
      addAll(keys, graphemes(text));
      rest = rest.slice(text.length);
    }
  }
  return keys;
}
