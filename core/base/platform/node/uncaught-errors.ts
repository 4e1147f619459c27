/**
 * Keeps the UI backend running after an uncaught error: a bug in one host's background task must not stop every member,
 * terminal and exam. That process holds no data that a cluster has acknowledged. A member does, so it crashes
 * immediately, as etcd does.
 */
import { describeUnexpected } from "./source-stack.ts";

/** Maximum distinct errors to report: an error in a timer may repeat forever with a different message each time. */
const REPORTED_MAX = 10;

/** Makes the process continue after uncaught errors. @param report receives the stack, once per distinct error */
export function surviveUncaughtErrors(report: (stack: string) => void): void {
  const reported = new Set<string>();
  // both events, because Electron only warns about an unhandled rejection
  for (const event of ["uncaughtException", "unhandledRejection"])
    process.on(event, (error: unknown) => {
      const stack = describeUnexpected(error);
      if (reported.has(stack) || reported.size >= REPORTED_MAX) return;
      reported.add(stack);
      report(stack);
    });
}
