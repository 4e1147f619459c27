/** Performs a drill's `zone-return` check: boots a zone that was given up, which must not form a second cluster. */
import { bad, good, type Verdict } from "../checks/verdict.ts";
import { ZoneCheck } from "./zone-check.ts";

export class ZoneReturnCheck extends ZoneCheck {
  protected get action(): string {
    return `booting all hosts of ${this.spec.args.text("zone")} together`;
  }

  protected async perform(): Promise<Verdict> {
    const { inspector, zones } = this.options;
    const zone = inspector.zones().find(({ name }) => name === this.spec.args.text("zone"))!;
    const { voters, learners } = await this.observeCluster();
    const outsiders = zone.hosts.filter((host) => !voters.includes(host) && !learners.includes(host));
    this.show(`${zone.name} boots without its network link; checking that it accepts no write`);
    // A former member exits if it reaches a member that has removed it. With the link up, a race would decide.
    const reconnect = zones.isolate(zone);
    const accepting = await zones
      .boot(zone)
      .then(() => this.awaitWrite(outsiders))
      .finally(reconnect);
    if (accepting !== undefined)
      return bad(
        `${zone.name} booted without its network link, etcd started there, and a second cluster accepted a write on ${accepting}`,
      );
    this.show(`${zone.name} is connected again; checking the cluster`);
    const failure = await this.awaitRecovery(voters);
    return failure === undefined
      ? good(`${zone.name} booted, no second cluster accepted a write, and the checks passed again`)
      : bad(`after ${zone.name} came back, ${failure}`);
  }
}
