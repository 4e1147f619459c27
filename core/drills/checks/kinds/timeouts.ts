/**
 * The `timeouts` check: all members have the same heartbeat interval and election timeout, now and after their next
 * start, and both fit the network.
 */
import * as v from "valibot";
import { duration } from "../fields.ts";
import { type ArgsOf, polledKind } from "../kind.ts";
import { hostsIn } from "../queries.ts";
import { bad, good, list, type Verdict } from "../verdict.ts";

type Args = ArgsOf<typeof kind>;

interface Timeouts {
  readonly heartbeatMs: number;
  readonly electionMs: number;
}

const timeoutsOf = (settings: ReadonlyMap<string, string>): Timeouts => ({
  heartbeatMs: Number(settings.get("heartbeat-interval") ?? 100),
  electionMs: Number(settings.get("election-timeout") ?? 1000),
});

const textOf = ({ heartbeatMs, electionMs }: Timeouts): string =>
  `a heartbeat interval of ${heartbeatMs} ms and an election timeout of ${electionMs} ms`;

function misfit({ heartbeatMs, electionMs }: Timeouts, args: Args): string | undefined {
  const usualMs = args["round-trip"].ms;
  const longestMs = usualMs + (args.stall !== undefined ? args.stall.ms : 0);
  if (electionMs <= longestMs)
    return `the election timeout of ${electionMs} ms does not exceed the longest round trip, which takes ${longestMs} ms`;
  if (electionMs > args["election-at-most"].ms)
    return `with an election timeout of ${electionMs} ms, a failed leader goes unnoticed for up to ${(2 * electionMs) / 1000} s; the timeout may be at most ${args["election-at-most"].text}`;
  // the range that etcd's tuning guide recommends
  if (heartbeatMs < 0.5 * usualMs || heartbeatMs > 1.5 * usualMs)
    return `the heartbeat interval of ${heartbeatMs} ms is not 0.5 to 1.5 times the usual round trip of the slowest link, which takes ${usualMs} ms`;
  return undefined;
}

export const kind = polledKind({
  name: "timeouts",
  runs: "often",
  args: ({ hosts }) =>
    v.object({ hosts, "round-trip": duration, stall: v.optional(duration), "election-at-most": duration }),
  async evaluate(args, inspector): Promise<Verdict> {
    const hosts = hostsIn(args.hosts, inspector);
    const stopped = hosts.filter((host) => inspector.settings(host) === undefined);
    if (stopped.length > 0) return bad(`etcd is not running on ${list(stopped)}`);
    const first = timeoutsOf(inspector.settings(hosts[0]!)!);
    for (const host of hosts) {
      const running = textOf(timeoutsOf(inspector.settings(host)!));
      const next = textOf(timeoutsOf(inspector.nextSettings(host)));
      if (running !== textOf(first))
        return bad(`the members differ: ${hosts[0]!} runs with ${textOf(first)}, but ${host} with ${running}`);
      if (next !== running) return bad(`${host} runs with ${running}, but its next start would have ${next}`);
    }
    const problem = misfit(first, args);
    return problem === undefined ? good(`every member runs with ${textOf(first)}, also after a restart`) : bad(problem);
  },
});
