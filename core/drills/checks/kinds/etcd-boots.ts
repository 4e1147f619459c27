/** The `etcd-boots` check: the unit `etcd` runs the member, and would start it in the same way after a reboot. */
import * as v from "valibot";
import type { ClusterInspector } from "../cluster-inspector.ts";
import { polledKind } from "../kind.ts";
import { hostsIn } from "../queries.ts";
import { bad, each, good, type Verdict } from "../verdict.ts";

/** The `initial-` flags may differ, because a member that has data ignores them. */
const LASTING = ["data-dir", "wal-dir", "listen-peer-urls", "listen-client-urls", "advertise-client-urls"];

function inspect(host: string, inspector: ClusterInspector): Verdict {
  const [running, next, unit] = [inspector.settings(host), inspector.nextSettings(host), inspector.unit(host, "etcd")];
  if (running === undefined || unit?.activity !== "active") return bad(`the service does not run etcd on ${host}`);
  if (!unit.enabled) return bad(`etcd on ${host} is disabled, so it does not start at boot`);
  if ((next.get("force-new-cluster") ?? "false") !== "false")
    return bad(`after a reboot, etcd on ${host} would start with --force-new-cluster`);
  const meaning = (flag: string, value = ""): string =>
    flag.endsWith("-dir") && value !== "" ? inspector.resolvePath(host, value) : value;
  const changed = LASTING.find((flag) => meaning(flag, running.get(flag)) !== meaning(flag, next.get(flag)));
  return changed === undefined
    ? good(`the service runs etcd on ${host}, and starts it with the same data and addresses at boot`)
    : bad(
        `after a reboot, etcd on ${host} would start with another --${changed}: ${next.get(changed) ?? "the default"}`,
      );
}

export const kind = polledKind({
  name: "etcd-boots",
  runs: "often",
  args: ({ hosts }) => v.object({ hosts }),
  async evaluate(args, inspector): Promise<Verdict> {
    return each(hostsIn(args.hosts, inspector).map((host) => inspect(host, inspector)));
  },
});
