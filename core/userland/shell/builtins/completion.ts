/** The parts of compgen that scripts use: listing variables, functions and files. */
import { addAll } from "../../../base/platform/long-lists.ts";
import type { BuiltinCall, Builtins } from "./builtin.ts";

const ACTIONS: Readonly<Record<string, string>> = { "-v": "variable", "-e": "export" };

async function compgen({ argv, shell, run, out, fail }: BuiltinCall): Promise<number> {
  const words = argv.slice(1);
  const names: string[] = [];
  const files: string[] = [];
  while (words[0]?.startsWith("-") === true) {
    const flag = words.shift()!;
    if (flag === "--") break;
    const action = flag === "-A" ? words.shift() : ACTIONS[flag];
    if (flag === "-G") addAll(files, await run.words.matching(words.shift() ?? ""));
    else if (flag === "-W") addAll(names, words.shift()?.match(/\S+/g) ?? []);
    else if (action === "variable") names.push(...shell.variables.names());
    else if (action === "export") names.push(...Object.keys(shell.variables.exported()).sort());
    else if (action === "function") names.push(...[...shell.functions.keys()].sort());
    else return fail(`${action ?? flag}: the lab supports only -v, -e, -G, -W and -A function`, 2);
  }
  const found = [...names.filter((name) => name.startsWith(words[0] ?? "")), ...files];
  out(found.map((name) => `${name}\n`).join(""));
  return found.length > 0 ? 0 : 1;
}

export const completion: Builtins = { compgen };
