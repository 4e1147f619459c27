/** What a search has found, and which of it is the backup. */
import { posix } from "node:path";
import type { BackupContainer } from "../../../contract/backups/report.ts";
import { BackupError } from "../backup-error.ts";
import type { RegularFile } from "./chunks.ts";
import { type Obstacle, explain, explainCollection, listNames } from "./explanations.ts";

/** Bounds the memory for an archive of very many files. */
export const NAMES_MAX = 1000;
/** Beside `db` in member/snap: snapshots that the leader sent, and the unfinished files of etcd. */
const LEFTOVER = /^(.*\.snap\.db|db\.tmp.*|tmp\d*)$/;

export interface Location {
  /** the path through the directory and the archives; "" for the file that the user named */
  readonly entry: string;
  /** whether it is inside an archive */
  readonly archived: boolean;
  /** outermost first */
  readonly containers: readonly BackupContainer[];
  /** of the containers around it; complete only when they have been read to their end */
  readonly problems: readonly (readonly string[])[];
}

export class Contents {
  /** the paths of the archived files, at most NAMES_MAX */
  readonly names: string[] = [];
  /** the first file of each format that is not a database */
  readonly others = new Map<Obstacle, Location>();
  /** the copies of the files of data directories, by entry */
  readonly memberFiles = new Map<string, string>();
  /** the database that `addDatabase` last asked for */
  copy: RegularFile | undefined;
  /** the text of the k0s.yaml in an archive of `k0s backup` */
  k0sConfig: string | undefined;
  /** the first problem of any container */
  problem: string | undefined;
  /** that of kube-apiserver's newest revision in OpenShift's static pod resources */
  encryptionConfig: { readonly revision: number; readonly text: string } | undefined;
  private databases: Location[] = [];

  get hasDatabase(): boolean {
    return this.databases.length > 0;
  }

  addName(entry: string): void {
    if (this.names.length < NAMES_MAX) this.names.push(entry);
  }

  addOther(format: Obstacle, at: Location): void {
    if (!this.others.has(format)) this.others.set(format, at);
  }

  /** @returns whether it is the backup, unless a later entry changes that */
  addDatabase(at: Location): boolean {
    if (this.databases.some((known) => supersedes(known, at))) return false;
    // As in tar itself, a later entry of the same name replaces the earlier one.
    this.databases = this.databases.filter((known) => known.entry !== at.entry && !supersedes(at, known));
    if (this.databases.length < NAMES_MAX) this.databases.push(at);
    return this.databases.length === 1;
  }

  /** Call this when a container has been read. */
  noteProblems(at: Location): void {
    this.problem ??= at.problems.flat()[0];
  }

  /** @throws BackupError unless there is exactly one */
  database(): Location & { readonly file: RegularFile } {
    const [first, second] = this.databases;
    if (second !== undefined) {
      const names = listNames(this.databases.map(({ entry }) => entry));
      throw new BackupError("invalid", `it contains several databases: ${names}. Unpack it, and name one of them.`);
    }
    if (first === undefined || this.copy === undefined) throw this.whyNoDatabase();
    const unread = this.names.filter((entry) => supersedes({ entry }, first));
    const problems = unread.map((entry) => `${entry} cannot be read, so ${first.entry} was used instead`);
    return { ...first, problems: [...first.problems, problems], file: this.copy };
  }

  private whyNoDatabase(): BackupError {
    const [format, at] = [...this.others].find(([, { archived }]) => !archived) ?? [];
    const tooLittle = format === "empty" || format === "unknown";
    if (format !== undefined && at !== undefined && !(tooLittle && this.problem !== undefined))
      return explain(format, at.entry || (at.containers.length > 0 ? "its decompressed content" : "it"));
    const explained = explainCollection(this.names, this.others);
    if (
      this.problem !== undefined &&
      (explained === undefined || this.others.has("wal") || this.others.has("raft-snapshot"))
    )
      return new BackupError("damaged", `${this.problem}, and no database is in the part that can be unpacked.`);
    const listed = this.names.length === 0 ? "It has no files" : `Its files: ${listNames(this.names)}`;
    return explained ?? new BackupError("unrecognized", `the archive contains no etcd database. ${listed}.`);
  }
}

function supersedes(one: Pick<Location, "entry">, other: Location): boolean {
  const [own, beside] = [posix.parse(one.entry), posix.parse(other.entry)];
  return own.base === "db" && own.dir === beside.dir && LEFTOVER.test(beside.base);
}
