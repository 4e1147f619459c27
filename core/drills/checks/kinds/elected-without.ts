/** The `elected-without` check: a leader was elected during the attempt, before etcd started on any of the hosts. */
import * as v from "valibot";
import { polledKind } from "../kind.ts";
import { hostsIn } from "../queries.ts";
import { bad, good, list, type Verdict } from "../verdict.ts";

export const kind = polledKind({
  name: "elected-without",
  runs: "often",
  needs: ["member-events"],
  args: ({ hosts }) => v.object({ hosts }),
  async evaluate(args, inspector): Promise<Verdict> {
    const hosts = hostsIn(args.hosts, inspector);
    const first = inspector
      .events()
      .filter(({ kind, host }) => kind === (hosts.includes(host) ? "started" : "elected"))
      .toSorted((a, b) => a.at - b.at)[0];
    if (first === undefined) return bad("no leader has been elected yet");
    return first.kind === "elected"
      ? good(`${first.host} became the leader without ${list(hosts)}`)
      : bad(`etcd started on ${first.host} before the other hosts had a leader`);
  },
});
