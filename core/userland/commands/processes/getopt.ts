/** util-linux getopt: reorders and quotes a script's arguments, for `eval set -- "$(getopt ...)"`. */
import { Arguments, type ParsedOption } from "../../tools/text/getopt.ts";
import type { Commands } from "../command.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";

/** The exit code of `getopt -T`, which scripts use to detect support for long options. */
const ENHANCED = 4;
const MISUSED = 2;

function getopt(call: Tool): number {
  if (call.has("T")) return ENHANCED;
  const words = [...call.words];
  const letters = call.value("o") ?? words.shift();
  if (letters === undefined) throw new ToolError("missing optstring argument", true);
  const names = [
    ...(letters.match(/[^-+:]:{0,2}/g) ?? []),
    ...call.values("l").flatMap((list) => list.split(/[\s,]+/)),
  ];
  const read = new Arguments(words, `${letters.startsWith("+") ? "+" : ""}${names.join(" ")}`);
  // in the traditional calling form, the output is not quoted
  const isPlain = call.has("u") || call.given.length === 0;
  const quoted = (text: string): string => (isPlain ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`);
  const shown = ({ name, value }: ParsedOption): string[] => [
    name.length === 1 ? `-${name}` : `--${name}`,
    ...(value !== undefined || names.includes(`${name}::`) ? [quoted(value ?? "")] : []),
  ];
  if (read.problem !== undefined && !call.has("q") && !/^\+?:/.test(letters))
    call.io.stderr.write(`${call.value("n") ?? "getopt"}: ${read.problem}\n`);
  if (!call.has("Q"))
    call.io.stdout.write(` ${[...read.given.flatMap(shown), "--", ...read.words.map(quoted)].join(" ")}\n`);
  return read.problem === undefined ? 0 : 1;
}

const OPTIONS = "+o,options: l,longoptions: n,name: q,quiet Q,quiet-output s,shell: T,test u,unquoted";

export const commands: Commands = { getopt: tool("getopt", OPTIONS, getopt, MISUSED) };
