/** The `stopped` check: none of the listed programs is running on the hosts. */
import * as v from "valibot";
import { words } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { processOf } from "../processes.ts";
import { hostsIn } from "../queries.ts";
import { bad, good, list, type Verdict } from "../verdict.ts";

export const kind = polledKind({
  name: "stopped",
  runs: "often",
  args: ({ hosts }) => v.object({ hosts, programs: words }),
  async evaluate(args, inspector): Promise<Verdict> {
    const [hosts, programs] = [hostsIn(args.hosts, inspector), args.programs];
    const running = programs.flatMap((program) => {
      const where = hosts.filter((host) => processOf(inspector, host, program) !== undefined);
      return where.length === 0 ? [] : [`${program} is running on ${list(where)}`];
    });
    return running.length > 0
      ? bad(running.join("; "))
      : good(`no ${programs.join(" or ")} process is running on ${list(hosts)}`);
  },
});
