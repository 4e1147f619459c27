/** sleep: waits for a given time. */
import { pause } from "../../../base/platform/pause.ts";
import type { Commands, ShellCommand } from "../command.ts";
import { withUsage } from "../shared/help.ts";
import { milliseconds } from "./time-interval.ts";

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

export const commands: Commands = { sleep: withUsage("sleep NUMBER[s|m|h|d]...", "", sleep) };
