/** What the data directories of one history say together: who its members are, and whether they can form a quorum. */
import { posix } from "node:path";
import type { Platform } from "../../../contract/diagnosis/platforms.ts";
import { layoutOf, type StoredMember } from "../../etcd-files/index.ts";
import { LOCATIONS, type MemberFacts, type Situation } from "../../procedures/index.ts";
import { type Directory, type Membership, restorePoint } from "../../data-directory/index.ts";
import { contains } from "./containment.ts";
import type { Copy } from "./copies.ts";

/** Where a member's log says that its files are. */
export type LoggedPlace = Pick<MemberFacts, "id" | "name" | "dataDirectory" | "walDirectory">;

/** Raft's order of logs, the newest first. */
export function byNewest({ wal: a }: Directory, { wal: b }: Directory): number {
  return b.last.term - a.last.term || b.last.index - a.last.index;
}

export const isIntact = ({ starts, faults }: Directory): boolean => starts === "yes" && faults.length === 0;

/** The readable pages of a corrupt database do not show how far it had come. */
export function revisionOf({ database, faults }: Directory): number | undefined {
  return faults.some(({ id }) => id === "database-corrupt") ? undefined : database.content?.revision;
}

/** What the logs and the user say about the hosts. */
export interface Hosts {
  readonly logged: readonly LoggedPlace[];
  /** what the data says; a log's paths are newer */
  readonly stored?: readonly LoggedPlace[];
  readonly platform: Platform | undefined;
  /** whether the directories were found through the settings of this host's etcd, and so are no copies */
  readonly areInPlace?: boolean;
  /** undefined if nothing casts doubt on the copy */
  readonly copyOf?: (directory: Directory) => Copy | undefined;
  /** whether there are logs, and none shows a running member */
  readonly areDown?: boolean;
}

export class ClusterDirectories {
  /** as the newest directory has it */
  readonly membership: Membership;
  readonly members: readonly StoredMember[];
  private readonly voters: readonly string[];

  constructor(
    readonly directories: readonly Directory[],
    private readonly hosts: Hosts,
    /** the directories whose values have no second copy that confirms them */
    private readonly unconfirmed: readonly Directory[],
    /** has the directories of members that have left this history */
    private readonly strays?: ClusterDirectories,
  ) {
    const newest = directories.toSorted(byNewest).find(({ membership }) => membership.members.size > 0);
    this.membership = (newest ?? directories[0]!).membership;
    this.members = [...this.membership.members.values()].sort((a, b) => a.name.localeCompare(b.name));
    this.voters = this.members.filter(({ isLearner }) => !isLearner).map(({ id }) => id);
  }

  get clusterId(): string {
    return this.directories.find(({ clusterId }) => clusterId !== "")?.clusterId ?? "";
  }

  get labels(): string[] {
    return [...new Set(this.directories.map((one) => this.labelOf(one)))];
  }

  /** the members that none of the directories belongs to */
  get notGiven(): StoredMember[] {
    return this.members.filter(({ id }) => !this.directories.some((one) => this.idOf(one) === id));
  }

  /** the highest of its databases; undefined if none is readable */
  get revision(): number | undefined {
    return Math.max(0, ...this.directories.map((one) => revisionOf(one) ?? 0)) || undefined;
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

  /** The members that this history has at the peer URLs of the other history's directories. */
  expected(other: ClusterDirectories): StoredMember[] {
    return other.directories.flatMap((one) => this.memberAt(other.memberOf(one)) ?? []);
  }

  withPlacesOf(strays: ClusterDirectories): ClusterDirectories {
    return new ClusterDirectories(this.directories, this.hosts, this.unconfirmed, strays);
  }

  /** For a directory of another history, on a host that is to join this one. */
  situationOfStray(directory: Directory, own: ClusterDirectories): Situation {
    const member = own.memberOf(directory);
    const listed = this.memberAt(member);
    // A member that has not run in this history has no name in it.
    return this.situationOf(directory, listed?.name ? listed : member && { ...member, id: listed?.id ?? "" });
  }

  /** @param member the one that the directory should belong to, if it is not of this history */
  situationOf(directory: Directory, member = this.memberOf(directory)): Situation {
    const id = member?.id ?? this.idOf(directory);
    const remaining = this.directories.filter((other) => isIntact(other) && other.id !== id);
    const intact = remaining.map((other) => other.id);
    const damaged = this.directories.filter(({ faults }) => faults.length > 0).map((other) => this.idOf(other));
    const possible = this.voters.filter((one) => intact.includes(one) || (one !== id && !damaged.includes(one)));
    const isLost = this.voters.length > 0 && !this.isQuorum(possible);
    const othersHaveQuorum = this.isQuorum(intact) || (isLost ? false : undefined);
    const others = this.members.filter((one) => (othersHaveQuorum ? intact.includes(one.id) : one.id !== id));
    const knowsOthers = othersHaveQuorum === true || member !== undefined;
    return {
      ...member,
      ...placeOf(directory, this.hosts),
      ...this.loggedPlaceOf(directory.id || id, member?.name),
      id,
      etcdVersion: directory.etcdVersion || this.membership.version,
      platform: this.hosts.platform,
      clusterId: this.clusterId,
      revision: revisionOf(directory),
      kubernetes: this.directories.some(({ kubernetes }) => kubernetes) || directory.kubernetes,
      others: knowsOthers ? others.map((other) => this.factsOf(other)) : undefined,
      othersHaveQuorum,
      othersHaveData: othersHaveQuorum === true ? this.isKeptBy(remaining, directory) : undefined,
      lacksRestoredKeys:
        restorePoint(directory.wal) !== undefined &&
        this.directories.every(({ database }) => database.content === undefined),
      salvageInputs: [...new Set(this.directories.flatMap(({ files }) => layoutOf(files).inputs))],
    };
  }

  /** The voter with the newest log becomes the leader, so what the others have counts only if it has that too. */
  private isKeptBy(remaining: readonly Directory[], directory: Directory): boolean | undefined {
    const [leader, ...followers] = remaining.filter(({ id }) => this.voters.includes(id)).sort(byNewest);
    const isKept =
      contains(leader!, directory) ??
      (followers.some((one) => contains(one, directory) && contains(leader!, one)) || undefined);
    // The only voter has nothing to be compared with.
    const mayBeAltered = followers.length > 0 && remaining.some((one) => this.unconfirmed.includes(one));
    return isKept === true && mayBeAltered ? undefined : isKept;
  }

  private memberAt(member: StoredMember | undefined): StoredMember | undefined {
    return this.members.find(({ peerUrls }) => peerUrls.some((url) => member?.peerUrls.includes(url)));
  }

  private factsOf(member: StoredMember): MemberFacts {
    const directory =
      this.directories.find((one) => this.idOf(one) === member.id) ??
      this.strays?.directories.find((one) => this.memberAt(this.strays!.memberOf(one)) === member);
    return {
      ...member,
      ...(directory && placeOf(directory, this.hosts)),
      ...this.loggedPlaceOf(member.id, member.name),
    };
  }

  /** The given directory may be a copy. A relative path is of no use without etcd's working directory. */
  private loggedPlaceOf(id: string, name: string | undefined): MemberFacts {
    const byId = this.hosts.logged.filter((log) => log.id === id);
    // A member gets a new ID when it is restored or added again.
    const own = byId.length > 0 ? byId : this.hosts.logged.filter((log) => Boolean(name) && log.name === name);
    const only = (fact: keyof LoggedPlace): MemberFacts => {
      const [path = "", ...others] = new Set(own.flatMap((log) => log[fact] ?? []));
      return posix.isAbsolute(path) && others.length === 0 ? { [fact]: path } : {};
    };
    const stored = this.hosts.stored?.find((one) => one.name === name);
    return {
      ...(stored && { dataDirectory: stored.dataDirectory }),
      ...(stored?.walDirectory && { walDirectory: stored.walDirectory }),
      ...only("dataDirectory"),
      ...only("walDirectory"),
    };
  }
}

/** A path that the user gave may be a copy's, so it counts only if it is where a platform keeps the data. */
function placeOf({ files }: Directory, { areInPlace = false }: Hosts): MemberFacts {
  const { snap = "", wal, archived } = layoutOf(files);
  const isSeparate = posix.normalize(wal) !== posix.join(snap, "../wal");
  const dataDirectory = posix.join(snap, "../..");
  const isOnHost = areInPlace || Object.values(LOCATIONS).some(({ data }) => data === dataDirectory);
  if (archived || !isOnHost || !/(^|\/)member\/snap$/.test(snap))
    return { walDirectory: isSeparate ? "WAL_DIR" : undefined };
  return { dataDirectory, walDirectory: isSeparate ? wal : undefined };
}
