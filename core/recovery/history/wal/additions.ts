/** Adds records to a database's index whose values are elsewhere: in the WAL, in another database, or in memory. */
import { type BackupDatabase, isUnknown, type StoredRecord } from "../../etcd-files/index.ts";
import type { ReadValue } from "./compares.ts";
import type { LoggedValue, StoredValue } from "./key-states.ts";

type Value = LoggedValue | StoredValue | Buffer;

export class Additions {
  unknownValues = 0;
  /** An added record's `valueOffset` is the negative of its position here, counted from 1. */
  private readonly values: (Value | undefined)[] = [];

  constructor(
    private readonly database: BackupDatabase,
    private readonly read: ReadValue,
  ) {}

  /** It is skipped if the database has it. @param value undefined for a deletion, and if it is unknown */
  add(record: StoredRecord, value: Value | undefined): void {
    const { records } = this.database;
    if (records.at(record.key, record.revision)?.revision === record.revision) return;
    const content =
      value === undefined || Buffer.isBuffer(value) ? undefined : "record" in value ? value.record : value;
    const added = {
      ...record,
      encoding: content?.encoding ?? record.encoding,
      valueBytes: value === undefined ? 0 : Buffer.isBuffer(value) ? value.length : bytesOf(value),
      valueOffset: -this.values.push(value),
      storedBytes: 0,
    };
    if (isUnknown(added)) this.unknownValues++;
    records.add(added, 0);
  }

  /** @param from the revision at which the history now begins */
  finish(from: number, escapedKeys: Iterable<readonly [string, Buffer]>): BackupDatabase {
    const { database, values, read } = this;
    database.records.link(false);
    return {
      ...database,
      escapedKeys: new Map([...database.escapedKeys, ...escapedKeys]),
      metadata: { ...database.metadata, compactRevision: from },
      value(record) {
        if (record.valueOffset >= 0) return database.value(record);
        const value = values[-record.valueOffset - 1] ?? Buffer.alloc(0);
        return Buffer.isBuffer(value) ? value : read(value);
      },
    };
  }
}

const bytesOf = (value: LoggedValue | StoredValue): number =>
  "record" in value ? value.record.valueBytes : value.bytes;
