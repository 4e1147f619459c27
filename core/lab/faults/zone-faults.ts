/**
 * Injects and reverts the faults of whole zones. Their cuts and delays are derived from them, so a link's own faults are
 * never touched. Power is a state of each host, so a host has one `powered-off` fault, which may name the zone's fault
 * as its cause.
 */
import type { ActiveFault, FaultKind } from "../../contract/faults/state.ts";
import { type Zone, type ZoneFaultKind, zoneFaultId } from "../../contract/zones/state.ts";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";
import type { ZoneFaultControl } from "../../userland/fault-control.ts";
import { type ActiveFaults, powerFaultId } from "./active-faults.ts";
import { LINK_EFFECTS, poweredOffText } from "./zone-layout.ts";

export interface ZoneFaultParts {
  readonly board: ActiveFaults;
  readonly now: () => number;
  machine(host: string): SimulatedHost;
  /** whether the host is off, and not merely rebooting */
  staysOff(host: string): boolean;
  /** @throws CommandError if one of these hosts cannot have such a fault */
  checkPossible(kind: FaultKind, hosts: readonly string[]): void;
  /** reports a new fault, and applies the list of faults to the hosts */
  faulted(fault: ActiveFault): ActiveFault;
}

export class ZoneFaults implements ZoneFaultControl {
  constructor(private readonly parts: ZoneFaultParts) {}

  get all(): readonly Zone[] {
    return this.parts.board.layout.zones;
  }

  /** Resolves when all processes in the zone have exited. */
  async powerOff(zone: string): Promise<ActiveFault> {
    const { board } = this.parts;
    // Powering a zone off again must not reveal a fault that a drill hides, which its time decides.
    const since = board.find(zoneFaultId("zone-off", [zone]))?.since ?? this.parts.now();
    const fault = board.keep(board.layout.fault("zone-off", [zone], 0, since));
    const running = board.layout.hostsIn(zone).filter((host) => !this.parts.staysOff(host));
    for (const host of running) board.keep({ ...board.off(host), since, causedBy: fault.id });
    this.parts.faulted(fault);
    await Promise.all(running.map((host) => this.parts.machine(host).switchOff()));
    return fault;
  }

  isolate(zone: string): ActiveFault {
    return this.inject("zone-isolated", [zone], 0);
  }

  latency(zone: string, other: string, amount: number): ActiveFault {
    return this.inject("zone-latency", [zone, other], amount);
  }

  private inject(kind: Exclude<ZoneFaultKind, "zone-off">, zones: readonly string[], amount: number): ActiveFault {
    const { board } = this.parts;
    const fault = board.layout.fault(kind, zones, amount, this.parts.now());
    const { hosts, peers = [] } = board.layout.sides(fault);
    this.parts.checkPossible(LINK_EFFECTS[kind], [...hosts, ...peers]);
    return this.parts.faulted(board.keep(fault));
  }

  /** The hosts that this fault has powered off, and that are still off because of it. */
  poweredOffBy(id: string): string[] {
    return this.parts.board.layout.hosts.filter((host) => this.parts.board.find(powerFaultId(host))?.causedBy === id);
  }

  /** Call when a host's power has changed. A zone's fault names the hosts that are on again, and ends when all are. */
  followPower(): void {
    const { board } = this.parts;
    for (const { name, hosts } of this.all) {
      const fault = board.find(zoneFaultId("zone-off", [name]));
      if (fault === undefined) continue;
      const running = hosts.filter((host) => board.find(powerFaultId(host)) === undefined);
      if (running.length === hosts.length) board.drop(fault.id);
      else board.keep({ ...fault, text: poweredOffText(name, running) });
    }
  }
}
