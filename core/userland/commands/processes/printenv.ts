/** printenv: prints environment variables. */
import type { Commands } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";

function printenv(call: Tool): number {
  const { io, words } = call;
  const found =
    words.length === 0
      ? Object.entries(io.env).map(([name, value]) => `${name}=${value}`)
      : words.flatMap((name) => (Object.hasOwn(io.env, name) ? (io.env[name] ?? []) : []));
  io.stdout.write(found.map((text) => `${text}${call.has("0") ? "\0" : "\n"}`).join(""));
  return found.length < words.length ? 1 : 0;
}

export const commands: Commands = { printenv: tool("printenv", "0,null", printenv, 2) };
