/** timeout and sleep. */
import { pause } from "../../base/platform/pause.ts";
import type { Commands, ShellCommand } from "./command.ts";
import { Arguments } from "../tools/text/getopt.ts";
import { signalOf } from "../shell/signals.ts";
import { explained } from "./help.ts";

const UNITS: Readonly<Record<string, number>> = { "": 1, s: 1, m: 60, h: 3600, d: 86_400 };
const OPTIONS = "+preserve-status v,verbose k,kill-after: s,signal: foreground";
const HELP = "Try 'timeout --help' for more information.\n";
/** For a command that has been told to end. */
const GRACE_MS = 3000;

function milliseconds(text: string): number | undefined {
  const found = /^(\d+\.?\d*|\.\d+)([smhd]?)$/.exec(text);
  if (text === "infinity") return 2 ** 31 - 1;
  return found === null ? undefined : Math.min(Number(found[1]) * UNITS[found[2]!]! * 1000, 2 ** 31 - 1);
}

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

const sleep: ShellCommand = async (io) => {
  const times = io.argv.filter((word) => word !== "--").map((word) => ({ word, ms: milliseconds(word) }));
  const wrong = times.find(({ ms }) => ms === undefined);
  if (times.length === 0 || wrong !== undefined) {
    io.stderr.write(
      `sleep: ${wrong === undefined ? "missing operand" : `invalid time interval ‘${wrong.word}’`}\nTry 'sleep --help' for more information.\n`,
    );
    return 1;
  }
  await pause(
    Math.min(
      times.reduce((sum, { ms = 0 }) => sum + ms, 0),
      2 ** 31 - 1,
    ),
    io.signal,
  );
  return io.signal.aborted ? 143 : 0;
};

export const commands: Commands = {
  timeout: explained("timeout [OPTION]... DURATION COMMAND [ARGUMENT]...", OPTIONS, timeout),
  sleep: explained("sleep NUMBER[s|m|h|d]...", "", sleep),
};
