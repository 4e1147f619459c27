/** The `rolling-defrag` check: no member was defragmented while another was being defragmented or was stopped. */
import * as v from "valibot";
import type { MemberEvent } from "../cluster-inspector.ts";
import { polledKind } from "../kind.ts";
import { hostsIn } from "../queries.ts";
import { all, bad, list, type Verdict } from "../verdict.ts";

function inspect(start: MemberEvent, events: readonly MemberEvent[], hosts: readonly string[]): Verdict | undefined {
  const others = hosts.filter((host) => host !== start.host);
  const stopped = others.filter((host) => !start.running.includes(host));
  if (stopped.length > 0) return bad(`${start.host} was defragmented while etcd on ${list(stopped)} was stopped`);
  const busy = others.filter(
    (other) => events.findLast(({ host, at }) => host === other && at <= start.at)?.kind === "defrag-started",
  );
  return busy.length > 0 ? bad(`${list([...busy, start.host].sort())} were defragmented at the same time`) : undefined;
}

export const kind = polledKind({
  name: "rolling-defrag",
  runs: "often",
  needs: ["member-events"],
  args: ({ hosts }) => v.object({ hosts }),
  async evaluate(args, inspector): Promise<Verdict> {
    const hosts = hostsIn(args.hosts, inspector);
    const events = inspector.events().filter(({ host }) => hosts.includes(host));
    return all(
      events.filter(({ kind }) => kind === "defrag-started").map((start) => inspect(start, events, hosts)),
      "no member has logged a defragmentation while another was stopped or being defragmented",
    );
  },
});
