/** Opens a user's backup. The file is never changed, and no connection is made to anything that is named in it. */
import { plural } from "../../base/text/numbers.ts";
import type { BackupSummary } from "../../contract/backups/report.ts";
import {
  type BackupDatabase,
  BackupError,
  type BackupInput,
  type BackupSource,
  closeSource,
  ClusterKeys,
  type InputOptions,
  openSource,
  withName,
} from "../etcd-files/index.ts";
import type { UserInterface, Worded } from "./advice.ts";
import { explainDamagedDirectory } from "./check/data-directory.ts";
import { type BackupKeys, findKeys, type GivenKeys, keyWarnings } from "./keys/index.ts";
import { readKeyFile } from "./objects/keyring.ts";
import type { ObjectStore } from "./objects/object-store.ts";
import type * as Salvage from "../salvage/index.ts";
import { DATABASE_ONLY, type ExtendHistory, type Reach } from "./reach.ts";

export interface BackupOptions extends InputOptions {
  /** for which its advice is worded; by default the command line */
  readonly shownIn?: UserInterface;
  /** the text of an EncryptionConfiguration */
  readonly encryptionConfig?: string | undefined;
  /** the content of the K3s or RKE2 token file, which opens the keys inside the backup */
  readonly token?: string | undefined;
  /** the --etcd-prefix of the cluster to read, if the database has several */
  readonly prefix?: string | undefined;
  /** false: the file is not hashed, which takes most of the time. Pages and records are still validated. */
  readonly verifyDigest?: boolean;
  /** For a data directory: include the writes that are only in its WAL. */
  readonly withWal?: boolean;
  /** For a data directory: as `withWal`, and adds the writes from before the last compaction. The history module has it. */
  readonly extendHistory?: ExtendHistory;
  /** With `extendHistory`: the path of an earlier snapshot of the same cluster, for the values from before the WAL. */
  readonly olderSnapshot?: string | undefined;
  /** the name to show for it, if that is not the path */
  readonly olderSnapshotName?: string | undefined;
  /** For a data directory: include deleted keys that were compacted, but are still in its files. */
  readonly withCompacted?: boolean;
}

/** It loads a member's stores, which a snapshot does not need. */
const loadSalvage = (): Promise<typeof Salvage> => import("../salvage/index.ts");

export class Backup {
  readonly summary: BackupSummary;
  private found: BackupKeys;

  private constructor(
    readonly input: BackupInput,
    readonly database: BackupDatabase,
    private readonly sourceWarnings: readonly string[],
    readonly reach: Reach,
    private readonly older: BackupSource | undefined,
    layout: ClusterKeys,
    given: GivenKeys,
    private readonly shownIn: UserInterface,
  ) {
    this.found = findKeys(input, database, layout, given);
    const { metadata, digest, damage } = database;
    this.summary = {
      file: input.file,
      digest: digest.status,
      etcdVersion: /^\d+\.\d+/.exec(metadata.clusterVersion || metadata.storageVersion)?.[0] ?? "",
      revision: database.revision,
      compactRevision: metadata.compactRevision,
      keys: database.liveKeys,
      databaseBytes: database.bytes,
      prefixes: layout.prefixes,
      damaged: digest.status === "invalid" || damage.length > 0 || input.problems.length > 0,
    };
  }

  /** A damaged file opens if anything in it is readable. @throws BackupError, or the signal's reason */
  static async open(path: string, options: BackupOptions = {}): Promise<Backup> {
    try {
      return await Backup.read(path, options);
    } catch (error) {
      throw await explainDamagedDirectory(error, path, options);
    }
  }

  private static async read(path: string, options: BackupOptions): Promise<Backup> {
    const { encryptionConfig, token, shownIn = "cli" } = options;
    const given = { file: encryptionConfig === undefined ? undefined : readKeyFile(encryptionConfig), token };
    let source = await openSource(path, options).catch(async (error: unknown) => {
      const canRetry =
        (options.withWal === true || options.extendHistory !== undefined) && error instanceof BackupError;
      return (canRetry ? await (await loadSalvage()).openFromWal(path, options) : undefined) ?? Promise.reject(error);
    });
    let older: BackupSource | undefined;
    let reach = DATABASE_ONLY;
    try {
      const isDirectory = source.input.member !== undefined;
      if (options.extendHistory !== undefined && (isDirectory || options.olderSnapshot !== undefined)) {
        const { olderSnapshot, olderSnapshotName: name = olderSnapshot ?? "" } = options;
        if (olderSnapshot !== undefined)
          older = await openSource(olderSnapshot, { ...options, name, verifyDigest: true });
        ({ source, reach } = await options.extendHistory(source, older, options));
      } else if (isDirectory && options.withWal === true) source = await (await loadSalvage()).withWal(source, options);
      if (isDirectory && options.withCompacted === true)
        source = await (await loadSalvage()).withCompactedKeys(source, options);
      const { input, database, warnings } = source;
      return new Backup(input, database, warnings, reach, older, layoutOf(source, options.prefix), given, shownIn);
    } catch (error) {
      closeSource(source);
      if (older !== undefined) closeSource(older);
      throw error;
    }
  }

  /** The same open files, with keys that can be set without affecting this backup. Do not close it. */
  withSeparateKeys(): Backup {
    const { input, database, sourceWarnings, reach, older, objects, keys, shownIn } = this;
    return new Backup(input, database, sourceWarnings, reach, older, objects.layout, keys.given, shownIn);
  }

  /** Chooses the wording for the interface that shows this backup. */
  worded<T>(text: Worded<T>): T {
    return text[this.shownIn];
  }

  /** Decrypts with the given keys, and with those inside the backup. It is replaced when keys are set. */
  get objects(): ObjectStore {
    return this.found.objects;
  }

  /** The UID of kube-system, which is commonly used as a cluster's ID. Unlike etcd's IDs, it survives a restore. */
  get clusterUid(): string | undefined {
    const [entry] = this.objects.list("namespaces", { name: "kube-system" });
    return entry && this.objects.readStored(entry.record).object?.metadata.uid;
  }

  /** A sentence that says which input would reach further back than this one. */
  get furtherBack(): string {
    return this.input.member === undefined
      ? "A copy of a member's data directory usually reaches further back, because its WAL has the writes of the last days."
      : "An earlier state needs a snapshot from that time.";
  }

  /** Nothing shows which value has changed, so none of them can be trusted. @throws BackupError */
  refuseWrongDigest(): void {
    if (this.summary.digest !== "invalid") return;
    throw new BackupError(
      "damaged",
      `the SHA-256 of ${this.summary.file.name} does not match, so any value may be altered. Use another backup.` +
        this.worded({ cli: " To read this file anyway, add --verify-digest=false on the command line.", ui: "" }),
    );
  }

  /** @throws BackupError for a revision outside the history */
  checkRevision(revision: number): void {
    try {
      this.objects.checkRevision(revision);
    } catch (error) {
      if (!(error instanceof BackupError) || revision > this.summary.revision) throw error;
      throw new BackupError(error.code, `${error.message}. ${this.furtherBack}`);
    }
  }

  get keys(): BackupKeys {
    return this.found;
  }

  /** @throws BackupError */
  setEncryptionConfig(text: string): void {
    this.setKeys({ ...this.found.given, file: readKeyFile(text) });
  }

  /** A token that does not fit is reported by `warnings` and by the check. */
  setToken(token: string): void {
    this.setKeys({ ...this.found.given, token });
  }

  private setKeys(given: GivenKeys): void {
    this.found = findKeys(this.input, this.database, this.objects.layout, given);
  }

  /** Why what is read from it may be incomplete or wrong, a sentence each. */
  async warnings(): Promise<string[]> {
    const { input, database, summary } = this;
    const { name } = input.file;
    const warnings = [...this.sourceWarnings];
    const [first] = [...input.problems, ...database.damage.map(({ text }) => text)];
    const instead = input.member === undefined ? "Read a snapshot instead." : "Copy it with cp -a, and read the copy.";
    if (database.changedWhileRead) warnings.push(`${name} was written to while it was read. ${instead}`);
    else if (summary.damaged)
      warnings.push(
        `${name} is damaged: ${first ?? "its SHA-256 does not match"}. Objects may be missing, outdated or altered.`,
      );
    if (database.partial !== undefined)
      warnings.push(
        `${name} is the partial result of a salvage. Objects may be missing, outdated or back from deletion.`,
      );
    if (database.salvaged > 0)
      warnings.push(
        `${plural(database.salvaged, "record was", "records were")} recovered from pages outside the tree, and may include objects that had been deleted.`,
      );
    const wal = await input.walAfter(database.metadata.appliedIndex);
    if (wal !== undefined && wal.writes > 0)
      warnings.push(
        `The WAL of ${name} has ${plural(wal.writes, "write")} that its database lacks; they are not shown.`,
      );
    const { prefixes, otherPrefixes } = this.objects.layout;
    if (otherPrefixes.length > 0)
      warnings.push(
        `${name} holds several clusters. Reading ${prefixes.join(" and ")}, not ${otherPrefixes.join(", ")}.`,
      );
    return [...warnings, ...keyWarnings(this.found, name)];
  }

  close(): void {
    this.database.close();
    this.input.close();
    if (this.older !== undefined) closeSource(this.older);
  }
}

function layoutOf({ database, input }: BackupSource, prefix: string | undefined): ClusterKeys {
  try {
    return new ClusterKeys(database.records, prefix);
  } catch (error) {
    throw withName(error, input);
  }
}
