/** Opens what a salvage is given: data directories, archives of them, and single databases. */
import { readdir, stat } from "node:fs/promises";
import { basename, dirname, join, resolve } from "node:path";
import {
  BackupError,
  type InputOptions,
  joinWalDirectories,
  layoutOf,
  type MemberFiles,
  openInput,
} from "../etcd-files/index.ts";
import { openDataDirectories } from "../data-directory/index.ts";
import { withBrokenSegments } from "./broken-segments.ts";
import type { NamedPath } from "./output.ts";

/** Each is compared with every other. */
const MEMBERS_MAX = 16;

export interface Inputs {
  readonly members: readonly MemberFiles[];
  /** such as an archive that is cut off */
  readonly problems: readonly string[];
  /** the `.wal.broken` files that stand in for missing segments */
  readonly brokenSegments: readonly string[];
}

/** The inputs as the `backup` commands take them. */
export interface HistorySources {
  /** the data directories that have a WAL, or their archives */
  readonly directories: readonly string[];
  /** the inputs without a WAL */
  readonly snapshots: readonly string[];
}

export function historySources({ members }: Inputs): HistorySources {
  const pathsOf = (hasWal: boolean): string[] => [
    ...new Set(members.filter(({ segments }) => segments.size > 0 === hasWal).map((one) => layoutOf(one).inputs[0]!)),
  ];
  return { directories: pathsOf(true), snapshots: pathsOf(false) };
}

/** @param opened receives what the caller must close, also after a failure @throws BackupError */
export async function openInputs(
  paths: readonly NamedPath[],
  opened: { close(): void }[],
  options: InputOptions,
): Promise<Inputs> {
  const [members, problems]: [MemberFiles[], string[]] = [[], []];
  for (const given of paths) {
    const { path, name = path } = await withItsWal(given);
    const found = await openDataDirectories(path, { ...options, name });
    opened.push(found);
    problems.push(...found.problems);
    if (found.members.length === 0 && (found.isOtherArchive || path === "-" || !(await stat(path)).isFile())) {
      const none = `${name}: it has no data directory of etcd (member/snap/db or member/wal)${found.isOtherArchive ? ", and no snapshot was found in it" : ""}.`;
      throw new BackupError("not-found", [none, ...found.problems].join(" "));
    }
    members.push(
      ...(found.members.length > 0 ? found.members : [await openDatabaseFile(path, opened, { ...options, name })]),
    );
  }
  if (members.length > MEMBERS_MAX)
    throw new BackupError("too-large", `${members.length} data directories were found; the limit is ${MEMBERS_MAX}`);
  const joined = await Promise.all(joinWalDirectories(members).map((files) => withBrokenSegments(files, options)));
  return { members: joined.map(({ files }) => files), problems, brokenSegments: joined.flatMap(({ read }) => read) };
}

/** A member's `snap/db` stands for its directory if that has a WAL, which has the last writes. */
async function withItsWal(given: NamedPath): Promise<NamedPath> {
  const { path, name = path } = given;
  if (basename(path) !== "db" || basename(dirname(resolve(path))) !== "snap") return given;
  const files = await readdir(join(path, "../../wal")).catch((): string[] => []);
  if (!files.some((file) => file.endsWith(".wal"))) return given;
  return { path: join(path, "../.."), name: join(name, "../..") };
}

async function openDatabaseFile(
  path: string,
  opened: { close(): void }[],
  options: InputOptions & { name: string },
): Promise<MemberFiles> {
  const files = { name: options.name, database: path, segments: new Map(), snapshots: new Map(), unused: [] };
  try {
    const input = await openInput(path, options);
    opened.push(input);
    return { ...files, database: input.databasePath };
  } catch (error) {
    // A database that has lost both meta pages has no recognizable beginning.
    if (error instanceof BackupError && ["unrecognized", "damaged"].includes(error.code)) return files;
    throw error;
  }
}
