/** systemd-analyze: explains calendar events and time spans, and verifies unit files. */
import type { ProgramIo } from "../../../programs/program.ts";
import { CalendarError, nextTime, parseCalendar } from "../../../base/schedule/calendar.ts";
import { formatSpan, parseSpan } from "../../../base/schedule/time-span.ts";
import { UnitError } from "../../world.ts";
import type { Commands, ShellCommand, ShellControl } from "../command.ts";
import { unitTime } from "./unit-status.ts";
import { Arguments } from "../../tools/text/getopt.ts";

/** `systemd-analyze verify FILE`: reports a unit file's problems without loading it. */
async function verify(file: string, io: ProgramIo, shell: ShellControl): Promise<boolean> {
  const { fileSystem } = shell;
  const path = /\//.test(file) ? fileSystem.resolvePath(io.cwd, file) : `/etc/systemd/system/${file}`;
  try {
    const { complaints, sound, programs } = shell.host.services.verify(path);
    for (const line of complaints) io.stderr.write(`${line}\n`);
    const gone: string[] = [];
    for (const program of programs)
      if (!(await fileSystem.exists(program.startsWith("/") ? program : `/usr/bin/${program}`))) gone.push(program);
    for (const program of gone)
      io.stderr.write(
        `${path.slice(path.lastIndexOf("/") + 1)}: Command ${program} is not executable: No such file or directory\n`,
      );
    return sound && gone.length === 0;
  } catch (error) {
    if (!(error instanceof UnitError)) throw error;
    io.stderr.write(`${error.message}\n`);
    return false;
  }
}

const ANALYZE = "iterations:";

const systemdAnalyze: ShellCommand = async (io, shell) => {
  const options = new Arguments(io.argv, ANALYZE);
  const [verb, ...words] = options.words;
  if (verb === "verify" && words.length > 0) {
    let sound = true;
    for (const file of words) sound = (await verify(file, io, shell)) && sound;
    return sound ? 0 : 1;
  }
  if ((verb !== "calendar" && verb !== "timespan") || words.length === 0) {
    io.stderr.write(
      "usage: systemd-analyze calendar [--iterations=N] EVENT...\n       systemd-analyze timespan SPAN...\n       systemd-analyze verify FILE...\n",
    );
    return 1;
  }
  let code = 0;
  for (const text of words) {
    if (verb === "timespan") {
      const span = parseSpan(text);
      if (span === undefined) {
        io.stderr.write(`Failed to parse time span '${text}': Invalid argument\n`);
        code = 1;
      } else io.stdout.write(`Original: ${text}\n      μs: ${span * 1000}\n   Human: ${formatSpan(span)}\n`);
      continue;
    }
    try {
      const event = parseCalendar(text);
      const now = Date.now();
      let next = nextTime(event, now);
      io.stdout.write(
        `  Original form: ${text}\nNormalized form: ${event.normal}\n    Next elapse: ${next === undefined ? "never" : unitTime(next)}\n`,
      );
      if (next !== undefined) io.stdout.write(`       From now: ${formatSpan(next - now)} left\n`);
      for (let count = 2; next !== undefined && count <= Number(options.value("iterations") ?? "1"); count++) {
        next = nextTime(event, next);
        if (next !== undefined)
          io.stdout.write(
            `  Iteration #${count}: ${unitTime(next)}\n       From now: ${formatSpan(next - now)} left\n`,
          );
      }
    } catch (error) {
      if (!(error instanceof CalendarError)) throw error;
      io.stderr.write(`${error.message}\n`);
      code = 1;
    }
  }
  return code;
};

export const commands: Commands = { "systemd-analyze": systemdAnalyze };
