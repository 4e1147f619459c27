/**
 * A fault of ours in the background of one host must not end every member, terminal and exam of the process that shows labs.
 * That process holds nothing that a cluster has acknowledged. A member does, and so ends at once, as etcd does.
 */
import { describeUnexpected } from "./source-stack.ts";

/** Different faults that are told: one in a timer may come for ever, with other words each time. */
const TOLD_MAX = 10;

/** From now on the process goes on after an error that nobody caught. @param tell gets the stack, once for each fault */
export function outliveOwnFaults(tell: (stack: string) => void): void {
  const told = new Set<string>();
  // both, since Electron only warns of a rejection that nobody handles
  for (const event of ["uncaughtException", "unhandledRejection"])
    process.on(event, (error: unknown) => {
      const stack = describeUnexpected(error);
      if (told.has(stack) || told.size >= TOLD_MAX) return;
      told.add(stack);
      tell(stack);
    });
}
