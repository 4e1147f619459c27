/** shuf: prints lines in random order. */
import { randomInt } from "node:crypto";
import type { Commands } from "../command.ts";
import { writeWithUmask } from "../shared/umask.ts";
import { linesOf, ToolError, type Tool, tool } from "../shared/tool.ts";
import { latin1 } from "./latin1.ts";

/** Lines drawn per batch, before waiting for the reader. */
const BATCH = 1024;

async function shuf(call: Tool): Promise<void> {
  const end = call.has("z") ? "\0" : "\n";
  const range = call.value("i");
  const [, low, high] = /^(\d+)-(\d+)$/.exec(range ?? "") ?? [];
  if (range !== undefined && (low === undefined || Number(low) > Number(high) + 1))
    throw new ToolError(`invalid input range: ‘${range}’`);
  const count = call.value("n");
  if (count !== undefined && !/^\d+$/.test(count)) throw new ToolError(`invalid line count: ‘${count}’`);
  if (!call.has("e")) call.noMoreThan(range === undefined ? 1 : 0);
  const lines = low !== undefined ? [] : call.has("e") ? call.words.map(latin1) : linesOf(await call.allText(), end);
  // the numbers of a range are generated only when drawn
  const lineAt = (at: number): string => (low === undefined ? lines[at]! : String(Number(low) + at));
  let left = low === undefined ? lines.length : Number(high) - Number(low) + 1;
  const most = count === undefined ? Infinity : Number(count);
  if (call.has("r") && left === 0 && most > 0) throw new ToolError("no lines to repeat");
  const drawn: string[] = [];
  const moved = new Map<number, number>();
  for (let done = 0; left > 0 && done < most; done++) {
    const at = randomInt(left);
    drawn.push(lineAt(moved.get(at) ?? at));
    // move the last line into the drawn line's slot
    if (!call.has("r")) moved.set(at, moved.get(--left) ?? left);
    if (done % BATCH !== 0) continue;
    if (!call.has("o")) call.write(drawn.splice(0).join(end) + end);
    await call.io.stdout.drained?.();
    await call.io.job?.heed();
  }
  const text = drawn.map((line) => line + end).join("");
  const output = call.value("o");
  if (output === undefined) call.write(text);
  else writeWithUmask(call.io, output, Buffer.from(text, "latin1"));
}

export const commands: Commands = {
  shuf: tool("shuf", "e,echo i,input-range: n,head-count: o,output: r,repeat z,zero-terminated", shuf),
};
