/** env: runs a program with a modified environment, or prints the environment. */
import { posix } from "node:path";
import { Arguments } from "../../tools/text/getopt.ts";
import type { Commands } from "../command.ts";
import { statOf } from "../shared/file-lookup.ts";
import { quoted } from "../shared/quoted.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";
import { missingFileReason } from "../../../programs/missing-file-reason.ts";

const SPEC = "+i,ignore-environment u,unset: C,chdir: S,split-string: 0,null";
const PIECE = /'([^']*)'|"((?:[^"\\]|\\.)*)"|\\(.)|\$\{(\w+)\}/gs;
const IN_QUOTES = /\\(.)|\$\{(\w+)\}/gs;
const ESCAPES: Readonly<Record<string, string>> = { n: "\n", t: "\t", r: "\r", f: "\f", v: "\v", _: " " };

/** Splits the argument of -S. Quotes and `${NAME}` are the only shell syntax supported. */
function split(text: string, { io }: Tool): string[] {
  const meant = (escaped: string | undefined, name = ""): string => {
    if (escaped === undefined) return io.env[name] ?? "";
    if (escaped in ESCAPES || /["#$'\\]/.test(escaped)) return ESCAPES[escaped] ?? escaped;
    throw new ToolError(`invalid sequence '\\${escaped}' in -S`);
  };
  return (text.match(/(?:'[^']*'|"(?:[^"\\]|\\.)*"|\\.|\S)+/gs) ?? []).map((word) =>
    word.replace(
      PIECE,
      (_, single?: string, double?: string, escaped?: string, name?: string) =>
        single ??
        double?.replace(IN_QUOTES, (__, inner?: string, variable?: string) => meant(inner, variable)) ??
        meant(escaped, name),
    ),
  );
}

function directoryOf({ io }: Tool, directory: string | undefined): string {
  if (directory === undefined) return io.cwd;
  const found = statOf(io, directory);
  if (found?.isDirectory() === true) return posix.resolve(io.cwd, directory);
  throw new ToolError(
    `cannot change directory to ${quoted(directory)}: ${found === undefined ? missingFileReason(io, directory) : "Not a directory"}`,
  );
}

async function env(call: Tool): Promise<number> {
  const { io } = call;
  // the arguments from -S may include options
  const more = new Arguments([...call.values("S").flatMap((text) => split(text, call)), ...call.words], SPEC);
  if (more.problem !== undefined) throw new ToolError(more.problem, true);
  const has = (option: string): boolean => call.has(option) || more.has(option);
  const isBare = more.words[0] === "-";
  const words = more.words.slice(isBare ? 1 : 0);
  const away = has("i") || isBare ? Object.keys(io.env) : [...call.values("u"), ...more.values("u")];
  const variables = new Map(
    Object.entries(io.env).filter(
      (entry): entry is [string, string] => entry[1] !== undefined && !away.includes(entry[0]),
    ),
  );
  while (/^[^=]+=/.test(words[0] ?? "")) {
    const [, name, value] = /^([^=]+)=(.*)$/s.exec(words.shift()!)!;
    variables.set(name!, value!);
  }
  const directory = more.value("C") ?? call.value("C");
  if (words.length > 0 && has("0")) throw new ToolError("cannot specify --null (-0) with command", true);
  if (words.length > 0)
    return io.spawn?.(words, Object.fromEntries(variables), { bare: true, cwd: directoryOf(call, directory) }) ?? 127;
  if (directory !== undefined) throw new ToolError("must specify command with --chdir (-C)", true);
  io.stdout.write([...variables].map(([name, value]) => `${name}=${value}${has("0") ? "\0" : "\n"}`).join(""));
  return 0;
}

export const commands: Commands = { env: tool("env", SPEC, env, 125) };
