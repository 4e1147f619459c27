/** watch: runs a command repeatedly and shows its output. */
import { quote } from "../../shell/quote.ts";
import { formatted } from "../../tools/dates/format.ts";
import type { Commands, ShellCommand } from "../command.ts";
import { pause } from "../../../base/platform/pause.ts";
import { Arguments } from "../../tools/text/getopt.ts";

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

export const commands: Commands = { watch };
