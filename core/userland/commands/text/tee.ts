/** tee: copies its input to standard output and to files as it arrives. */
import { writeAll } from "../../tools/text/write-all.ts";
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { openWithUmask } from "../shared/umask.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";
import { quotedIfNeeded } from "../shared/quoted.ts";
import { closeSync } from "../../../base/platform/confinement/fs.ts";

async function tee(call: Tool): Promise<void> {
  const { io } = call;
  const outputs: ((data: Buffer) => void)[] = [(data) => io.stdout.write(data)];
  const opened: number[] = [];
  for (const file of call.words) {
    if (file === "/dev/stderr") outputs.push((data) => io.stderr.write(data));
    else if (file === "/dev/stdout") outputs.push((data) => io.stdout.write(data));
    else if (file !== "/dev/null") {
      try {
        const number = openWithUmask(io, file, call.has("a") ? "a" : "w");
        opened.push(number);
        outputs.push((data) => {
          try {
            writeAll(number, data);
          } catch (error) {
            throw new ToolError(`${quotedIfNeeded(file)}: ${fileError(error)}`);
          }
        });
      } catch (error) {
        call.fail(`${quotedIfNeeded(file)}: ${fileError(error)}`);
      }
    }
  }
  try {
    for await (const piece of io.stdin) {
      for (const write of outputs) write(piece);
      await io.stdout.drained?.();
    }
  } finally {
    for (const number of opened) closeSync(number);
  }
}

export const commands: Commands = { tee: tool("tee", "a,append i,ignore-interrupts p output-error::", tee) };
