/** watch: the same command again and again; and less, to look through what is longer than the terminal. */
import { quote } from "../shell/quote.ts";
import { formatted } from "../tools/dates/format.ts";
import { page } from "../editors/pager.ts";
import type { Commands, ShellCommand } from "./command.ts";
import { existsSync, readFileSync } from "../../base/platform/permissions/fs.ts";
import { pause } from "../../base/platform/pause.ts";
import { Arguments } from "../tools/text/getopt.ts";
import { whyAbsent } from "../../programs/why-absent.ts";

const WATCH = "interval,n: differences,d no-title,t exec,x color,c errexit,e chgexit,g";

const watch: ShellCommand = async (io, shell) => {
  const options = new Arguments(io.argv, WATCH, 1);
  const seconds = Number(options.value("interval") ?? 2);
  if (options.words.length === 0 || options.unknown !== undefined || !(seconds > 0)) {
    io.stderr.write("Usage:\n watch [options] command\n");
    return 1;
  }
  const line = options.has("exec") ? options.words.map(quote).join(" ") : options.words.join(" ");
  if (options.has("chgexit")) {
    const shown = `"$(bash -c ${quote(line)} 2>&1)"`;
    return shell.runLine(
      `first=${shown}; echo "$first"; while sleep ${seconds}; now=${shown}; [ "$now" = "$first" ]; do :; done; echo "$now"`,
      io,
      {},
    );
  }
  while (!io.signal.aborted) {
    if (io.stdout.isTerminal) io.stdout.write("\x1b[H\x1b[2J");
    if (!options.has("no-title"))
      io.stdout.write(
        `Every ${seconds.toFixed(1)}s: ${line}    ${shell.host.hostname}: ${formatted("%a %b %e %T %Y", new Date())}\n\n`,
      );
    const code = await shell.runLine(line, io, {});
    if (code !== 0 && options.has("errexit")) return 8;
    await pause(seconds * 1000, io.signal);
  }
  return 130;
};

const less: ShellCommand = async (io, shell) => {
  const files = io.argv.filter((word) => !word.startsWith("-") && !word.startsWith("+"));
  const missing = files.find((file) => !existsSync(io.path(file)));
  if (missing !== undefined) {
    io.stderr.write(`${missing}: ${whyAbsent(io, missing)}\n`);
    return 1;
  }
  const parts: Buffer[] = files.map((file) => readFileSync(io.path(file)));
  if (files.length === 0) for await (const part of io.stdin) parts.push(part);
  const content = Buffer.concat(parts);
  const { lend } = shell.terminal;
  if (lend === undefined || !io.stdout.isTerminal) io.stdout.write(content);
  else await lend((whole) => page(content.toString("utf8"), files.at(-1) ?? "", whole, io.signal));
  return 0;
};

export const commands: Commands = { watch, less, more: less };
