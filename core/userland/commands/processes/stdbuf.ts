/** stdbuf: runs a command. The buffering options have no effect, because the lab's streams are unbuffered. */
import type { Commands } from "../command.ts";
import { wrapperCommand } from "./wrapper-command.ts";

const STDBUF = "input,i: output,o: error,e:";
const usage = "Try 'stdbuf --help' for more information.\n";

const stdbuf = wrapperCommand("stdbuf", STDBUF, 125, (options) => {
  const modes = ["input", "output", "error"].flatMap((name) => options.values(name));
  if (options.words.length === 0) return `stdbuf: missing operand\n${usage}`;
  if (modes.length === 0) return `stdbuf: you must specify a buffering mode option\n${usage}`;
  if (options.value("input") === "L") return `stdbuf: line buffering stdin is meaningless\n${usage}`;
  const wrong = modes.find((mode) => !/^(L|\d+([KMGT]i?B?)?)$/.test(mode));
  return wrong === undefined ? undefined : `stdbuf: invalid mode ‘${wrong}’\n`;
});

export const commands: Commands = { stdbuf };
