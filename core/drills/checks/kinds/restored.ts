/**
 * The `restored` check: etcd runs on new data files, and optionally first started on them with no API server running.
 */
import * as v from "valibot";
import type { ClusterInspector } from "../cluster-inspector.ts";
import { boolean } from "../fields.ts";
import { type ArgsOf, polledKind } from "../kind.ts";
import { hostsIn } from "../queries.ts";
import { all, bad, list, type Verdict } from "../verdict.ts";

type Args = ArgsOf<typeof kind>;

function inspect(host: string, args: Args, inspector: ClusterInspector): Verdict | undefined {
  const starts = inspector.starts(host);
  const data = starts.at(-1)?.data;
  if (inspector.settings(host) === undefined || data === undefined) return bad(`etcd is not running on ${host}`);
  // later restarts on the same data are harmless, and repair nothing
  const { initial, apiservers } = starts.find((start) => start.data === data)!;
  if (initial) return bad(`etcd on ${host} still runs on its original data, not on a restored directory`);
  if (args["apiserver-stopped"] && apiservers.length > 0)
    return bad(
      `the API server on ${list(apiservers)} was running when etcd on ${host} first started on the restored data; stop it, and then restore again`,
    );
  return undefined;
}

export const kind = polledKind({
  name: "restored",
  runs: "often",
  args: ({ hosts }) => v.object({ hosts, "apiserver-stopped": v.optional(boolean) }),
  async evaluate(args, inspector): Promise<Verdict> {
    const hosts = hostsIn(args.hosts, inspector);
    const output = args["apiserver-stopped"]
      ? `no API server was running when etcd on ${list(hosts)} started on the new data`
      : `etcd on ${list(hosts)} runs on new data`;
    return all(
      hosts.map((host) => inspect(host, args, inspector)),
      output,
    );
  },
});
