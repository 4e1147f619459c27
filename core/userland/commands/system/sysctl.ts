/** sysctl: reads and sets kernel parameters. */
import { type Expression, posixExpression } from "../../tools/text/expression.ts";
import { applySetting, linesIn, settingFiles, settingPath, DEFAULT_SYSCTLS } from "../../kernel/settings.ts";
import type { Commands } from "../command.ts";
import { statOf } from "../shared/file-lookup.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";

/** The assignments to apply and the names to query. */
function asked(call: Tool): string[] {
  const { io, shell, words } = call;
  const { files } = shell.host;
  const named = call.has("p") ? [call.value("p") ?? words].flat() : [];
  const missing = named.find((name) => statOf(io, name) === undefined);
  if (missing !== undefined) throw new ToolError(`cannot open "${missing}": No such file or directory`);
  if (call.has("system") || call.has("p"))
    return (call.has("system") ? settingFiles(files) : named.length > 0 ? named : ["/etc/sysctl.conf"]).flatMap(
      (file) => linesIn(files, file, io.cwd),
    );
  const known = Object.keys(DEFAULT_SYSCTLS);
  if (call.has("a")) return known;
  return words.flatMap((word) =>
    known.some((name) => name.startsWith(`${word}.`)) ? known.filter((name) => name.startsWith(`${word}.`)) : word,
  );
}

function patternOf(text = ""): Expression {
  try {
    return posixExpression(text, { extended: true });
  } catch {
    throw new ToolError(`bad pattern "${text}"`);
  }
}

function sysctl(call: Tool): void {
  const { files } = call.shell.host;
  const pattern = patternOf(call.value("r"));
  const shown = (name: string, value: string): string =>
    call.has("b") ? value : `${call.has("N") ? name : call.has("n") ? value : `${name} = ${value}`}\n`;
  for (const line of asked(call)) {
    if (!pattern.test(line.split("=")[0]!.trim())) continue;
    const name = applySetting(files, line);
    const [now] = linesIn(files, settingPath(name));
    if (now === undefined && !call.has("e")) call.fail(`cannot stat ${settingPath(name)}: No such file or directory`);
    else if (now !== undefined && !call.has("q")) call.io.stdout.write(shown(name, now));
  }
}

export const commands: Commands = {
  sysctl: tool(
    "sysctl",
    "a,A,X,all e,ignore n,values N,names b,binary r,pattern: p,f,load:: q,quiet w,write system o x deprecated version,V",
    sysctl,
  ),
};
