/** tac: prints lines in reverse order. */
import type { Commands } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";
import { quoted } from "../shared/quoted.ts";
import { latin1 } from "./latin1.ts";

async function tac(call: Tool): Promise<void> {
  const end = latin1(call.value("s") ?? "\n");
  for await (const text of call.texts(
    call.words,
    (file, why) => `failed to open ${quoted(file)} for reading: ${why}`,
  )) {
    const parts = text.split(end);
    const rest = parts.pop()!;
    call.write(
      call.has("b") && parts.length > 0
        ? [
            end + rest,
            ...parts
              .slice(1)
              .reverse()
              .map((part) => end + part),
            parts[0] ?? "",
          ].join("")
        : rest +
            parts
              .reverse()
              .map((part) => part + end)
              .join(""),
    );
  }
}

export const commands: Commands = { tac: tool("tac", "b,before s,separator:", tac) };
