/** `fault zone`: lists the zones, and injects the faults of a whole zone. */
import { zoneFaultId } from "../../../contract/zones/state.ts";
import { extraArgument } from "../../../programs/extra-arguments.ts";
import type { FaultControl } from "../../world.ts";

export const ZONE_ACTIONS = ["off", "isolate", "delay"] as const;

/** @param args the words after `zone` @returns the output @throws Error */
export async function faultZone(faults: FaultControl, args: readonly string[]): Promise<string> {
  const [zone, action, other, amount] = args;
  const { zones } = faults;
  // Zones are no secret, and powering off a zone is as obvious as powering off a host.
  faults.checkAllowed(zone === undefined || action === "off" ? "power-off" : "zone");
  if (zone === undefined)
    return zones.all.map(({ name, hosts }) => `${name}\t${hosts.join(" ")}\n`).join("") || "this lab has no zones\n";
  if (action === "on") throw new Error(`to power a zone on again, run: fault undo ${zoneFaultId("zone-off", [zone])}`);
  if (!ZONE_ACTIONS.some((one) => one === action))
    throw new Error("expected off, isolate or delay after the zone's name; see fault --help");
  const extra = extraArgument(args, action === "delay" ? 4 : 2);
  if (extra !== undefined) throw new Error(`${extra}; see fault --help`);
  if (action === "off") return `${(await zones.powerOff(zone)).text}\n`;
  if (action === "isolate") return `${zones.isolate(zone).text}\n`;
  if (other === undefined || Number.isNaN(Number(amount)))
    throw new Error("expected another zone and a number of milliseconds after delay");
  return `${zones.latency(zone, other, Number(amount)).text}\n`;
}
