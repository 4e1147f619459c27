/**
 * The one private channel between a member process and the lab that started it: records out, faults in. A member that
 * nobody started this way has no channel and pays nothing for it.
 */
import type { MemberFaults } from "./faults.ts";
import type { ProbeBatch } from "./records.ts";

/** From the lab to the member. */
export type LabWord =
  | { readonly type: "faults"; readonly faults: MemberFaults }
  /** off: only state and happenings; on: everything, sampled when it is too much */
  /** step mode: messages wait to be let go, and raft's clock stands still */
  | { readonly type: "step"; readonly on: boolean }
  | { readonly type: "letters"; readonly letters: readonly number[]; readonly fate: "delivered" | "dropped" }
  /** lets raft's clock go on by so many ticks; "timer": until its own timer fires (a leader's heartbeat, anybody else's election) */
  | { readonly type: "ticks"; readonly count: number | "timer" }
  | { readonly type: "watch"; readonly level: "off" | "on" }
  /** when it is told to stop, it does not wait for its clients. `allEnd`: nor for a peer to take over its leadership, since they stop too */
  | { readonly type: "hurry"; readonly allEnd?: true }
  /** watchers and leases are to be told, once a second */
  | { readonly type: "watching"; readonly on: boolean };

/** From the lab to any of its programs, where the system has no signal that a process can catch. */
export interface SignalWord {
  readonly type: "signal";
  readonly signal: "SIGINT" | "SIGTERM";
}

/** From the lab to any of its programs: the clock of its host is now so many ms ahead of the true time. */
export interface ClockWord {
  readonly type: "clock";
  readonly skewMs: number;
}

/** From the member to the lab. */
export type MemberWord =
  | ProbeBatch
  | { readonly type: "hello"; readonly pid: number; readonly id: string; readonly clusterId: string };

export interface LabChannel {
  send(word: MemberWord): void;
  /** true while earlier words still wait to be taken; absent where that cannot be told */
  busy?(): boolean;
  onWord(listener: (word: LabWord) => void): void;
}

/** Environment variable that carries a host's address book to the programs started on it, as JSON (`HostAddresses`). */
export const HOST_ADDRESSES = "QUORUM_LAB_HOST";

/** How names resolve on one host of a lab. */
export interface HostAddresses {
  /** the host's own name, such as m1 */
  readonly self: string;
  /** loopback address by host name; aliases included (host1, etcd-m1, ...) */
  readonly hosts: Readonly<Record<string, string>>;
  /** where all hosts share 127.0.0.1: "host:port" as written -> real port. Empty where each has its own address */
  readonly ports: Readonly<Record<string, number>>;
  /** by each host's own name the real folder of its files, where its /etc/hosts has more names */
  readonly roots?: Readonly<Record<string, string>>;
  /** the system does not have these addresses: they stand for ports of 127.0.0.1 (folded-addresses.ts) */
  readonly folded?: boolean;
  /** the real path of the lab's register of addresses (address-register.ts) */
  readonly register?: string;
}
