/** How far etcd gets in a damaged WAL (etcd server/storage/wal: ValidSnapshotEntries, ReadAll and Repair). */
import { closeSync, openSync, readSync } from "node:fs";
import { FRAME_WORD_BYTES, readFrameWord } from "../../etcd/wal/record.ts";
import type { LogPosition } from "./wal-runs.ts";
import type { WalDamage, WalScan } from "./wal-scan.ts";

/** etcd 3.4 refuses a longer record, where later versions take it for a torn one (wal/decoder.go). */
const RECORD_BYTES_MAX_34 = 10 * 1024 ** 2;

export interface WalReading {
  /** the damage at which etcd exits */
  readonly refused: WalDamage | undefined;
  /** the damage that etcd takes for the end of the WAL */
  readonly end: WalDamage | undefined;
  readonly last: LogPosition;
  readonly commit: number;
  /** the committed snapshot records, in the order of writing */
  readonly snapshots: readonly LogPosition[];
}

export function readAsEtcd(wal: WalScan, etcdVersion: string): WalReading {
  // etcd sees no record in these, so they break the chain of checksums only between two others.
  const blank = wal.damage.filter(({ kind, offset }) => offset === 0 && (kind === "empty" || kind === "zeros"));
  const filled = wal.segments.map(({ name }) => name).filter((name) => !blank.some(({ file }) => file === name));
  const first = wal.damage.find(({ file }) => file >= (filled[0] ?? ""));
  const isEnd =
    first !== undefined &&
    ["torn", "zeros", "empty"].includes(first.kind) &&
    filled.length > 0 &&
    first.file >= filled.at(-1)! &&
    !(etcdVersion === "3.4" && recordBytesAt(wal, first) >= RECORD_BYTES_MAX_34);
  const { hardState, last, snapshots } = isEnd ? first.before : { ...wal, snapshots: wal.snapshots.length };
  // Without the first records, etcd does not know its ID.
  const ends = isEnd && (snapshots > 0 || last.index > 0);
  return {
    refused: ends ? undefined : first,
    end: ends ? first : undefined,
    last,
    commit: hardState.commit,
    snapshots: wal.snapshots.slice(0, snapshots).filter(({ index }) => index <= hardState.commit),
  };
}

function recordBytesAt({ segments }: WalScan, { file, offset }: WalDamage): number {
  const word = Buffer.alloc(FRAME_WORD_BYTES);
  const fd = openSync(segments.find(({ name }) => name === file)!.path, "r");
  try {
    if (readSync(fd, word, 0, word.length, offset) < word.length) return 0;
    return readFrameWord(word, 0)?.recordBytes ?? 0;
  } finally {
    closeSync(fd);
  }
}
