/** Adds records to a database's index whose values are elsewhere: in the WAL, in another database, or in memory. */
import { type BackupDatabase, type EtcdMetadata, isUnknown, type StoredRecord } from "../../etcd-files/index.ts";
import type { LoggedValue, StoredValue } from "./key-states.ts";
import type { MemberLog } from "./member-log.ts";
import { NumberRows } from "./number-rows.ts";

const [INDEX, START, COLUMNS] = [0, 1, 2] as const;

/** The fields of a record that `add` takes from its value. */
export const NO_CONTENT = { encoding: "other", valueOffset: 0, valueBytes: 0, storedBytes: 0 } as const;

export class Additions {
  /** of the records whose value is unknown */
  readonly unknownRevisions: number[] = [];
  private count = 0;
  /** These three are by `StoredRecord.addition`. */
  private readonly logged = new NumberRows(COLUMNS);
  private readonly others = new Map<number, StoredValue | Buffer>();
  private readonly leases = new Map<number, bigint>();

  constructor(
    private readonly database: BackupDatabase,
    private readonly wal: Pick<MemberLog, "valueAt"> | undefined,
  ) {}

  /** It is skipped if the database has it. @param value undefined for a deletion, and if it is unknown */
  add(record: StoredRecord, value: LoggedValue | StoredValue | Buffer | undefined, lease = 0n): void {
    const { records } = this.database;
    const { key, revision, createRevision, version, deleted, leased } = record;
    if (records.at(key, revision)?.revision === revision) return;
    const addition = this.count++;
    let { encoding } = record;
    let valueBytes = 0;
    this.logged.set(addition, INDEX, undefined);
    if (value !== undefined && "index" in value) {
      ({ encoding, bytes: valueBytes } = value);
      this.logged.set(addition, INDEX, value.index);
      this.logged.set(addition, START, value.start);
    } else if (value !== undefined) {
      if ("record" in value) ({ encoding, valueBytes } = value.record);
      else valueBytes = value.length;
      this.others.set(addition, value);
    }
    if (lease !== 0n) this.leases.set(addition, lease);
    if (isUnknown({ encoding })) this.unknownRevisions.push(revision);
    records.add(
      {
        key,
        revision,
        createRevision,
        version,
        deleted,
        leased,
        encoding,
        valueOffset: 0,
        addition,
        valueBytes,
        storedBytes: 0,
      },
      0,
    );
  }

  /** From here on, the records so far count as the database's, so that they are not added twice. */
  link(): void {
    this.database.records.link(false);
  }

  /** The database with the records so far. */
  finish(changed: Partial<EtcdMetadata>, escapedKeys: Iterable<readonly [string, Buffer]>): BackupDatabase {
    const { database, logged, others, leases, wal } = this;
    const { records } = database;
    this.link();
    return {
      ...database,
      revision: Math.max(database.revision, records.lastRevision),
      liveKeys: records.countLiveKeys(),
      escapedKeys: new Map([...database.escapedKeys, ...escapedKeys]),
      metadata: { ...database.metadata, ...changed },
      value(record) {
        const { addition } = record;
        if (addition === undefined) return database.value(record);
        const index = logged.get(addition, INDEX);
        if (index !== undefined) return wal!.valueAt(index, logged.get(addition, START)!, record.valueBytes);
        const value = others.get(addition) ?? Buffer.alloc(0);
        return "record" in value ? value.database.value(value.record) : value;
      },
      lease(record) {
        const { addition } = record;
        if (addition === undefined) return database.lease(record);
        const value = others.get(addition);
        return (
          leases.get(addition) ?? (value !== undefined && "record" in value ? value.database.lease(value.record) : 0n)
        );
      },
    };
  }
}
