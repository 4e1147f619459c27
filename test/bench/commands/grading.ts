/** The time until a drill is ready, and from the end of a solution until the command has printed the result and exited. */
import { devNull } from "node:os";
import type { Report } from "../../../core/drills/index.ts";
import type { Stopwatch } from "../stopwatch.ts";

const DRILLS = ["exam-restore", "on-call"];

export async function grading(watch: Stopwatch): Promise<void> {
  for (const drill of DRILLS)
    for (const isRight of [true, false]) {
      const begun = Date.now();
      const { stdout, ms, cpuMs } = await watch.time({
        args: ["drill", "run", drill, "--seed", "3", "--json", "--solution", isRight ? "reference" : devNull],
        exitCode: isRight ? 0 : 1,
        prints: /"submittedAt"/,
      });
      const { startedAt, submittedAt } = JSON.parse(stdout) as Report;
      const solution = isRight ? "right solution" : "no solution";
      watch.figures.note(false, `setup of a drill, ${drill}`, "ms", "lower", startedAt - begun);
      watch.figures.note(false, `grading ${drill}, ${solution}`, "ms", "lower", begun + ms - submittedAt);
      watch.figures.note(false, `setup and grading of ${drill}, ${solution}: CPU time`, "ms", "lower", cpuMs);
    }
}
