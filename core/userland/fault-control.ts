/** The shell's interface to fault injection and step mode. */
import type { ComponentName } from "../contract/control-plane/components.ts";
import type { ComponentFaultKind, ControllerStepView, DeliveredEvent } from "../contract/control-plane/state.ts";
import type { DiskFaultKind, FileFaultKind } from "../contract/faults/host/index.ts";
import type { LinkFaultKind } from "../contract/faults/link/index.ts";
import type { Zone } from "../contract/zones/state.ts";

/** The bit to flip: at the file's checksum-protected start, its middle, its end, or a given byte offset. */
export interface BitLocation {
  /** relative to the data directory */
  readonly file: string;
  readonly region: "start" | "middle" | "end" | "offset";
  readonly offset: number;
  readonly bit: number;
}

export interface FaultRow {
  readonly id: string;
  readonly text: string;
  readonly since: number;
  /** in the fault's unit: milliseconds, a fraction of 1, or bytes per second; 0 if it has no amount */
  readonly amount: number;
  /** the ID of the zone's fault that causes it */
  readonly causedBy?: string;
}

/** The faults of whole zones. @throws Error with a message for the user */
export interface ZoneFaultControl {
  readonly all: readonly Zone[];
  powerOff(zone: string): Promise<FaultRow>;
  isolate(zone: string): FaultRow;
  /** @param amount ms in each direction */
  latency(zone: string, other: string, amount: number): FaultRow;
}

/** How far to deliver: one event, up to the first event that causes a change, or until no event is left. */
export type DeliveryGoal = "next" | "change" | "all";

export interface DeliveryWatcher {
  readonly signal?: AbortSignal;
  /** @param delivery undefined if the event was no longer held */
  readonly delivered?: (id: string, delivery: DeliveredEvent | undefined) => void;
}

/** Step mode. @throws Error with a message for the user */
export interface StepControl {
  /** step mode for controllers, which `FaultControl.stepControllers` turns on */
  readonly controllers: {
    view(): ControllerStepView;
    deliverAndWait(id: string, watcher: DeliveryWatcher): Promise<unknown>;
    /** @returns whether it ran out of events */
    deliverOldest(goal: DeliveryGoal, watcher: DeliveryWatcher): Promise<boolean>;
  };
  set(on: boolean): void;
  letters(): readonly { readonly id: string; readonly text: string }[];
  settle(ids: readonly string[], fate: "delivered" | "dropped"): void;
  /** @param host "" for all hosts. @param count 0 ticks until the host's timer fires */
  ticks(host: string, count: number): void;
}

/** The components that were stopped in a window. */
export interface StoppedComponentControl {
  list(): readonly Pick<FaultRow, "id" | "text">[];
  /** @param id absent: all of them */
  start(id?: string): Promise<void>;
}

/** @throws Error with a message for the user */
export interface FaultControl {
  readonly zones: ZoneFaultControl;
  readonly stopped: StoppedComponentControl;
  link(from: string, to: string, kind: LinkFaultKind, amount: number): FaultRow;
  disk(host: string, kind: DiskFaultKind, amount: number): FaultRow;
  /** slows Raft down by this factor on all members; 1 is real time */
  pace(slowdown: number): void;
  isolate(host: string): void;
  /** partitions these hosts from all others */
  partition(side: readonly string[]): void;
  /** sets the clock skew in ms: positive is ahead, negative is behind, 0 is the correct time */
  skew(host: string, skewMs: number): void;
  flip(host: string, place: BitLocation): Promise<FaultRow>;
  damage(host: string, kind: FileFaultKind): Promise<FaultRow>;
  /** powers off the host; undo() and heal() power it on again */
  powerOff(host: string): Promise<void>;
  /** shuts the host down cleanly, as `poweroff` or `reboot` does. Other hosts see it as off immediately. */
  shutDown(host: string, reboots: boolean): void;
  kill(host: string): Promise<void>;
  /** the hosts whose etcd was killed, and is not restarted by systemd or the kubelet */
  killed(): readonly string[];
  /** starts etcd on one of those hosts, without waiting until it is ready */
  startKilled(host: string): void;
  pause(host: string): void;
  resume(host: string): void;
  component(host: string, part: ComponentName, kind: ComponentFaultKind): FaultRow;
  resumeComponent(host: string, part: ComponentName): void;
  stepControllers(on: boolean): void;
  /** the faults that the user may see */
  list(): readonly FaultRow[];
  /** all faults, including those that a drill hides or a zone's fault causes; for tools that measure their effects */
  active(): readonly FaultRow[];
  /** throws if a drill does not allow this subcommand of `fault`, with this first argument */
  checkAllowed(subcommand: string, id?: string): void;
  /** @returns "" or a remark. A fault that cannot be undone stays in the list */
  undo(id: string): string;
  /** removes a file fault from the list without restoring the files */
  forget(id: string): void;
  heal(): void;
}
