/** What checks look through: the cluster as any client sees it, and the hosts' files and services. Nothing of what was typed. */
import type { SnapshotStatus } from "../../programs/etcdutl/status.ts";
import type { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import type { ProcessRow, UnitStatus } from "../../userland/world.ts";
import type { Availability } from "../run/availability.ts";
import type { Danger } from "../run/dangers.ts";
import type { AccessControl } from "./access-control.ts";
import type { Ledger } from "../run/ledger.ts";
import type { MemberStart } from "../run/member-history.ts";

export interface MemberRow {
  /** hex */
  readonly id: string;
  readonly name: string;
  readonly learner: boolean;
  readonly peerUrls: readonly string[];
}

export interface MemberStatus {
  /** hex */
  readonly id: string;
  readonly cluster: string;
  /** hex; "0" where it knows none */
  readonly leader: string;
  readonly revision: number;
  readonly dbSize: number;
  readonly dbSizeInUse: number;
  /** bytes; 0: no quota */
  readonly quota: number;
  readonly learner: boolean;
  /** "3.6.14" */
  readonly version: string;
  /** version of the database's schema; "" of one before 3.6 */
  readonly storage: string;
  readonly downgrading: boolean;
}

/** Where faults come while the learner works. */
export interface ChaosState {
  readonly planned: number;
  readonly come: number;
  readonly mended: number;
  /** wall ms; undefined: none is */
  readonly lastMendedAt: number | undefined;
}

/** A file in a folder of a host. */
export interface FolderEntry {
  readonly name: string;
  /** wall ms */
  readonly changedAt: number;
}

export interface CommandResult {
  readonly status: number;
  readonly out: string;
  readonly err: string;
}

/** Whoever asks for what cannot be had gets undefined, or an error with a plain sentence. */
export interface Eyes {
  readonly hosts: readonly string[];
  readonly ledger: Ledger;
  /** of the service whose downtime counts in this drill */
  readonly availability: Availability;
  /** wall ms */
  now(): number;
  /** when the learner began */
  readonly handedOverAt: number;
  /** hex; the cluster that was there when the learner began, "" where there was none */
  readonly firstCluster: string;
  /** a linearizable read of whoever serves. @throws Error when nobody does */
  range(
    key: string,
    prefix: boolean,
    revision?: number,
  ): Promise<{ readonly kvs: readonly KeyValue[]; readonly revision: number }>;
  /** whether a read at that revision fails as compacted. @throws Error when no member responds */
  isCompacted(revision: number): Promise<boolean>;
  /** @throws Error when nobody serves */
  members(): Promise<readonly MemberRow[]>;
  /** of the member on this host */
  status(host: string): Promise<MemberStatus | undefined>;
  /** whether that member answers a linearizable read */
  serves(host: string): Promise<boolean>;
  /** "NOSPACE" and others with the member's id. @throws Error */
  alarms(): Promise<readonly { readonly alarm: string; readonly member: string }[]>;
  /** at a revision. @throws Error */
  hash(host: string, revision: number): Promise<number>;
  file(host: string, path: string): Buffer | undefined;
  /** files in a folder, by name; undefined: there is no such folder */
  folder(host: string, path: string): readonly FolderEntry[] | undefined;
  /** @throws Error when it is not sound */
  snapshot(host: string, path: string): Promise<SnapshotStatus>;
  unit(host: string, name: string): UnitStatus | undefined;
  /** flags of the etcd that runs there */
  settings(host: string): ReadonlyMap<string, string> | undefined;
  processes(host: string): readonly ProcessRow[];
  /** a path of the host without symbolic links, dots and extra slashes */
  resolvePath(host: string, path: string): string;
  /** the host that `from` reaches under a name or an address */
  hostAt(from: string, name: string): string | undefined;
  /** why /readyz of the host's API server fails for a client that verifies its certificate; undefined if it is ready */
  apiserverProblem(host: string): Promise<string | undefined>;
  /** why the kubelet would not run after a reboot; undefined if it would */
  kubeletBootProblem(host: string): string | undefined;
  run(host: string, line: string): Promise<CommandResult>;
  /** flags that the next start of the host's etcd service would get */
  nextSettings(host: string): ReadonlyMap<string, string>;
  /** the etcd processes that have been the host's member since the hand-over, oldest first */
  starts(host: string): readonly MemberStart[];
  /** undefined where no faults come */
  chaos(): ChaosState | undefined;
  /** dangerous acts seen so far */
  dangers(): readonly Danger[];
  /** of the running API servers and members. @throws Error when no API server can be asked */
  accessControl(etcdOnly?: boolean): Promise<AccessControl>;
  /** before setup.sh and at the hand-over, as far as an API server could be asked then */
  readonly initialAccessControl: readonly AccessControl[];
}
