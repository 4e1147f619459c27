/** timeout: runs a command with a time limit. */
import { pause } from "../../../base/platform/pause.ts";
import type { Commands, ShellCommand } from "../command.ts";
import { Arguments } from "../../tools/text/getopt.ts";
import { signalOf } from "../../shell/signals.ts";
import { withUsage } from "../shared/help.ts";
import { milliseconds } from "./time-interval.ts";

const OPTIONS = "+preserve-status v,verbose k,kill-after: s,signal: foreground";
const HELP = "Try 'timeout --help' for more information.\n";
/** How long a signaled command has to exit. */
const GRACE_MS = 3000;

const timeout: ShellCommand = async (io) => {
  const options = new Arguments(io.argv, OPTIONS);
  const failed = (message: string): number => {
    io.stderr.write(`timeout: ${message}\n${HELP}`);
    return 125;
  };
  if (options.problem !== undefined) return failed(options.problem);
  const signal = signalOf(options.value("s") ?? "TERM");
  if (signal === undefined) return failed(`‘${options.value("s")!}’: invalid signal`);
  const [duration, ...command] = options.words;
  if (duration === undefined || command.length === 0) return failed("missing operand");
  const ms = milliseconds(duration);
  if (ms === undefined) return failed(`invalid time interval ‘${duration}’`);
  if (io.spawn === undefined) return 127;
  const over = new AbortController();
  const stop = new AbortController();
  const running = io.spawn(command, {}, { signal: stop.signal }).finally(() => over.abort());
  if (ms > 0) await pause(ms, over.signal);
  if (ms === 0 || over.signal.aborted) return running;
  if (options.has("v")) io.stderr.write(`timeout: sending signal ${signal} to command ‘${command[0]}’\n`);
  stop.abort(`SIG${signal}`);
  await pause(GRACE_MS, AbortSignal.any([io.signal, over.signal]));
  const late = over.signal.aborted ? await running : 137;
  return signal === "KILL" ? 137 : options.has("preserve-status") ? late : 124;
};

export const commands: Commands = {
  timeout: withUsage("timeout [OPTION]... DURATION COMMAND [ARGUMENT]...", OPTIONS, timeout),
};
