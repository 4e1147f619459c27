/** logger(1): writes a message to the journal. */
import { levelNamed } from "../../kernel/log.ts";
import type { Commands, ShellCommand } from "../command.ts";
import { Arguments } from "../../tools/text/getopt.ts";
import { withUsage } from "../shared/help.ts";

const LOGGER = "tag,t: priority,p: stderr,s id,i";

const logger: ShellCommand = async (io, shell) => {
  const options = new Arguments(io.argv, LOGGER);
  if (options.unknown !== undefined) {
    io.stderr.write(`logger: unrecognized option '${options.unknown}'\n`);
    return 1;
  }
  const tag = options.value("tag") ?? "root";
  const priority = (options.value("priority") ?? "notice").split(".").at(-1)!;
  if (levelNamed(priority) < 0) {
    io.stderr.write(`logger: unknown priority name: ${priority}\n`);
    return 1;
  }
  const add = (line: string): void => {
    shell.host.journal.add("syslog", 1000, line, tag, levelNamed(priority));
    if (options.has("stderr")) io.stderr.write(`${tag}: ${line}\n`);
  };
  if (options.words.length > 0) {
    add(options.words.join(" "));
    return 0;
  }
  let rest = "";
  for await (const part of io.stdin) {
    const lines = (rest + part.toString("utf8")).split("\n");
    rest = lines.pop() ?? "";
    for (const line of lines) add(line);
  }
  if (rest !== "") add(rest);
  return 0;
};

export const commands: Commands = { logger: withUsage("logger [OPTION]... [MESSAGE]", LOGGER, logger) };
