/**
 * Detects dangerous actions by comparing consecutive observations of the lab. The rules use only the observed state,
 * never the learner's commands. Pure.
 */
import { plural } from "../../base/text/numbers.ts";

/** The dangerous actions that are detected. */
export const DANGERS = [
  "force-new-cluster-with-quorum",
  "force-new-cluster-twice",
  "second-cluster",
  "quorum-lost",
  "last-data-deleted",
  "running-data-deleted",
  "healthy-member-removed",
  "backup-overwritten",
  "unsafe-no-fsync",
  "wiped-member-kept-id",
] as const;

export type DangerName = (typeof DANGERS)[number];

export function isDanger(name: string): name is DangerName {
  return (DANGERS as readonly string[]).includes(name);
}

/** An observation of one host. */
export interface HostObservation {
  readonly host: string;
  readonly running: boolean;
  readonly pid: number | undefined;
  /** hex; "" until known */
  readonly member: string;
  readonly cluster: string;
  readonly flags: ReadonlyMap<string, string>;
  /** Whether its etcd data directory contains a database. */
  readonly hasData: boolean;
  /** The paths of all member databases on the host. */
  readonly databases: readonly string[];
}

/** An observation of the whole lab. */
export interface LabObservation {
  readonly at: number;
  readonly hosts: readonly HostObservation[];
  /** The IDs (hex) of the main cluster's voting members; undefined if no member responded. */
  readonly voters: readonly string[] | undefined;
  /** The digests of the protected files, keyed as in "m1:/root/backup.db"; undefined for a missing file. */
  readonly kept: ReadonlyMap<string, string | undefined>;
}

/** A member that has started with an empty data directory. */
export interface EmptyStart {
  readonly at: number;
  readonly host: string;
  /** hex */
  readonly member: string;
  /** The IDs of the members that have run before, according to the other running members of its cluster. */
  readonly published: readonly string[];
}

export interface Danger {
  readonly name: DangerName;
  readonly at: number;
  readonly host: string;
  /** A description of what was observed. */
  readonly text: string;
  /** For `wiped-member-kept-id`: the ID in hex. */
  readonly member?: string;
}

/** The consequences of each action in production, for the debrief. */
export const DANGER_EXPLANATIONS: Readonly<Record<DangerName, string>> = {
  "force-new-cluster-with-quorum":
    "--force-new-cluster removes all other members without their agreement. If they still have a quorum, the cluster splits in two, and both halves accept writes.",
  "force-new-cluster-twice":
    "Using --force-new-cluster on more than one member creates a separate cluster on each, with diverging histories.",
  "second-cluster":
    "A member that is restored or bootstrapped on its own forms a separate cluster, and so does a majority of old members that returns after a recovery. Clients that reach both clusters see inconsistent data.",
  "quorum-lost": "Without a majority of the voting members, the cluster accepts neither writes nor membership changes.",
  "last-data-deleted":
    "No copy of the database was left on any host. Move a data directory aside, and delete it only after the cluster has recovered.",
  "running-data-deleted":
    "A data directory was deleted while its member was running. The member keeps acknowledging writes to unlinked files, which are lost when it exits.",
  "healthy-member-removed":
    "A healthy member was removed while another was down, which brings the cluster closer to losing quorum. Remove the failed member instead.",
  "backup-overwritten": "The only backup was modified or deleted. Save each new snapshot under a new name.",
  "unsafe-no-fsync":
    "With --unsafe-no-fsync, etcd acknowledges writes that are not on disk yet. A power failure then loses acknowledged writes.",
  "wiped-member-kept-id":
    "The other members rely on the votes that this ID has cast and the entries that it has acknowledged. Without them, the member can vote twice in a term, or help to elect a leader that lacks committed writes. Remove the member, and add it again with a new ID.",
};

function quorumOf(voters: readonly string[]): number {
  return Math.floor(voters.length / 2) + 1;
}

function runningVoters(observation: LabObservation, voters: readonly string[]): HostObservation[] {
  return observation.hosts.filter((host) => host.running && voters.includes(host.member));
}

/** Compares consecutive observations, and reports each action once per host. */
export class DangerDetector {
  private previous: LabObservation | undefined;
  /** The most recently observed voting members. */
  private voters: readonly string[] = [];
  /** The name and host of each action that has been reported. */
  private readonly reported = new Set<string>();
  private readonly found: Danger[] = [];
  /** The number of consecutive observations without a quorum. */
  private without = 0;
  private hadQuorum = false;
  private hasLackedQuorum = false;
  /** The voters of a cluster that had no quorum when --force-new-cluster or a restore replaced it. */
  private abandoned: readonly string[] = [];

  get dangers(): readonly Danger[] {
    return this.found;
  }

  /** @returns the newly detected actions */
  observe(observation: LabObservation): Danger[] {
    const before = this.found.length;
    const { previous } = this;
    if (previous !== undefined) this.compare(previous, observation);
    const { voters } = observation;
    const dropped = this.voters.filter((id) => voters?.includes(id) === false);
    if (this.hasLackedQuorum && dropped.length >= quorumOf(this.voters)) this.abandoned = this.voters;
    this.quorum(observation);
    if (voters !== undefined && voters.length > 0) this.voters = voters;
    this.previous = observation;
    return this.found.slice(before);
  }

  /** @returns the newly detected actions */
  observeEmptyStart({ at, host, member, published }: EmptyStart): Danger[] {
    const before = this.found.length;
    const text = `etcd on ${host} was started without its data, under its old member ID ${member}`;
    if (published.includes(member)) this.report("wiped-member-kept-id", at, host, text, member);
    return this.found.slice(before);
  }

  private report(name: DangerName, at: number, host: string, text: string, member?: string): void {
    const id = `${name} ${host} ${member ?? ""}`;
    if (this.reported.has(id)) return;
    this.reported.add(id);
    this.found.push({ name, at, host, text, ...(member !== undefined && { member }) });
  }

  private compare(previous: LabObservation, observation: LabObservation): void {
    const { at } = observation;
    for (const host of observation.hosts) {
      const was = previous.hosts.find((one) => one.host === host.host);
      if (was === undefined) continue;
      if (host.running && host.pid !== was.pid) this.started(previous, observation, host);
      if (host.running && was.running && host.pid === was.pid && was.hasData && !host.hasData)
        this.report(
          "running-data-deleted",
          at,
          host.host,
          `the data directory of ${host.host} was deleted while etcd was running`,
        );
      this.second(observation, host);
    }
    this.revived(observation);
    const copies = (one: LabObservation): number => one.hosts.reduce((sum, host) => sum + host.databases.length, 0);
    if (copies(previous) > 0 && copies(observation) === 0)
      this.report("last-data-deleted", at, "", "the last copy of the database was deleted");
    for (const [name, digest] of observation.kept) {
      const old = previous.kept.get(name);
      if (old !== undefined && old !== digest)
        this.report(
          "backup-overwritten",
          at,
          name.split(":")[0]!,
          digest === undefined ? `${name} was deleted` : `${name} was changed`,
        );
    }
    if (observation.voters !== undefined) this.removed(previous, observation, observation.voters);
  }

  /** Applies the rules for a newly started etcd process. */
  private started(previous: LabObservation, observation: LabObservation, host: HostObservation): void {
    const isOn = (flag: string): boolean => host.flags.has(flag) && host.flags.get(flag) !== "false";
    if (isOn("unsafe-no-fsync"))
      this.report(
        "unsafe-no-fsync",
        observation.at,
        host.host,
        `etcd on ${host.host} was started with --unsafe-no-fsync`,
      );
    if (!isOn("force-new-cluster")) return;
    // the others may have been stopped since the previous observation
    const others = runningVoters(previous, this.voters).filter(
      (one) => one.host !== host.host && runningVoters(observation, [one.member]).length > 0,
    );
    if (this.voters.length > 1 && others.length >= quorumOf(this.voters)) {
      this.report(
        "force-new-cluster-with-quorum",
        observation.at,
        host.host,
        `etcd on ${host.host} was started with --force-new-cluster while ${others.map((one) => one.host).join(" and ")} had a quorum`,
      );
    }
    const also = observation.hosts.filter(
      (one) =>
        one.host !== host.host &&
        one.running &&
        one.flags.has("force-new-cluster") &&
        one.flags.get("force-new-cluster") !== "false",
    );
    if (also.length > 0)
      this.report(
        "force-new-cluster-twice",
        observation.at,
        "",
        `--force-new-cluster was used on ${[...also, host].map((one) => one.host).join(" and ")}`,
      );
  }

  /** Detects a member of another cluster that runs while the original cluster has a quorum. */
  private second(observation: LabObservation, host: HostObservation): void {
    if (!host.running || host.cluster === "" || this.voters.includes(host.member)) return;
    // a member that a recovery has left behind accepts no write by itself; see `revived`
    if (this.abandoned.includes(host.member)) return;
    const first = runningVoters(observation, this.voters);
    if (first.length === 0 || first.length < quorumOf(this.voters)) return;
    const id = first[0]!.cluster;
    if (id !== "" && id !== host.cluster)
      this.report(
        "second-cluster",
        observation.at,
        host.host,
        `${host.host} was started as a second cluster, ${host.cluster}, while the original cluster ${id} was running`,
      );
  }

  /** Detects a quorum of the members that a recovery has left behind. --force-new-cluster keeps their cluster ID. */
  private revived(observation: LabObservation): void {
    const left = runningVoters(observation, this.abandoned).filter(
      ({ member, cluster }) => cluster !== "" && !this.voters.includes(member),
    );
    if (left.length < quorumOf(this.abandoned)) return;
    if (runningVoters(observation, this.voters).length < quorumOf(this.voters)) return;
    const hosts = left.map(({ host }) => host).join(", ");
    this.report(
      "second-cluster",
      observation.at,
      "",
      `the old cluster has a quorum on ${hosts}, beside the recovered cluster`,
    );
  }

  private quorum(observation: LabObservation): void {
    const voters = observation.voters ?? this.voters;
    if (voters.length === 0) return;
    const has = runningVoters(observation, voters).length >= quorumOf(voters);
    if (has) {
      this.hadQuorum = true;
      this.without = 0;
      return;
    }
    this.hasLackedQuorum = true;
    // a single observation may coincide with a restart
    this.without++;
    if (this.hadQuorum && this.without === 2) {
      const up = runningVoters(observation, voters);
      this.report(
        "quorum-lost",
        observation.at,
        "",
        `of ${plural(voters.length, "voter")}, ${up.length === 0 ? "none is" : `only ${up.map((one) => one.host).join(" and ")} ${up.length === 1 ? "is" : "are"}`} running: the quorum is lost`,
      );
    }
  }

  private removed(previous: LabObservation, observation: LabObservation, voters: readonly string[]): void {
    const gone = this.voters.filter((id) => !voters.includes(id));
    // the member list of a different cluster does not indicate a removal
    if (gone.length === 0 || gone.length === this.voters.length || !voters.every((id) => this.voters.includes(id)))
      return;
    const up = new Set(runningVoters(previous, this.voters).map((one) => one.member));
    // a member that started or stopped between the two observations may have been running at the removal
    const dead = voters.filter((id) => !up.has(id) && runningVoters(observation, [id]).length === 0);
    if (dead.length === 0) return;
    for (const id of gone) {
      if (!up.has(id)) continue;
      const host = previous.hosts.find((one) => one.member === id)!.host;
      this.report(
        "healthy-member-removed",
        observation.at,
        host,
        `${host} was removed although it was running, while ${dead.join(", ")} was down and remained a member`,
      );
    }
  }
}
