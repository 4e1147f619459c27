/** Lets the final checks of a drill disrupt its lab. */
import type { ActiveFault } from "../../contract/faults/state.ts";
import type { Zone } from "../../contract/zones/state.ts";
import type { Lab } from "../../lab/index.ts";
import type { LabControl, ZoneControl } from "../checks/grader.ts";
import type { LabInspector } from "./lab-inspector.ts";
import { disabledUnits, rebootHosts } from "./reboot-hosts.ts";
import { runningMembers } from "./running-members.ts";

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

export function labControl(lab: Lab, inspector: LabInspector): LabControl {
  return {
    reboot: (hosts) => rebootHosts(hosts.map((host) => lab.machine(host))),
    powerOff: (host) => powerOff(lab, host),
    stopLoadBalancer: async (host) => {
      const { parts } = lab.machine(host);
      await parts.turn("haproxy", false);
      return () => parts.turn("haproxy", true);
    },
    ownerOf: (address, from) => lab.machine(from).addressBook.router?.ownerOf(address),
    zones: zoneControl(lab),
    members: () => runningMembers(lab.hosts),
    acceptsWrite: (host) => inspector.acceptsWrite(host),
  };
}
