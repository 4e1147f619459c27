import { posix } from "node:path";

/** The files of one member's data directory. Each path is the user's own file or a private temporary copy. */
export interface MemberFiles {
  /** the input as the user named it, followed by the directory's path in it */
  readonly name: string;
  /** `member/snap/db`; undefined if it is missing */
  readonly database: string | undefined;
  /** the paths of the `.wal` files, by their names */
  readonly segments: ReadonlyMap<string, string>;
  /** the paths of the `.snap` and `.snap.db` files, by their names */
  readonly snapshots: ReadonlyMap<string, string>;
  /**
   * Files and directories beside these that etcd ignores but that may have data, such as `member.bak`, `db.bak` or a
   * `.wal.broken` file. The paths are in the user's terms, and sorted.
   */
  readonly unused: readonly string[];
  /** the paths of the `.wal.broken` files, by the names of their segments */
  readonly brokenSegments?: ReadonlyMap<string, string>;
  /** absent if `name` is a data directory with the usual layout */
  readonly layout?: Layout;
}

/** Where the files are, in the user's terms, for evidence and for commands. */
export interface Layout {
  /** the directory of the database; undefined for a --wal-dir without its data directory */
  readonly snap: string | undefined;
  readonly wal: string;
  /** the arguments that give these files to another command */
  readonly inputs: readonly string[];
  readonly archived: boolean;
}

export function layoutOf({ name, layout }: MemberFiles): Layout {
  return layout ?? { snap: `${name}/member/snap`, wal: `${name}/member/wal`, inputs: [name], archived: false };
}

/**
 * Joins each separate --wal-dir to its data directory: the only one without a WAL, or else the one before it. Call it
 * with the members of all inputs, in the user's order. A copy that is among them no longer counts as unused.
 */
export function joinWalDirectories(all: readonly MemberFiles[]): MemberFiles[] {
  const given = all.flatMap((member) => [member.name, layoutOf(member).wal].map((path) => `${posix.resolve(path)}/`));
  const isGiven = (copy: string): boolean => given.some((path) => path.startsWith(`${posix.resolve(copy)}/`));
  const members = all.map((member): MemberFiles => ({
    ...member,
    unused: member.unused.filter((copy) => !isGiven(copy)),
  }));
  const wals = members.filter((member) => layoutOf(member).snap === undefined);
  const lacking = members.filter((member) => member.segments.size === 0 && !wals.includes(member));
  const walOf = new Map<MemberFiles, MemberFiles>();
  for (const wal of wals) {
    const owner = wals.length === 1 && lacking.length === 1 ? lacking[0] : members[members.indexOf(wal) - 1];
    if (owner !== undefined && lacking.includes(owner)) walOf.set(owner, wal);
  }
  // If some stay unpaired, the order does not show which belong together.
  if (walOf.size < Math.max(wals.length, lacking.length)) return members;
  return members.filter((member) => !wals.includes(member)).map((member) => withWal(member, walOf.get(member)));
}

function withWal(member: MemberFiles, wal: MemberFiles | undefined): MemberFiles {
  if (wal === undefined) return member;
  const [own, other] = [layoutOf(member), layoutOf(wal)];
  const inputs = [...new Set([...own.inputs, ...other.inputs])];
  const layout = { snap: own.snap, wal: other.wal, inputs, archived: own.archived || other.archived };
  const unused = [...member.unused, ...wal.unused].sort();
  return { ...member, segments: wal.segments, brokenSegments: wal.brokenSegments ?? new Map(), unused, layout };
}
