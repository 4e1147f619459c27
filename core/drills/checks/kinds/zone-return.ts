/** The `zone-return` check: boots a zone that was given up, which must not form a second cluster. */
import * as v from "valibot";
import { awaitMembers, awaitRecovery, awaitWrite } from "../cluster-waits.ts";
import { words } from "../fields.ts";
import { finalKind } from "../final-kind.ts";
import { bad, good, type Verdict } from "../verdict.ts";

export const kind = finalKind({
  name: "zone-return",
  runs: "at-end",
  needs: ["zones"],
  args: ({ zone }) => v.object({ zone, checks: words }),
  action: ({ zone }) => `booting all hosts of ${zone} together`,
  async perform(args, grader): Promise<Verdict> {
    const { zones } = grader.lab;
    const zone = grader.inspector.zones().find(({ name }) => name === args.zone)!;
    const { voters, learners } = await awaitMembers(grader);
    const outsiders = zone.hosts.filter((host) => !voters.includes(host) && !learners.includes(host));
    grader.show(`${zone.name} boots without its network link; checking that it accepts no write`);
    // A former member exits if it reaches a member that has removed it. With the link up, a race would decide.
    const reconnect = zones.isolate(zone);
    const accepting = await zones
      .boot(zone)
      .then(() => awaitWrite(outsiders, grader))
      .finally(reconnect);
    if (accepting !== undefined)
      return bad(
        `${zone.name} booted without its network link, etcd started there, and a second cluster accepted a write on ${accepting}`,
      );
    grader.show(`${zone.name} is connected again; checking the cluster`);
    const failure = await awaitRecovery(voters, grader);
    return failure === undefined
      ? good(`${zone.name} booted, no second cluster accepted a write, and the checks passed again`)
      : bad(`after ${zone.name} came back, ${failure}`);
  },
});
