/**
 * The faults in force: set, listed, undone. From them comes, for each member, the whole set that
 * it is to be told; process faults are on the board too, but are done to the process.
 */
import { type LinkFault, type MemberFaults, noDiskFault, noLinkFault } from "../../base/probe/faults.ts";
import { type DiskFaultKind, diskFaults, hostFaults, isHostFault } from "../../contract/host-faults/index.ts";
import { CommandError } from "../../contract/host.ts";
import { isLinkFault, type LinkFaultKind, linkFaults } from "../../contract/link-faults/index.ts";
import { type ActiveFault, type FaultKind, SKEW_MS_MAX, SLOWDOWN_MAX } from "../../contract/state.ts";

/** id of the one fault that is on all members */
export const SLOW_MOTION = "slow-motion";
/** id of step mode, while it is on */
export const STEP_MODE = "step-mode";
/** What slow motion takes a message's way to last, ms: about what there is between two machines and a disk. */
const STRETCHED_MS = 5;

/** What a lab stores of a fault; its id and text follow from that. */
export type StoredFault = Pick<ActiveFault, "kind" | "host" | "to" | "amount" | "since">;

export class FaultBoard {
  private readonly faults = new Map<string, ActiveFault>();

  /** @param now wall ms */
  constructor(
    private readonly hosts: readonly string[],
    private readonly now: () => number,
  ) {}

  list(): readonly ActiveFault[] {
    return [...this.faults.values()];
  }

  find(id: string): ActiveFault | undefined {
    return this.faults.get(id);
  }

  link(from: string, to: string, kind: LinkFaultKind, amount: number): ActiveFault {
    this.known(from);
    this.known(to);
    if (from === to) throw new CommandError("bad-argument", "a link has two ends");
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
    return this.put(`paused:${host}`, "paused", host, "", 0, `the process of ${host} is stopped`);
  }

  off(host: string, reboots = false): ActiveFault {
    this.known(host);
    return this.put(`off:${host}`, "powered-off", host, "", 0, reboots ? `${host} reboots` : `${host} is switched off`);
  }

  /** Raft's ticks and messages so many times slower, everywhere. @param slowdown 2 to SLOWDOWN_MAX */
  slowMotion(slowdown: number): ActiveFault {
    if (!Number.isFinite(slowdown) || slowdown <= 1 || slowdown > SLOWDOWN_MAX)
      throw new CommandError("bad-argument", `raft goes 1 to ${SLOWDOWN_MAX} times slower`);
    return this.put(SLOW_MOTION, "slow-motion", "", "", slowdown, `raft goes ${slowdown} times slower`);
  }

  stepMode(): ActiveFault {
    return this.put(STEP_MODE, "step-mode", "", "", 0, "step mode: raft's clocks stand still, its messages wait");
  }

  /** @param skewMs ahead of true time, below 0 behind */
  skew(host: string, skewMs: number): ActiveFault {
    this.known(host);
    if (!Number.isFinite(skewMs) || skewMs === 0 || Math.abs(skewMs) > SKEW_MS_MAX)
      throw new CommandError("bad-argument", "a clock is ahead or behind by up to ten years");
    return this.put(
      `clock-skew:${host}`,
      "clock-skew",
      host,
      "",
      skewMs,
      `the clock of ${host} is ${spanWords(Math.abs(skewMs))} ${skewMs > 0 ? "ahead" : "behind"}`,
    );
  }

  /** Cuts `host` off from all others, both directions. */
  isolate(host: string): ActiveFault[] {
    return this.partition([host]).cut;
  }

  /** These on one side, all others on the other; among these nothing is cut any more. */
  partition(side: readonly string[]): { readonly cut: ActiveFault[]; readonly mended: ActiveFault[] } {
    for (const host of side) this.known(host);
    const inside = new Set(side);
    const mended = this.list().filter(
      (fault) => fault.kind === "cut" && inside.has(fault.host) && inside.has(fault.to),
    );
    for (const fault of mended) this.faults.delete(fault.id);
    const others = this.hosts.filter((host) => !inside.has(host));
    const cut = [...inside].flatMap((host) =>
      others.flatMap((other) => [this.link(host, other, "cut", 0), this.link(other, host, "cut", 0)]),
    );
    return { cut, mended };
  }

  /** With a cut in either direction no connection stands. */
  isCut(a: string, b: string): boolean {
    return this.faults.has(`cut:${a}>${b}`) || this.faults.has(`cut:${b}>${a}`);
  }

  /** Takes up a fault that was made elsewhere: on a host's files. */
  keep(fault: ActiveFault): ActiveFault {
    this.faults.set(fault.id, fault);
    return fault;
  }

  /** @throws CommandError if no such fault can be made */
  restore({ kind, host, to, amount, since }: StoredFault): ActiveFault {
    const make = (): ActiveFault => {
      if (isLinkFault(kind)) return this.link(host, to, kind, amount);
      if (kind === "clock-skew") return this.skew(host, amount);
      if (kind === "powered-off") return this.off(host);
      if (kind === "slow-motion") return this.slowMotion(amount);
      return kind === "step-mode" ? this.stepMode() : this.disk(host, kind as DiskFaultKind, amount);
    };
    return this.keep({ ...make(), since });
  }

  /** @returns what was undone */
  undo(id: string): ActiveFault {
    const fault = this.faults.get(id);
    if (fault === undefined) throw new CommandError("unknown-fault", `no fault is called ${id}`);
    this.faults.delete(id);
    return fault;
  }

  /** No error when it is not there. */
  drop(id: string): boolean {
    return this.faults.delete(id);
  }

  /**
   * All that the member of `host` is to do. The sender of a link holds messages back; a cut is told to both ends, so that
   * what is on its way is lost too.
   * @param ids member ids by host; a peer whose id is not known yet is left out
   * @param deaf hosts whose members take no words: then the other end does what it can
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
    for (const fault of this.faults.values()) {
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
    if (!this.hosts.includes(host)) throw new CommandError("unknown-host", `no host is called ${host}`);
  }
}

/** Whole units, the largest that fits. */
function spanWords(ms: number): string {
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
