/** Connects a drill's final checks to its lab. */
import type { ActiveFault } from "../../contract/faults/state.ts";
import type { Zone } from "../../contract/zones/state.ts";
import type { Lab } from "../../lab/index.ts";
import type { FinalCheck, FinalCheckOptions } from "./final-check.ts";
import { HostLossCheck } from "./host-loss-check.ts";
import type { LabInspector } from "./lab-inspector.ts";
import { FailoverCheck, StableLeaderCheck } from "./leader-checks.ts";
import { RebootCheck } from "./reboot-check.ts";
import { disabledUnits, rebootHosts } from "./reboot-hosts.ts";
import { runningMembers } from "./running-members.ts";
import { underWay } from "./under-way.ts";
import type { ZoneControl } from "./zone-check.ts";
import { ZoneLossCheck } from "./zone-loss-check.ts";
import { ZoneReturnCheck } from "./zone-return-check.ts";

const PERFORMERS = {
  failover: FailoverCheck,
  "host-loss": HostLossCheck,
  "stable-leader": StableLeaderCheck,
  reboot: RebootCheck,
  "zone-loss": ZoneLossCheck,
  "zone-return": ZoneReturnCheck,
};

/** Uses the lab's own faults, so that the learner sees them in the picture of the cluster. */
function zoneControl(lab: Lab): ZoneControl {
  const { faults } = lab;
  const hostsOf = ({ hosts }: Zone): Lab["hosts"] => hosts.map((host) => lab.machine(host));
  // the learner may have healed the fault in the meantime
  const undoing =
    ({ id }: ActiveFault) =>
    (): void => {
      if (faults.active().some((fault) => fault.id === id)) faults.undo(id);
    };
  return {
    powerOff: async ({ name }) => undoing(await faults.zones.powerOff(name)),
    isolate: ({ name }) => undoing(faults.zones.isolate(name)),
    boot: async (zone) => {
      await rebootHosts(hostsOf(zone));
      for (const { id, kind, host } of faults.active())
        if (kind === "powered-off" && zone.hosts.includes(host)) faults.undo(id);
    },
    isOff: (zone) => hostsOf(zone).every(({ off }) => off),
    disabledUnits: (zone) => hostsOf(zone).flatMap(disabledUnits),
  };
}

async function powerOff(lab: Lab, host: string): Promise<() => boolean> {
  await lab.faults.powerOff(host);
  return () => {
    const fault = lab.faults.active().find((one) => one.kind === "powered-off" && one.host === host);
    if (fault !== undefined) lab.faults.undo(fault.id);
    return fault !== undefined;
  };
}

/** In the order in which they run. */
export function finalChecksOf(
  lab: Lab,
  given: Omit<FinalCheckOptions, "underWay"> & { readonly inspector: LabInspector },
): FinalCheck[] {
  const { drill, inspector } = given;
  const options = {
    ...given,
    underWay: () => underWay(lab.hosts, inspector),
    reboot: (hosts: readonly string[]) => rebootHosts(hosts.map((host) => lab.machine(host))),
    members: () => runningMembers(lab.hosts),
    zones: zoneControl(lab),
    acceptsWrite: (host: string) => inspector.acceptsWrite(host),
    powerOff: (host: string) => powerOff(lab, host),
  };
  return drill.checks
    .filter(({ kind }) => kind.final)
    .map((spec) => new PERFORMERS[spec.kind.name as keyof typeof PERFORMERS](spec, options));
}
