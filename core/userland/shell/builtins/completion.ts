/** `complete`, and the parts of `compgen` that scripts use: listing variables, functions and files. */
import { addAll } from "../../../base/platform/long-lists.ts";
import { quote } from "../quote.ts";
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

const WITH_VALUE = /[oAGWFCXPS]/;
const WITHOUT_VALUE = /[abcdefgjksuvprDEI]/;

/** Records how commands are completed. Tab uses this only to choose among the lab's own completions. */
function complete({ argv, shell, out, fail }: BuiltinCall): number {
  const names = argv.slice(1);
  const options: string[] = [];
  let action: string | undefined;
  while (/^-./.test(names[0] ?? "")) {
    const letters = [...names.shift()!.slice(1)];
    if (letters.join("") === "-") break;
    for (let letter = letters.shift(); letter !== undefined; letter = letters.shift()) {
      if (WITH_VALUE.test(letter)) {
        const value = letters.length > 0 ? letters.splice(0).join("") : names.shift();
        if (value === undefined) return fail(`-${letter}: option requires an argument`, 2);
        options.push(`-${letter}`, value);
      } else if (!WITHOUT_VALUE.test(letter)) return fail(`-${letter}: invalid option`, 2);
      else if (letter === "p" || letter === "r") action = letter;
      else options.push(`-${letter}`);
    }
  }
  if (action === undefined && (options.length > 0 || names.length > 0)) {
    for (const name of names) shell.completions.set(name, options);
    return 0;
  }
  let status = 0;
  for (const name of names.length > 0 ? names : [...shell.completions.keys()]) {
    const known = shell.completions.get(name);
    if (known === undefined) status = fail(`${name}: no completion specification`);
    else if (action === "r") shell.completions.delete(name);
    else out(`${["complete", ...known, name].map(quote).join(" ")}\n`);
  }
  return status;
}

export const completion: Builtins = { compgen, complete };
