/** A member's WAL beside its database. One scan finds its entries, and what shows their revisions. */
import { goError } from "../../../base/platform/errno-text.ts";
import { parseSegmentName } from "../../../etcd/wal/segment-name.ts";
import { requestOf, scanWal, WalReader } from "../../data-directory/index.ts";
import {
  type BackupDatabase,
  BackupError,
  isSystemError,
  type MemberFiles,
  type Task,
} from "../../etcd-files/index.ts";
import { ClusterLog } from "../../salvage/index.ts";
import type { ReadValue } from "./compares.ts";
import { Evidence } from "./evidence.ts";
import { Refusals } from "./refusals.ts";

/** Each takes a few hundred bytes of memory. Five files of a Kubernetes cluster have about 500,000. */
const ENTRIES_MAX = 3_000_000;

export class MemberLog {
  readonly log: ClusterLog;

  /** @param floor earlier entries are not read */
  private constructor(
    readonly member: MemberFiles,
    readonly reader: WalReader,
    private readonly database: BackupDatabase,
    readonly floor: number,
    readonly evidence: Evidence,
    readonly refusals: Refusals,
  ) {
    const { appliedIndex: index, appliedTerm: term } = database.metadata;
    this.log = new ClusterLog([reader], [{ index, term }]);
  }

  /** @param isWhole as in `NumberingInput` */
  static async scan(member: MemberFiles, database: BackupDatabase, isWhole: boolean, task: Task): Promise<MemberLog> {
    const { appliedIndex, authEnabled, compactRevision } = database.metadata;
    const starts = [...member.segments.keys()].map((name) => parseSegmentName(name)!.index);
    const floor = Math.max(appliedIndex, ...starts) - ENTRIES_MAX;
    // Each entry makes at most one revision.
    const entries = appliedIndex - Math.max(floor, Math.min(...starts)) + 1;
    const evidence = isWhole
      ? new Evidence(database, database.revision - entries, compactRevision)
      : new Evidence(database, 0);
    const refusals = new Refusals(authEnabled);
    const scan = await scanWal(member.segments, task, (entry) => {
      const request = entry.index < floor ? undefined : requestOf(entry);
      if (request === undefined) return;
      evidence.add(entry, request);
      refusals.add(entry.index, request);
    });
    return new MemberLog(member, new WalReader(scan), database, floor, evidence, refusals);
  }

  /** A torn last record was never acknowledged, or was being written while the file was copied. */
  get damage(): WalReader["scan"]["damage"] {
    return this.reader.scan.damage.filter(({ kind, resumed }) => kind !== "torn" || resumed);
  }

  isCommitted(index: number): boolean {
    const voters = (): bigint[] =>
      this.database.metadata.members.flatMap(({ id, isLearner }) => (isLearner ? [] : BigInt(`0x${id}`)));
    return this.log.isCommitted(this.log.entry(index)!, voters);
  }

  readonly read: ReadValue = (value) =>
    "record" in value ? value.database.value(value.record) : this.valueAt(value.index, value.start, value.bytes);

  /** As in `LoggedValue`. @throws BackupError */
  valueAt(index: number, start: number, bytes: number): Buffer {
    try {
      return this.log.entry(index)!.data!.subarray(start, start + bytes);
    } catch (cause) {
      if (!isSystemError(cause)) throw cause;
      const advice = "If etcd is running on it, read a copy.";
      throw new BackupError("not-found", `cannot read the WAL of ${this.member.name}: ${goError(cause)}. ${advice}`, {
        cause,
      });
    }
  }

  close(): void {
    this.reader.close();
  }
}
