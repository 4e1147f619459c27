/**
 * The `restored` check: etcd runs on new data files, and optionally first started on them with no API server running.
 */
import type { Args } from "../args.ts";
import type { ClusterInspector } from "../cluster-inspector.ts";
import type { CheckKind } from "../kind.ts";
import { all, bad, type Evaluate, list, type Verdict } from "../verdict.ts";

function inspect(host: string, args: Args, inspector: ClusterInspector): Verdict | undefined {
  const starts = inspector.starts(host);
  const data = starts.at(-1)?.data;
  if (inspector.settings(host) === undefined || data === undefined) return bad(`etcd is not running on ${host}`);
  // later restarts on the same data are harmless, and repair nothing
  const { initial, apiservers } = starts.find((start) => start.data === data)!;
  if (initial) return bad(`etcd on ${host} still runs on its original data, not on a restored directory`);
  if (args.flag("apiserver-stopped") && apiservers.length > 0)
    return bad(
      `the API server on ${list(apiservers)} was running when etcd on ${host} first started on the restored data; stop it, and then restore again`,
    );
  return undefined;
}

const evaluate: Evaluate = (args, inspector) => {
  const hosts = args.words("hosts", inspector.hosts);
  const output = args.flag("apiserver-stopped")
    ? `no API server was running when etcd on ${list(hosts)} started on the new data`
    : `etcd on ${list(hosts)} runs on new data`;
  return Promise.resolve(
    all(
      hosts.map((host) => inspect(host, args, inspector)),
      output,
    ),
  );
};

export const kind: CheckKind = {
  name: "restored",
  takes: { hosts: "hosts!", "apiserver-stopped": "boolean" },
  evaluate,
};
