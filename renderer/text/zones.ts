/** Strings of zones: their labels in the pictures, their actions, and the latency dialog. */
import { plural } from "../../core/base/text/numbers.ts";
import { count } from "../derive/format.ts";
import { list } from "./wording.ts";

/** "zone dc1", but not "zone zone-a". */
const zone = (name: string): string => (/^zone/i.test(name) ? name : `zone ${name}`);
const times = (ms: number): string => `+${count(ms)} ms one way, +${count(2 * ms)} ms round trip`;

export const zonesText = {
  zone,
  noZone: "no zone",
  legend: "frame: zone",
  region: (name: string, hosts: readonly string[]) => `${list(hosts)} in ${name === "" ? "no zone" : zone(name)}`,
  more: (name: string) => `Actions for ${zone(name)}`,
  states: { off: "off", "partly-off": "partly off", isolated: "isolated" },
  actions: {
    powerOff: (name: string) => `Power off ${zone(name)}`,
    powerOn: (name: string) => `Power on ${zone(name)}`,
    isolate: (name: string) => `Isolate ${zone(name)}`,
    reconnect: (name: string) => `Reconnect ${zone(name)}`,
    latency: (name: string) => `Set latency from ${zone(name)} to...`,
  },
  blocked: {
    concealed: "Not available while the drill hides its faults",
    noOtherHost: "All hosts are in this zone",
    noOtherZone: "The lab has no other zone",
    isolated: (name: string) => `All of ${zone(name)} is isolated: reconnect the zone`,
  },
  latency: {
    short: (ms: number) => `+${count(ms)} ms`,
    long: (ms: number) => `+${count(ms)} ms each way`,
    between: (a: string, b: string, ms: number) => `Latency between ${a} and ${b}: ${times(ms)}`,
    notDrawn: (n: number) => `${plural(n, "more latency", "more latencies")} in the list of active faults`,
    title: "Set latency between zones",
    zone: "Between",
    other: "and",
    amount: "One-way latency in ms",
    times: (ms: number) => (ms === 0 ? "No added latency" : times(ms)),
    invalid: (most: number) => `Enter a whole number from 0 to ${count(most)}`,
    hint: "Delays etcd's peer messages between the two zones, in both directions. ping shows the round trip, so enter half of its time.",
  },
} as const;
