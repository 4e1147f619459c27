/** A Go program names itself only in the stack that follows its panic, and others use bbolt too. */
import type { Tally } from "./member-log.ts";
import { isFatal } from "./problems.ts";
import { report } from "./rules/message.ts";

const OTHER_CRASH = report("other-program-crashed", []);
const CRASH = /^(?:panic|fatal error|\[signal|unexpected fault)/;

/** Gives another meaning to each crash whose stack has frames of another program, and none of etcd's server. */
export function attributeCrashes(tallies: readonly Tally[]): Tally[] {
  const lastOf = (means: string): number =>
    tallies.find(({ message }) => message.means === means)?.hits.at(-1)!.order ?? -Infinity;
  return tallies.map((tally) => {
    const { means, text, order, message } = tally.hits.at(-1)!;
    const isCrash =
      (isFatal(means) || means === "fatal-error") && (CRASH.test(text) || message.afterPanic !== undefined);
    if (!isCrash || lastOf("other-frame") < order || lastOf("etcd-frame") > order) return tally;
    const hits = tally.hits.map((hit) => ({ ...hit, means: OTHER_CRASH.means, message: OTHER_CRASH, outside: true }));
    return { message: OTHER_CRASH, count: tally.count, hits };
  });
}
