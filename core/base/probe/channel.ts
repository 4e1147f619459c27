/**
 * The private channel between a member process and the lab that started it: records go out, faults come in. A member
 * that was not started by a lab has no channel and no overhead.
 */
import type { MemberFaults } from "./faults.ts";
import type { ProbeBatch } from "./records.ts";

/** From the lab to the member. */
export type LabMessage =
  | { readonly type: "faults"; readonly faults: MemberFaults }
  /** step mode: messages are held until released, and the Raft clock is paused */
  | { readonly type: "step"; readonly on: boolean }
  | { readonly type: "letters"; readonly letters: readonly number[]; readonly fate: "delivered" | "dropped" }
  /**
   * advances the Raft clock by this many ticks; "timer": until the next timer fires (heartbeat on a leader, otherwise
   * election)
   */
  | { readonly type: "ticks"; readonly count: number | "timer" }
  /** off: report only state and timeline events; on: report everything, sampled under load */
  | { readonly type: "watch"; readonly level: "off" | "on" }
  /**
   * on shutdown, do not wait for clients. `allEnd`: do not transfer leadership either, because all members are stopping
   */
  | { readonly type: "hurry"; readonly allEnd?: true }
  /** report watchers and leases once a second */
  | { readonly type: "watching"; readonly on: boolean };

/** From the lab to any of its programs, on systems where a process cannot catch signals. */
export interface SignalMessage {
  readonly type: "signal";
  readonly signal: "SIGINT" | "SIGTERM";
}

/** From the lab to any of its programs: the host's clock is now this many ms ahead of the real time. */
export interface ClockMessage {
  readonly type: "clock";
  readonly skewMs: number;
}

/** From the member to the lab. */
export type MemberMessage =
  | ProbeBatch
  | { readonly type: "hello"; readonly pid: number; readonly id: string; readonly clusterId: string };

export interface LabChannel {
  send(word: MemberMessage): void;
  /** true while earlier messages are still queued; absent if that is unknown */
  busy?(): boolean;
  onWord(listener: (word: LabMessage) => void): void;
}

/** Environment variable that carries a host's address book to the programs started on it, as JSON (`HostAddresses`). */
export const HOST_ADDRESSES = "QUORUM_LAB_HOST";

/** How names resolve on one host of a lab, and where the host is in the network. */
export interface HostAddresses {
  /** the host's own name, such as m1 */
  readonly self: string;
  /** loopback address by host name; aliases included (host1, etcd-m1, ...) */
  readonly hosts: Readonly<Record<string, string>>;
  /** if all hosts share 127.0.0.1: "host:port" as written -> real port. Empty if each has its own address */
  readonly ports: Readonly<Record<string, number>>;
  /** the real root directory of each host, by name; its /etc/hosts may define more names */
  readonly roots?: Readonly<Record<string, string>>;
  /** the system does not have these addresses, so they map to ports on 127.0.0.1 (port-mapping.ts) */
  readonly folded?: boolean;
  /** the real path of the lab's address file (address-register.ts) */
  readonly register?: string;
  /** `NetworkSettings` (address-book.ts); absent if the lab's programs may connect to any address */
  readonly network?: { readonly listeners: string; readonly allowed: readonly string[] };
  /** the real path of the lab's route table (route-table.ts) */
  readonly routes?: string;
  /** absent if the host is in no zone */
  readonly zone?: string;
  /** for an API server, which connects to etcd before it takes orders: the addresses that are cut off at its start */
  readonly unreachable?: readonly string[];
}
