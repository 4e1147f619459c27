/** The interface through which a final check disrupts a lab, and waits for its recovery. */
import type { Clock } from "../../base/platform/clock.ts";
import type { Zone } from "../../contract/zones/state.ts";
import type { ClusterInspector } from "./cluster-inspector.ts";
import type { CheckSpec } from "./evaluate.ts";
import { list } from "./verdict.ts";

/** Long enough for several elections. Members without a quorum take all of it. */
export const ELECTION_MS = 15_000;

/** @param units those that were active but not enabled, which is the usual cause of a failure after a boot */
export const disabledRemark = (units: readonly string[]): string =>
  units.length === 0 ? "" : `. Running before, but not enabled: ${list(units)}`;

export interface RunningMember {
  readonly host: string;
  /** Its client port, which tells it from another etcd on the host, also after a restart. */
  readonly port: number;
  /** It has joined a quorum since its start. */
  readonly hasJoined: boolean;
  /** Identifies its files, as in `MemberStart`. */
  readonly data: string | undefined;
  /** @throws Error if it does not respond */
  status(): Promise<{ readonly cluster: string; readonly hasLeader: boolean; readonly isLearner: boolean }>;
  /** Stores a marker in its cluster. @throws Error if the request fails, or the marker exists */
  mark(): Promise<unknown>;
  /** Whether its own copy of the data has the marker. @throws Error if it serves no linearizable read */
  hasMarker(): Promise<boolean>;
}

/** What grading does to a zone. A method that injects a fault returns a function that undoes it. */
export interface ZoneControl {
  powerOff(zone: Zone): Promise<() => void>;
  isolate(zone: Zone): () => void;
  /** Reboots the hosts that are on, and powers on the others. */
  boot(zone: Zone): Promise<void>;
  isOff(zone: Zone): boolean;
  /** The units that are active but not enabled. */
  disabledUnits(zone: Zone): readonly string[];
}

export interface LabControl {
  /** @returns the units that were active but not enabled */
  reboot(hosts: readonly string[]): Promise<readonly string[]>;
  /** @returns a function that powers the host on again, and returns whether it was still off */
  powerOff(host: string): Promise<() => boolean>;
  /** @returns a function that starts it again */
  stopLoadBalancer(host: string): Promise<() => Promise<void>>;
  /** The host that `from` reaches at a secondary address; undefined if it reaches none. */
  ownerOf(address: string, from: string): string | undefined;
  readonly zones: ZoneControl;
  /** Returns every etcd that runs in the lab, whatever its cluster. */
  members(): readonly RunningMember[];
  /** Whether the host's member acknowledges a write. */
  acceptsWrite(host: string): Promise<boolean>;
}

export interface Grader {
  readonly inspector: ClusterInspector;
  readonly lab: LabControl;
  readonly clock: Clock;
  /** The checks that the argument `checks` lists. */
  readonly repeated: readonly CheckSpec[];
  /** How long each service gets to start. */
  readonly serviceMs: number;
  isClosed(): boolean;
  /** Shows the learner what is happening now. */
  show(step: string): void;
  /** Waits for this long, unless the drill is closed. */
  wait(ms: number): Promise<void>;
  /** Waits until the checks pass. @returns the first check that does not, with its reason */
  awaitPassing(checks: readonly CheckSpec[], limitMs?: number): Promise<string | undefined>;
  /** Repeats an observation until it has a value. @returns undefined if the time runs out, or the drill is closed */
  awaitValue<T>(limitMs: number, observe: () => Promise<T | undefined>): Promise<T | undefined>;
}
