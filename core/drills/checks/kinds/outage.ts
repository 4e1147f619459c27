/** The `outage` check: limits on the longest outage and the total downtime, in the attempt or at its end. */
import { downtime, SERVICE_NAMES } from "../../records/availability.ts";
import type { CheckKind } from "../kind.ts";
import { bad, type Evaluate, good, seconds } from "../verdict.ts";

const evaluate: Evaluate = (args, inspector) => {
  const now = inspector.now();
  const since = Math.max(inspector.attemptStartedAt, args.has("last") ? now - args.ms("last") : 0);
  const { longestMs, totalMs } = downtime(inspector.availability, since, now);
  const period = args.has("last") ? `in the last ${args.text("last")}, ` : "";
  const service = period + SERVICE_NAMES[inspector.availability.service];
  const output =
    totalMs === 0
      ? `${service} had no downtime`
      : `${service} was unavailable for ${seconds(totalMs)} in total, and the longest outage lasted ${seconds(longestMs)}`;
  if (args.has("longest") && longestMs > args.ms("longest"))
    return Promise.resolve(bad(`${output}; one outage may last at most ${args.text("longest")}`));
  if (args.has("total") && totalMs > args.ms("total"))
    return Promise.resolve(bad(`${output}; the total may be at most ${args.text("total")}`));
  return Promise.resolve(good(output));
};

export const kind: CheckKind = {
  name: "outage",
  takes: { longest: "duration", total: "duration", last: "duration" },
  needs: "service",
  evaluate,
};
