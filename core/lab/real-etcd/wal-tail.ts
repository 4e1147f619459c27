/** Follows the WAL of a real member, whose API does not report its Raft log. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { nodeDisk } from "../../base/platform/node/disk.ts";
import type { EntryRecord, TruncationRecord } from "../../base/probe/records.ts";
import { Entry, HardState } from "../../base/proto/gen/raftpb.ts";
import { LOG_WINDOW } from "../../contract/raft/state.ts";
import { entryRecord } from "../../etcd/server/instrumentation/telemetry.ts";
import { RecordDecoder } from "../../etcd/wal/record-decoder.ts";
import { recordTypes } from "../../etcd/wal/record.ts";

const RECORDS_PER_TURN = 2048;

export class WalTail {
  /** undefined until one has been read */
  hardState: HardState | undefined;
  lastIndex = 0;
  private segment = "";
  private position = { offset: 0, crc: 0 };

  /** @param directory the real path of the WAL directory */
  constructor(private readonly directory: string) {}

  /** The newest entries that were written since the last call, after the truncation that they imply. */
  async read(now: number): Promise<(EntryRecord | TruncationRecord)[]> {
    const before = this.lastIndex;
    const entries: Entry[] = [];
    try {
      const names = readdirSync(this.directory, { withFileTypes: true })
        .flatMap((entry) => (entry.isFile() && entry.name.endsWith(".wal") ? [entry.name] : []))
        .sort();
      for (const name of this.segment === "" ? names.slice(-1) : names.filter((one) => one >= this.segment))
        await this.readSegment(name, entries);
    } catch {
      // A record is being written, or a fault has damaged the files: the next call continues from the last good record.
    }
    const fromIndex = entries[0]?.index ?? Infinity;
    return [
      ...(fromIndex <= before ? [{ kind: "truncation", at: now, fromIndex, toIndex: before } as const] : []),
      // The time at which an entry was appended is not known.
      ...entries.slice(-LOG_WINDOW).map((entry) => entryRecord(entry, 0)),
    ];
  }

  private async readSegment(name: string, entries: Entry[]): Promise<void> {
    if (name !== this.segment) [this.segment, this.position] = [name, { offset: 0, crc: 0 }];
    const file = await nodeDisk.open(join(this.directory, name), "read");
    try {
      const decoder = new RecordDecoder([file], this.position);
      for (let count = 1, record = decoder.next(); record !== undefined; count++, record = decoder.next()) {
        const data = record.data ?? Buffer.alloc(0);
        if (record.type === recordTypes.state) this.hardState = HardState.decode(data);
        else if (record.type === recordTypes.entry) {
          const entry = Entry.decode(data);
          while ((entries.at(-1)?.index ?? 0) >= entry.index) entries.pop();
          entries.push(entry);
          this.lastIndex = entry.index;
        }
        this.position = { offset: decoder.lastOffset, crc: decoder.crc };
        if (count % RECORDS_PER_TURN !== 0) continue;
        // The first entry stays, because it marks a truncation.
        entries.splice(1, entries.length - 1 - LOG_WINDOW);
        await new Promise((resolve) => setImmediate(resolve));
      }
    } finally {
      await file.close();
    }
  }
}
