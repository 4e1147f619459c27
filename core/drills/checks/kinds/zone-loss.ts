/** The `zone-loss` check: powers off each zone in turn, and writes to the voters in the other zones. */
import * as v from "valibot";
import { plural } from "../../../base/text/numbers.ts";
import type { Zone } from "../../../contract/zones/state.ts";
import { awaitMembers, awaitRecovery, awaitWrite } from "../cluster-waits.ts";
import { words } from "../fields.ts";
import { finalKind } from "../final-kind.ts";
import { disabledRemark, type Grader } from "../grader.ts";
import { bad, good, list, type Verdict } from "../verdict.ts";

/** The zone is powered on again whatever happens. @returns the failure, if there is one */
async function failureWithout(zone: Zone, voters: readonly string[], grader: Grader): Promise<string | undefined> {
  const { zones } = grader.lab;
  const disabled = zones.disabledUnits(zone);
  const remaining = voters.filter((host) => !zone.hosts.includes(host));
  grader.show(`${zone.name} is powered off; waiting for a write in the other zones`);
  const powerOn = await zones.powerOff(zone);
  const accepting = await awaitWrite(remaining, grader);
  // the window's Heal button still works
  const stayedOff = zones.isOff(zone);
  powerOn();
  if (!stayedOff) return `not checked, because ${zone.name} was powered on during the check`;
  grader.show(`${zone.name} is powered on again; waiting for its members`);
  const failure = await awaitRecovery(voters, grader);
  if (accepting === undefined)
    return `no write was acknowledged while ${zone.name} was powered off, which left ${remaining.length} of ${plural(voters.length, "running voter")}`;
  return failure && `after ${zone.name} was powered on again, ${failure}${disabledRemark(disabled)}`;
}

export const kind = finalKind({
  name: "zone-loss",
  runs: "at-end",
  needs: ["zones"],
  args: () => v.object({ checks: words }),
  action: () => "powering off each zone in turn",
  async perform(_args, grader): Promise<Verdict> {
    const { voters } = await awaitMembers(grader);
    for (const zone of grader.inspector.zones()) {
      const failure = grader.isClosed() ? undefined : await failureWithout(zone, voters, grader);
      if (failure !== undefined) return bad(failure);
    }
    const names = grader.inspector.zones().map(({ name }) => name);
    return good(`writes continued while each of ${list(names)} was powered off, and every voter came back`);
  },
});
