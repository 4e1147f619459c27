/** bc: decimal arithmetic. The shell itself has only integer arithmetic. */
import type { Commands } from "../../command.ts";
import { type Tool, tool } from "../../shared/tool.ts";
import { BcError } from "./number.ts";
import { BcProgram, BcSyntaxError, Quit } from "./program.ts";

/** A block continues until its brackets are closed. */
const isOpen = (text: string): boolean => {
  const bare = text.replace(/"[^"]*"|\/\*[\s\S]*?\*\/|#.*/g, "");
  return bare.split("{").length > bare.split("}").length || /\/\*|"|\\\n$/.test(bare);
};

async function bc(call: Tool): Promise<number> {
  const program = new BcProgram(
    (text) => call.io.stdout.write(text),
    call.has("l"),
    () => call.io.job?.heed(),
  );
  const run = async (file: string, line: number, text: string): Promise<void> => {
    try {
      await program.run(text);
    } catch (error) {
      if (error instanceof BcSyntaxError)
        call.io.stderr.write(`${file} ${line + (error.token === "\n" ? 1 : 0)}: ${error.message}\n`);
      else if (error instanceof BcError)
        call.io.stderr.write(`Runtime error (func=(main), adr=${text.trim().length}): ${error.message}\n`);
      else throw error;
    }
  };
  /** Evaluates the input line by line. */
  const read = async (file: string, pieces: AsyncIterable<Buffer> | Iterable<Buffer>): Promise<void> => {
    let [left, waiting, line] = ["", "", 0];
    for await (const piece of pieces) {
      const lines = (left + piece.toString()).split("\n");
      left = lines.pop()!;
      for (const one of lines) {
        line++;
        waiting += `${one}\n`;
        if (isOpen(waiting)) continue;
        const text = waiting;
        waiting = "";
        await run(file, line, text);
      }
    }
    if (waiting + left !== "") await run(file, line + 1, waiting + left);
  };
  try {
    for (const file of call.words) {
      const data = await call.bytes(file).catch(() => void call.io.stderr.write(`File ${file} is unavailable.\n`));
      if (data === undefined) return 1;
      await read(file, [data, Buffer.from("\n")]);
    }
    await read("(standard_in)", call.io.stdin);
  } catch (error) {
    if (!(error instanceof Quit)) throw error;
  }
  return 0;
}

export const commands: Commands = { bc: tool("bc", "l,mathlib q,quiet i,interactive s,standard w,warn", bc) };
