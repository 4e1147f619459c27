/** rev: reverses the characters of each line. */
import type { Commands } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";

const utf8 = (text: string): string => Buffer.from(text, "latin1").toString();

async function rev(call: Tool): Promise<void> {
  for await (const text of call.lines()) {
    const lines = utf8(text).split("\n");
    call.io.stdout.write(lines.map((line) => [...line].reverse().join("")).join("\n"));
  }
}

export const commands: Commands = { rev: tool("rev", "", rev) };
