/** echo and printf. */
import { assign } from "../parameters.ts";
import { bytesOf } from "../../tools/text/bytes.ts";
import { escapesRead } from "../parameter-operators.ts";
import { printed } from "../printf.ts";
import type { BuiltinCall, Builtins } from "./builtin.ts";

function echo({ argv, shell, out }: BuiltinCall): number {
  let at = 1;
  let reads = shell.shopts.has("xpg_echo");
  let ends = true;
  for (; /^-[neE]+$/.test(argv[at] ?? ""); at++) {
    for (const letter of argv[at]!.slice(1)) {
      if (letter === "n") ends = false;
      else reads = letter === "e";
    }
  }
  const text = argv.slice(at).join(" ");
  if (!reads) out(ends ? `${text}\n` : text);
  else {
    const read = escapesRead(text, "echo");
    out(bytesOf(`${read.text}${ends && !read.stopped ? "\n" : ""}`));
  }
  return 0;
}

function printf({ argv, shell, run, out, fail }: BuiltinCall): number | Promise<number> {
  let args = argv.slice(1);
  let name: string | undefined;
  if (/^-v./.test(args[0] ?? "")) name = args.shift()!.slice(2);
  else if (args[0] === "-v") [, name, ...args] = args;
  if (args[0] === "--") args.shift();
  const [format, ...values] = args;
  if (format === undefined) {
    shell.say(2, "printf: usage: printf [-v var] format [arguments]\n");
    return 2;
  }
  if (/^-./.test(format) && argv[1] === format) {
    shell.complain(`printf: ${format.slice(0, 2)}: invalid option\nprintf: usage: printf [-v var] format [arguments]`);
    return 2;
  }
  const { text, errors } = printed(format, values, shell.variables.text("TZ"));
  for (const error of errors) fail(error);
  const status = errors.length > 0 ? 1 : 0;
  if (name === undefined) {
    out(bytesOf(text));
    return status;
  }
  return run.words.element(name).then(([variable, index]) => {
    if (!/^[A-Za-z_]\w*$/.test(variable)) return fail(`\`${name}': not a valid identifier`, 2);
    assign(shell, variable, index, text);
    return status;
  });
}

export const output: Builtins = { echo, printf };
