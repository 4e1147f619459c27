/**
 * The set of active faults, from which each member's complete fault settings are derived. Process faults are listed
 * here too, but are applied to the process.
 */
import { type LinkFault, type MemberFaults, noDiskFault, noLinkFault } from "../../base/probe/faults.ts";
import { type DiskFaultKind, diskFaults, hostFaults, isHostFault } from "../../contract/faults/host/index.ts";
import { COMPONENT_LABELS, type ComponentName } from "../../contract/control-plane/components.ts";
import type { ComponentFaultKind } from "../../contract/control-plane/state.ts";
import { CommandError } from "../../contract/backend.ts";
import { isLinkFault, type LinkFaultKind, linkFaults } from "../../contract/faults/link/index.ts";
import { type ActiveFault, type FaultKind, SKEW_MS_MAX, SLOWDOWN_MAX } from "../../contract/faults/state.ts";
import { type Zone, zoneFaultId } from "../../contract/zones/state.ts";
import { isZoneLinkFault, ZoneLayout } from "./zone-layout.ts";

/** ID of the slow-motion fault, which affects all members. */
export const SLOW_MOTION = "slow-motion";
/** ID of the step-mode fault. */
export const STEP_MODE = "step-mode";
/** ID of step mode for controllers. */
export const CONTROLLER_STEPS = "controller-steps";
export const componentFaultId = (kind: ComponentFaultKind, host: string, part: string): string =>
  `${kind}:${host}/${part}`;
export const powerFaultId = (host: string): string => `off:${host}`;
/** The message latency in ms that slow motion multiplies: roughly a network hop plus a disk write. */
const STRETCHED_MS = 5;

/** The stored form of a fault. Its ID and text are derived from this. */
export type StoredFault = Pick<ActiveFault, "kind" | "host" | "to" | "amount" | "since"> & {
  readonly part?: string | undefined;
  readonly zones?: readonly string[] | undefined;
  readonly causedBy?: string | undefined;
};

export class ActiveFaults {
  readonly layout: ZoneLayout;
  private readonly faults = new Map<string, ActiveFault>();

  /** @param now wall ms */
  constructor(
    private readonly hosts: readonly string[],
    private readonly now: () => number,
    zones: readonly Zone[] = [],
  ) {
    this.layout = new ZoneLayout(hosts, zones);
  }

  injected(): ActiveFault[] {
    return [...this.faults.values()];
  }

  /** Includes the link faults that zones' faults cause. A link is cut only once, but its delays add up. */
  list(): readonly ActiveFault[] {
    const all = this.injected();
    for (const caused of all.flatMap((fault) => this.layout.linkFaults(fault))) {
      const isSameCut = ({ kind, host, to }: ActiveFault): boolean =>
        kind === "cut" && host === caused.host && to === caused.to;
      if (caused.kind !== "cut" || !all.some(isSameCut)) all.push(caused);
    }
    return all;
  }

  find(id: string): ActiveFault | undefined {
    return this.faults.get(id);
  }

  link(from: string, to: string, kind: LinkFaultKind, amount: number): ActiveFault {
    this.known(from);
    this.known(to);
    if (from === to) throw new CommandError("bad-argument", "a link needs two different hosts");
    if (linkFaults[kind].amount !== undefined && amount <= 0)
      throw new CommandError("bad-argument", `a ${kind} fault needs an amount above 0`);
    return this.put(`${kind}:${from}>${to}`, kind, from, to, amount, linkFaults[kind].text(from, to, amount));
  }

  disk(host: string, kind: DiskFaultKind, amount: number): ActiveFault {
    this.known(host);
    return this.put(`${kind}:${host}`, kind, host, "", amount, diskFaults[kind].text(host, amount));
  }

  paused(host: string): ActiveFault {
    this.known(host);
    return this.put(`paused:${host}`, "paused", host, "", 0, `etcd on ${host} is paused`);
  }

  off(host: string, reboots = false): ActiveFault {
    this.known(host);
    return this.put(
      powerFaultId(host),
      "powered-off",
      host,
      "",
      0,
      reboots ? `${host} is rebooting` : `${host} is powered off`,
    );
  }

  /** Slows Raft's ticks and messages on all members. @param slowdown 2 to SLOWDOWN_MAX */
  slowMotion(slowdown: number): ActiveFault {
    if (!Number.isFinite(slowdown) || slowdown <= 1 || slowdown > SLOWDOWN_MAX)
      throw new CommandError("bad-argument", `the slowdown must be 1 to ${SLOWDOWN_MAX}`);
    return this.put(SLOW_MOTION, "slow-motion", "", "", slowdown, `Raft runs ${slowdown} times slower`);
  }

  stepMode(): ActiveFault {
    return this.put(STEP_MODE, "step-mode", "", "", 0, "Raft messages and timers are paused");
  }

  controllerSteps(): ActiveFault {
    return this.put(CONTROLLER_STEPS, "controller-steps", "", "", 0, "the controllers' watch events are held");
  }

  component(host: string, part: ComponentName, kind: ComponentFaultKind): ActiveFault {
    this.known(host);
    const text = `the ${COMPONENT_LABELS[part]} on ${host} is ${kind === "component-paused" ? "paused" : "isolated"}`;
    return this.keep({ ...this.put(componentFaultId(kind, host, part), kind, host, "", 0, text), part });
  }

  /** @param skewMs how far the clock is ahead; negative if behind */
  skew(host: string, skewMs: number): ActiveFault {
    this.known(host);
    if (!Number.isFinite(skewMs) || skewMs === 0 || Math.abs(skewMs) > SKEW_MS_MAX)
      throw new CommandError("bad-argument", "clock skew must be non-zero and at most ten years");
    return this.put(
      `clock-skew:${host}`,
      "clock-skew",
      host,
      "",
      skewMs,
      `the clock of ${host} is ${durationText(Math.abs(skewMs))} ${skewMs > 0 ? "ahead" : "behind"}`,
    );
  }

  /** Isolates `host` from all others, in both directions. */
  isolate(host: string): ActiveFault[] {
    return this.partition([host]).cut;
  }

  /** Partitions `side` from all other hosts, and removes the cuts within `side`. */
  partition(side: readonly string[]): { readonly cut: ActiveFault[]; readonly healed: ActiveFault[] } {
    for (const host of side) this.known(host);
    const inside = new Set(side);
    const isInside = ({ kind, host, to }: ActiveFault): boolean => kind === "cut" && inside.has(host) && inside.has(to);
    // A zone that regains a link is no longer isolated. Its other links stay cut, like those of an isolated host.
    for (const fault of this.injected()) {
      const cuts = this.layout.linkFaults(fault);
      if (!cuts.some(isInside)) continue;
      this.faults.delete(fault.id);
      for (const { host, to } of cuts) this.link(host, to, "cut", 0);
    }
    const healed = this.list().filter(isInside);
    for (const fault of healed) this.faults.delete(fault.id);
    const others = this.hosts.filter((host) => !inside.has(host));
    const cut = [...inside].flatMap((host) =>
      others.flatMap((other) => [this.link(host, other, "cut", 0), this.link(other, host, "cut", 0)]),
    );
    return { cut, healed };
  }

  /** The hosts to which `host` cannot connect. A cut in either direction prevents a connection. */
  cutFrom(host: string): Set<string> {
    const cuts = this.list().filter((fault) => fault.kind === "cut" && (fault.host === host || fault.to === host));
    return new Set(cuts.map((fault) => (fault.host === host ? fault.to : fault.host)));
  }

  /** Adds a fault that was created elsewhere, such as a file fault. */
  keep(fault: ActiveFault): ActiveFault {
    this.faults.set(fault.id, fault);
    return fault;
  }

  /** @throws CommandError if the fault is invalid */
  restore({ kind, host, to, amount, since, part, zones = [], causedBy }: StoredFault): ActiveFault {
    const make = (): ActiveFault => {
      if (isLinkFault(kind)) return this.link(host, to, kind, amount);
      if (kind === "clock-skew") return this.skew(host, amount);
      if (kind === "zone-off" || isZoneLinkFault(kind)) return this.layout.fault(kind, zones, amount, since);
      if (kind === "powered-off" && causedBy !== undefined) {
        const zone = this.layout.zones.find(({ hosts }) => hosts.includes(host));
        if (zone === undefined || causedBy !== zoneFaultId("zone-off", [zone.name]) || !this.faults.has(causedBy))
          throw new CommandError("bad-argument", `causedBy: ${causedBy} has not powered off ${host}`);
        return { ...this.off(host), causedBy };
      }
      if (kind === "powered-off") return this.off(host);
      if (kind === "slow-motion") return this.slowMotion(amount);
      if (kind === "controller-steps") return this.controllerSteps();
      if (kind === "paused") return this.paused(host);
      if (kind === "component-isolated" || kind === "component-paused") {
        if (part === undefined)
          throw new CommandError("bad-argument", `part: expected the ${kind.replace("component-", "")} component`);
        return this.component(host, part as ComponentName, kind);
      }
      return kind === "step-mode" ? this.stepMode() : this.disk(host, kind as DiskFaultKind, amount);
    };
    return this.keep({ ...make(), since });
  }

  /** @returns the removed fault */
  undo(id: string): ActiveFault {
    const fault = this.faults.get(id);
    if (fault === undefined) {
      const caused = this.list().find((one) => one.id === id);
      if (caused === undefined) throw new CommandError("unknown-fault", `unknown fault ${id}`);
      throw new CommandError("failed", `${caused.text} because of ${caused.causedBy!}: undo that fault`);
    }
    this.faults.delete(id);
    return fault;
  }

  /** Like `undo`, but ignores a missing fault. */
  drop(id: string): boolean {
    return this.faults.delete(id);
  }

  /**
   * The complete fault settings for the member on `host`. The sender applies a link fault. A cut is applied at both
   * ends, so that messages in flight are lost too.
   * @param ids member IDs by host; a peer whose ID is not known yet is omitted
   * @param deaf hosts whose members do not accept lab messages; the receiver applies their faults as far as it can
   */
  membersFaults(host: string, ids: ReadonlyMap<string, string>, deaf: ReadonlySet<string>): MemberFaults {
    const outgoing: Record<string, LinkFault> = {};
    const incoming: Record<string, LinkFault> = {};
    let disk = noDiskFault;
    const clockSkewMs = this.faults.get(`clock-skew:${host}`)?.amount ?? 0;
    const slowMotion = this.faults.get(SLOW_MOTION)?.amount ?? 1;
    if (slowMotion > 1) {
      for (const [other, id] of ids)
        if (other !== host) outgoing[id] = { ...noLinkFault, delayMs: (slowMotion - 1) * STRETCHED_MS };
    }
    for (const fault of this.list()) {
      const { kind, amount } = fault;
      if (isLinkFault(kind)) {
        const to = ids.get(fault.to);
        const from = ids.get(fault.host);
        if (fault.host === host && to !== undefined)
          outgoing[to] = linkFaults[kind].apply(outgoing[to] ?? noLinkFault, amount);
        if (fault.to === host && from !== undefined && (kind === "cut" || deaf.has(fault.host)))
          incoming[from] = linkFaults[kind].apply(incoming[from] ?? noLinkFault, amount);
      } else if (fault.host === host && isHostFault(kind)) {
        const entry = hostFaults[kind];
        if (entry.does === "disk") disk = entry.apply(disk, amount);
      }
    }
    return { outgoing, incoming, disk, slowMotion, clockSkewMs };
  }

  private put(id: string, kind: FaultKind, host: string, to: string, amount: number, text: string): ActiveFault {
    const fault: ActiveFault = { id, kind, host, to, amount, since: this.now(), text };
    this.faults.set(id, fault);
    return fault;
  }

  private known(host: string): void {
    if (!this.hosts.includes(host)) throw new CommandError("unknown-host", `unknown host ${host}`);
  }
}

/** Formats a duration in the largest unit that divides it. */
function durationText(ms: number): string {
  const units = [
    [86_400_000, "day"],
    [3_600_000, "hour"],
    [60_000, "minute"],
    [1000, "second"],
    [1, "millisecond"],
  ] as const;
  const [size, name] = units.find(([unit]) => ms >= unit && ms % unit === 0) ?? [1, "millisecond"];
  return `${ms / size} ${name}${ms === size ? "" : "s"}`;
}
