/**
 * The records of a large range that are still to be read. They are read in database (revision) order instead of key
 * order, so each page is fetched once instead of once per record.
 */
import type { BackendReader } from "../backend/backend.ts";
import { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { RecordSlab } from "./record-slab.ts";
import { REVISION_BYTES, writeRevision } from "./revision.ts";

/** Limits per event loop turn. Only the first part of a range is cached, which is all of a small range. */
const RECORDS_PER_TURN = 10_000;
const BYTES_PER_TURN = 4 * 1024 * 1024;
/** A record's index and the low bits of its revision are packed into a double, so they sort without a comparator. */
const NUMBERS = 2 ** 28;
const MAINS = 2 ** 25;

/** The index refers to a record that is not in the backend. The member must stop. */
class MissingRecordError extends Error {
  override readonly name = "MissingRecordError";
  readonly code = "mvcc.missing_record";
  constructor(main: number, sub: number) {
    super(`mvcc: revision ${main}_${sub} is not in the backend`);
  }
}

const sought = Buffer.alloc(REVISION_BYTES);

/** @returns a view, which keeps a whole page of the backend alive */
export function readRecord(backend: BackendReader, main: number, sub: number): Buffer {
  writeRevision(sought, 0, main, sub, false);
  const record = backend.get("key", sought);
  if (record === undefined) throw new MissingRecordError(main, sub);
  return record;
}

export function isEnoughForOneTurn(records: number, bytes: number): boolean {
  return records >= RECORDS_PER_TURN || bytes >= BYTES_PER_TURN;
}

const placeholder = KeyValue.create();

export class UnreadRecords {
  private readonly places: number[] = [];
  private readonly mains: number[] = [];
  private readonly subs: number[] = [];

  /** @param kvs the result array, in which slots are reserved for the records */
  constructor(
    private readonly backend: BackendReader,
    private readonly kvs: KeyValue[],
  ) {}

  /** Reserves the next slot of the result. */
  add(main: number, sub: number): void {
    this.places.push(this.kvs.push(placeholder) - 1);
    this.mains.push(main);
    this.subs.push(sub);
  }

  /** Fills the slots, yielding after each part. The records must not be deleted meanwhile. */
  *read(): Generator<undefined, void> {
    const { backend, kvs, places, mains, subs } = this;
    const slab = new RecordSlab();
    let [records, bytes] = [0, 0];
    for (const rank of new Float64Array(mains).map((main, at) => (main % MAINS) * NUMBERS + at).sort()) {
      if (isEnoughForOneTurn(records, bytes)) {
        yield;
        records = bytes = 0;
      }
      const at = rank % NUMBERS;
      const record = slab.copy(readRecord(backend, mains[at]!, subs[at]!));
      kvs[places[at]!] = KeyValue.decode(record);
      records++;
      bytes += record.length;
    }
  }
}
