/** Performs a drill's `zone-loss` check: powers off each zone in turn, and writes to the voters in the other zones. */
import { plural } from "../../base/text/numbers.ts";
import type { Zone } from "../../contract/zones/state.ts";
import { bad, good, list, type Verdict } from "../checks/verdict.ts";
import { disabledRemark } from "./final-check.ts";
import { ZoneCheck } from "./zone-check.ts";

export class ZoneLossCheck extends ZoneCheck {
  protected get action(): string {
    return "powering off each zone in turn";
  }

  protected async perform(): Promise<Verdict> {
    const { inspector, isClosed } = this.options;
    const { voters } = await this.observeCluster();
    for (const zone of inspector.zones()) {
      const failure = isClosed() ? undefined : await this.lose(zone, voters);
      if (failure !== undefined) return bad(failure);
    }
    const names = inspector.zones().map(({ name }) => name);
    return good(`writes continued while each of ${list(names)} was powered off, and every voter came back`);
  }

  /** The zone is powered on again whatever happens. @returns the failure, if there is one */
  private async lose(zone: Zone, voters: readonly string[]): Promise<string | undefined> {
    const { zones } = this.options;
    const disabled = zones.disabledUnits(zone);
    const remaining = voters.filter((host) => !zone.hosts.includes(host));
    this.show(`${zone.name} is powered off; waiting for a write in the other zones`);
    const powerOn = await zones.powerOff(zone);
    const accepting = await this.awaitWrite(remaining);
    // the window's Heal button still works
    const stayedOff = zones.isOff(zone);
    powerOn();
    if (!stayedOff) return `not checked, because ${zone.name} was powered on during the check`;
    this.show(`${zone.name} is powered on again; waiting for its members`);
    const failure = await this.awaitRecovery(voters);
    if (accepting === undefined)
      return `no write was acknowledged while ${zone.name} was powered off, which left ${remaining.length} of ${plural(voters.length, "running voter")}`;
    return failure && `after ${zone.name} was powered on again, ${failure}${disabledRemark(disabled)}`;
  }
}
