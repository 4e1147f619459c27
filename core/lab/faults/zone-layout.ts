/** A lab's zones, and what the fault of a zone means for its hosts and links. Pure. */
import { CommandError } from "../../contract/backend.ts";
import { linkFaults } from "../../contract/faults/link/index.ts";
import type { ActiveFault } from "../../contract/faults/state.ts";
import { causedFaultId, type Zone, type ZoneFaultKind, zoneFaultId } from "../../contract/zones/state.ts";

/** The fault that a zone's fault puts on each link between its two sides. */
export const LINK_EFFECTS = { "zone-isolated": "cut", "zone-latency": "delay" } as const;

export const isZoneLinkFault = (kind: string): kind is keyof typeof LINK_EFFECTS => Object.hasOwn(LINK_EFFECTS, kind);

/** The affected hosts and, for a fault of the network, the hosts at the other ends of their links. */
export interface FaultSides {
  readonly hosts: readonly string[];
  readonly peers?: readonly string[];
}

const LATENCY_MS_MAX = linkFaults.delay.amount!.highest;

export class ZoneLayout {
  /** @param hosts all hosts, including those that are in no zone */
  constructor(
    readonly hosts: readonly string[],
    readonly zones: readonly Zone[],
  ) {}

  /** @throws CommandError */
  hostsIn(zone: string): readonly string[] {
    const found = this.zones.find(({ name }) => name === zone);
    if (found !== undefined) return found.hosts;
    const names = this.zones.map(({ name }) => name).join(", ");
    throw new CommandError(
      "bad-argument",
      names === "" ? "this lab has no zones" : `unknown zone ${zone}: choose one of ${names}`,
    );
  }

  /** Describes a fault without injecting it. @throws CommandError if it is invalid */
  fault(kind: ZoneFaultKind, names: readonly string[], amount: number, since: number): ActiveFault {
    const sizes = names.map((zone) => this.hostsIn(zone).length);
    const zones = [...new Set(names)].sort();
    const withText = (text: string): ActiveFault => {
      return { id: zoneFaultId(kind, zones), kind, host: "", to: "", amount, since, text, zones };
    };
    if (kind === "zone-latency") {
      if (zones.length !== 2) refuse("latency needs two different zones");
      if (!(amount > 0 && amount <= LATENCY_MS_MAX)) refuse(`latency must be above 0 and at most ${LATENCY_MS_MAX} ms`);
      return withText(`zones ${zones.join(" and ")} have ${amount} ms of added latency in each direction`);
    }
    if (zones.length !== 1) refuse(`${kind} needs one zone`);
    if (kind === "zone-off") return withText(poweredOffText(zones[0]!, []));
    if (sizes[0] === this.hosts.length) refuse(`zone ${zones[0]!} cannot be isolated, because all hosts are in it`);
    return withText(`zone ${zones[0]!} is isolated from all other hosts`);
  }

  /** @param fault of a zone */
  sides({ kind, zones = [] }: ActiveFault): FaultSides {
    const hosts = this.hostsIn(zones[0]!);
    if (kind === "zone-latency") return { hosts, peers: this.hostsIn(zones[1]!) };
    return kind === "zone-isolated" ? { hosts, peers: this.hosts.filter((one) => !hosts.includes(one)) } : { hosts };
  }

  /** The faults of single links that `cause` consists of; none unless it isolates a zone or adds latency to zones. */
  linkFaults(cause: ActiveFault): ActiveFault[] {
    if (!isZoneLinkFault(cause.kind)) return [];
    const { amount, since } = cause;
    const kind = LINK_EFFECTS[cause.kind];
    const { hosts, peers = [] } = this.sides(cause);
    const link = (host: string, to: string): ActiveFault => {
      const id = causedFaultId(cause.id, `${kind}:${host}>${to}`);
      return { id, kind, host, to, amount, since, text: linkFaults[kind].text(host, to, amount), causedBy: cause.id };
    };
    return hosts.flatMap((host) => peers.flatMap((peer) => [link(host, peer), link(peer, host)]));
  }
}

/** @param running the zone's hosts that have been powered on again */
export const poweredOffText = (zone: string, running: readonly string[]): string =>
  `zone ${zone} is powered off${running.length === 0 ? "" : `, except ${running.join(", ")}`}`;

function refuse(reason: string): never {
  throw new CommandError("bad-argument", reason);
}
