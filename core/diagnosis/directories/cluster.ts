/** What the data directories of one cluster say together: who its members are, and whether they can form a quorum. */
import { posix } from "node:path";
import type { StoredMember } from "../../etcd-files/database/metadata.ts";
import type { MemberFacts, Situation } from "../../procedures/index.ts";
import { layoutOf } from "../../etcd-files/member-files.ts";
import type { Membership } from "../../data-directory/membership.ts";
import type { Directory } from "../../data-directory/startup.ts";
import { restorePoint } from "../../data-directory/wal-scan.ts";

/** Where a member's log says that its files are. */
export type LoggedPlace = Pick<MemberFacts, "id" | "name" | "dataDirectory" | "walDirectory">;

/** Raft's order of logs, the newest first. */
export function byNewest({ wal: a }: Directory, { wal: b }: Directory): number {
  return b.last.term - a.last.term || b.last.index - a.last.index;
}

export const isIntact = ({ starts, faults }: Directory): boolean => starts === "yes" && faults.length === 0;

/** Only the WAL has the cluster's ID. A directory without one belongs to the cluster whose members it lists. */
export function groupByCluster(
  directories: readonly Directory[],
  logged: readonly LoggedPlace[],
): ClusterDirectories[] {
  const groups: Directory[][] = [];
  for (const directory of directories.toSorted((a, b) => Number(a.clusterId === "") - Number(b.clusterId === ""))) {
    const { clusterId, membership } = directory;
    const matches = (other: Directory): boolean =>
      clusterId === ""
        ? [...membership.members.keys()].some((id) => other.membership.members.has(id))
        : clusterId === other.clusterId;
    const group = groups.find((one) => one.some(matches));
    if (group === undefined) groups.push([directory]);
    else group.push(directory);
  }
  return groups.map((group) => new ClusterDirectories(group, logged));
}

export class ClusterDirectories {
  /** as the newest directory has it */
  readonly membership: Membership;
  readonly members: readonly StoredMember[];
  private readonly voters: readonly string[];

  constructor(
    readonly directories: readonly Directory[],
    private readonly logged: readonly LoggedPlace[],
  ) {
    const newest = directories.toSorted(byNewest).find(({ membership }) => membership.members.size > 0);
    this.membership = (newest ?? directories[0]!).membership;
    this.members = [...this.membership.members.values()].sort((a, b) => a.name.localeCompare(b.name));
    this.voters = this.members.filter(({ isLearner }) => !isLearner).map(({ id }) => id);
  }

  /** Without a WAL, it is the only member that no other directory belongs to. @returns "" if it is unknown */
  idOf(directory: Directory): string {
    const unclaimed = this.members.filter((member) => !this.directories.some(({ id }) => id === member.id));
    return directory.id || (unclaimed.length === 1 ? unclaimed[0]!.id : "");
  }

  memberOf(directory: Directory): StoredMember | undefined {
    const id = this.idOf(directory);
    return (
      this.membership.members.get(id) ?? directory.membership.members.get(id) ?? directory.membership.former.get(id)
    );
  }

  /** The member's name, or else its ID or its directory. */
  labelOf(directory: Directory): string {
    return this.memberOf(directory)?.name || this.idOf(directory) || directory.files.name;
  }

  isQuorum(ids: readonly string[]): boolean {
    return this.voters.filter((id) => ids.includes(id)).length > this.voters.length / 2;
  }

  /** @param member the one that the directory should belong to, if it is not of this cluster */
  situationOf(directory: Directory, member = this.memberOf(directory)): Situation {
    const id = member?.id ?? this.idOf(directory);
    const intact = this.directories.filter((other) => isIntact(other) && other.id !== id).map((other) => other.id);
    const damaged = this.directories.filter(({ faults }) => faults.length > 0).map((other) => this.idOf(other));
    const possible = this.voters.filter((one) => intact.includes(one) || (one !== id && !damaged.includes(one)));
    const isLost = this.voters.length > 0 && !this.isQuorum(possible);
    const othersHaveQuorum = this.isQuorum(intact) || (isLost ? false : undefined);
    const others = this.members.filter((one) => (othersHaveQuorum ? intact.includes(one.id) : one.id !== id));
    const knowsOthers = othersHaveQuorum === true || member !== undefined;
    return {
      ...member,
      ...placeOf(directory),
      ...this.loggedPlaceOf(directory.id || id, member?.name),
      id,
      etcdVersion: directory.etcdVersion || this.membership.version,
      clusterId: this.directories[0]!.clusterId,
      kubernetes: this.directories.some(({ kubernetes }) => kubernetes) || directory.kubernetes,
      others: knowsOthers ? others.map((other) => this.factsOf(other)) : undefined,
      othersHaveQuorum,
      lacksRestoredKeys:
        restorePoint(directory.wal) !== undefined &&
        this.directories.every(({ database }) => database.content === undefined),
      salvageInputs: [...new Set(this.directories.flatMap(({ files }) => layoutOf(files).inputs))],
    };
  }

  private factsOf(member: StoredMember): MemberFacts {
    const directory = this.directories.find((one) => this.idOf(one) === member.id);
    return { ...member, ...(directory && placeOf(directory)), ...this.loggedPlaceOf(member.id, member.name) };
  }

  /** The given directory may be a copy. A relative path is of no use without etcd's working directory. */
  private loggedPlaceOf(id: string, name: string | undefined): MemberFacts {
    const byId = this.logged.filter((log) => log.id === id);
    // A member gets a new ID when it is restored or added again.
    const own = byId.length > 0 ? byId : this.logged.filter((log) => Boolean(name) && log.name === name);
    const only = (fact: keyof LoggedPlace): MemberFacts => {
      const [path = "", ...others] = new Set(own.flatMap((log) => log[fact] ?? []));
      return posix.isAbsolute(path) && others.length === 0 ? { [fact]: path } : {};
    };
    return { ...only("dataDirectory"), ...only("walDirectory") };
  }
}

/** Nothing, unless etcd could run on the files where they are. */
function placeOf({ files }: Directory): MemberFacts {
  const { snap = "", wal, archived } = layoutOf(files);
  const isSeparate = posix.normalize(wal) !== posix.join(snap, "../wal");
  if (archived || !/(^|\/)member\/snap$/.test(snap)) return { walDirectory: isSeparate ? "WAL_DIR" : undefined };
  return { dataDirectory: posix.join(snap, "../.."), walDirectory: isSeparate ? wal : undefined };
}
