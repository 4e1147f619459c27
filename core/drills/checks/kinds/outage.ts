/** The `outage` check: limits on the longest outage and the total downtime, in the attempt or at its end. */
import * as v from "valibot";
import { downtime, SERVICE_NAMES } from "../../records/availability.ts";
import { duration } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { bad, good, seconds, type Verdict } from "../verdict.ts";

export const kind = polledKind({
  name: "outage",
  runs: "often",
  needs: ["service"],
  args: () => v.object({ longest: v.optional(duration), total: v.optional(duration), last: v.optional(duration) }),
  async evaluate(args, inspector): Promise<Verdict> {
    const now = inspector.now();
    const since = Math.max(inspector.attemptStartedAt, args.last !== undefined ? now - args.last.ms : 0);
    const { longestMs, totalMs } = downtime(inspector.availability, since, now);
    const period = args.last !== undefined ? `in the last ${args.last.text}, ` : "";
    const service = period + SERVICE_NAMES[inspector.availability.service];
    const output =
      totalMs === 0
        ? `${service} had no downtime`
        : `${service} was unavailable for ${seconds(totalMs)} in total, and the longest outage lasted ${seconds(longestMs)}`;
    if (args.longest !== undefined && longestMs > args.longest.ms)
      return bad(`${output}; one outage may last at most ${args.longest.text}`);
    if (args.total !== undefined && totalMs > args.total.ms)
      return bad(`${output}; the total may be at most ${args.total.text}`);
    return good(output);
  },
});
