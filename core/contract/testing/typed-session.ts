/** The output of a terminal in which a person types, key by key, into the shell's real line editor. */
import { History } from "../../userland/line-editor/history.ts";
import { KeyDecoder } from "../../userland/line-editor/keys.ts";
import { LineEditor } from "../../userland/line-editor/line-editor.ts";
import { COMMAND_START, PROMPT_START } from "../terminals/text.ts";

const PROMPT = "root@m1:~# ";

/** What is typed, and what the command prints. Without an output, Enter is not pressed. */
export type Turn = readonly [typed: string, output?: string];

/** @returns the chunks; each character of an output is a chunk of its own */
export async function typedSession(turns: readonly Turn[], columns = 60): Promise<string[]> {
  const chunks: string[] = [];
  const editor = new LineEditor(
    {
      columns: () => columns,
      write: (ansi) => chunks.push(ansi),
      isWhole: (text) => !text.includes("<<EOF") || text.endsWith("\nEOF"),
      complete: async () => ({ replaced: 0, candidates: [] }),
    },
    new History(),
  );
  for (const [typed, output] of turns) {
    chunks.push(PROMPT_START);
    editor.begin(PROMPT, `\x1b[32m${PROMPT.slice(0, -2)}\x1b[0m# `);
    const keys = new KeyDecoder();
    for (const key of typed.replaceAll("\n", "\r") + (output === undefined ? "" : "\r"))
      for (const pressed of keys.decode(key)) await editor.press(pressed);
    if (output !== undefined) chunks.push(COMMAND_START, ...output.replaceAll("\n", "\r\n"));
  }
  return chunks;
}
