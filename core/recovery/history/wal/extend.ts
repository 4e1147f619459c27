/** Extends a database with the writes of its WAL, later and earlier ones, and with an older snapshot. */
import { DATABASE_ONLY, type Reach } from "../../backup/index.ts";
import { type BackupSource, closeSource, type InputOptions } from "../../etcd-files/index.ts";
import { uncommittedWarnings, withWal } from "../../salvage/index.ts";
import { Additions } from "./additions.ts";
import { isConsistent } from "./consistency.ts";
import { addEarlierHistory } from "./earlier-history.ts";
import { addLastWrites } from "./last-writes.ts";
import { MemberLog } from "./member-log.ts";
import { checkOlderSnapshot } from "./older-snapshot.ts";
import { numberStretches } from "./stretches.ts";
import { historyFromWal } from "./torn-database.ts";

/** See `ExtendHistory` for what it closes and throws. */
export async function extendHistory(
  source: BackupSource,
  older: BackupSource | undefined,
  options: InputOptions,
): Promise<{ source: BackupSource; reach: Reach }> {
  const extension = new Extension(source, options);
  try {
    const isWhole = await extension.addLastWrites();
    if (older !== undefined) await checkOlderSnapshot(older, extension.source, options);
    const reach = await extension.addEarlier(isWhole, older);
    const close = (): void => {
      extension.close();
      source.input.close();
    };
    const { input, database, warnings } = extension.source;
    return {
      source: { input: { ...input, close }, database: { ...database, close: source.database.close }, warnings },
      reach,
    };
  } catch (error) {
    extension.close();
    throw error;
  }
}

class Extension {
  /** as far as it has been extended */
  source: BackupSource;
  /** the WAL beside the current database, and what has been added to that database */
  private scanned: { readonly wal: MemberLog; readonly additions: Additions } | undefined;
  /** The revisions of later records are right only if the database was whole. */
  private certainUntil: number;
  private readonly opened: { close(): void }[] = [];

  constructor(
    original: BackupSource,
    private readonly options: InputOptions,
  ) {
    this.certainUntil = original.salvage?.certainUntil ?? original.database.revision;
    // The original stays open after an error, because the caller then closes it.
    const close = (): void => undefined;
    this.source = { ...original, input: { ...original.input, close }, database: { ...original.database, close } };
  }

  /** @returns whether the database then has every record that it should, and no other */
  async addLastWrites(): Promise<boolean> {
    const { source, options } = this;
    const { database, input } = source;
    if (source.salvage !== undefined || !this.hasWal) return source.salvage?.complete ?? true;
    const isDamaged = database.damage.length > 0;
    let isSuspect = !isDamaged && !(await isConsistent(database, options));
    if (!isDamaged && !isSuspect) {
      const { wal, additions } = await this.scan();
      const last = await addLastWrites(database, wal, additions, options);
      if (typeof last === "object") {
        // The database in memory is no longer that of the file, and lacks nothing of the WAL.
        const walAfter = last.database === database ? input.walAfter : () => Promise.resolve(undefined);
        const warnings = [...source.warnings, ...uncommittedWarnings(last.uncommittedWrites)];
        this.source = { input: { ...input, walAfter }, database: last.database, warnings };
        return true;
      }
      isSuspect = last === "contradicted";
    }
    const salvaged = (this.source = await withWal(source, options, isSuspect));
    if (salvaged.salvage === undefined) return !isDamaged && !isSuspect;
    this.scanned = undefined;
    this.certainUntil = salvaged.salvage.certainUntil;
    this.opened.push({ close: () => closeSource(salvaged) });
    return salvaged.salvage.complete;
  }

  async addEarlier(isWhole: boolean, older: BackupSource | undefined): Promise<Reach> {
    const repaired = isWhole ? undefined : await this.takeFromWal(older);
    if (repaired !== undefined) return repaired;
    const { database } = this.source;
    if (database.metadata.compactRevision === 0) return DATABASE_ONLY;
    const { wal, additions = new Additions(database, undefined) } = this.hasWal ? await this.scan() : {};
    const stretches =
      wal && (await numberStretches(wal, { database, isWhole: true, older: older?.database }, this.options));
    // In compacted history, only the WAL shows that a page is stale.
    const replaced = isWhole && stretches?.limit === "mismatch" ? await this.takeFromWal(older) : undefined;
    if (replaced !== undefined) return replaced;
    const stored = older === undefined ? [database] : [database, older.database];
    const history = { database, isWhole: true, stored, additions, older, wal, stretches };
    const { database: extended, reach } = await addEarlierHistory(history, this.options);
    this.source = { ...this.source, database: extended };
    return reach;
  }

  close(): void {
    for (const one of this.opened) one.close();
  }

  /** @returns undefined if that is not possible */
  private async takeFromWal(older: BackupSource | undefined): Promise<Reach | undefined> {
    const found = this.hasWal ? await historyFromWal(this.source, this.certainUntil, older, this.options) : undefined;
    if (found === undefined) return undefined;
    const { database, warnings, wal, reach } = found;
    this.opened.push(wal);
    this.source = { ...this.source, database, warnings };
    return reach;
  }

  private get hasWal(): boolean {
    return (this.source.input.member?.segments.size ?? 0) > 0;
  }

  private async scan(): Promise<NonNullable<Extension["scanned"]>> {
    if (this.scanned !== undefined) return this.scanned;
    const { input, database } = this.source;
    const wal = await MemberLog.scan(input.member!, database, true, this.options);
    this.opened.push(wal);
    return (this.scanned = { wal, additions: new Additions(database, wal) });
  }
}
