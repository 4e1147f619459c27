/** The `uninterrupted` check: etcd was neither stopped nor restarted during the attempt. */
import * as v from "valibot";
import { polledKind } from "../kind.ts";
import { hostsIn } from "../queries.ts";
import { bad, good, list, type Verdict } from "../verdict.ts";

export const kind = polledKind({
  name: "uninterrupted",
  runs: "often",
  failsAfterRestart: true,
  args: ({ hosts }) => v.object({ hosts }),
  async evaluate(args, inspector): Promise<Verdict> {
    const hosts = hostsIn(args.hosts, inspector);
    const stopped = hosts.filter(
      (host) => inspector.settings(host) === undefined || inspector.starts(host).at(-1)?.initial !== true,
    );
    return stopped.length === 0
      ? good(`etcd on ${list(hosts)} has been running since the drill began`)
      : bad(`etcd on ${list(stopped)} was stopped or restarted during the drill`);
  },
});
