/** Holds a salvage to its report. */
import { crc32 } from "node:zlib";
import { Lease } from "../../core/base/proto/gen/leasepb.ts";
import { KeyValue } from "../../core/base/proto/gen/mvccpb.ts";
import type { SalvageReport } from "../../core/contract/diagnosis/report.ts";
import { openDatabase } from "../../core/recovery/etcd-files/database/index.ts";
import { PageFile } from "../../core/recovery/etcd-files/database/page-file.ts";
import { recordsOf } from "../../core/recovery/salvage/database/slices.ts";
import { readTree } from "../../core/recovery/salvage/database/tree.ts";
import { AuthState } from "../../core/recovery/salvage/replay/buckets/auth-state.ts";
import { leaseLine, roleLine, userLine } from "./settings.ts";
import type { History } from "./workload.ts";

/** What a snapshot has that its report does not allow. */
export function differences(
  history: History,
  report: SalvageReport,
  kvs: readonly KeyValue[],
  settings: readonly string[],
): string[] {
  return [
    ...unreportedDifferences(history.changes, kvs, report),
    ...(report.complete && !hadSettings(history, report.revision, settings) ? ["users, roles or leases"] : []),
  ];
}

/**
 * The keys that differ from the cluster's at the report's revision, although the report neither names them nor the
 * revision of their last write or deletion. A warning in words excuses nothing.
 * @param changes the cluster's whole history @param salvaged the keys that the snapshot has
 */
function unreportedDifferences(
  changes: readonly KeyValue[],
  salvaged: readonly KeyValue[],
  report: SalvageReport,
): string[] {
  const byKey = (pairs: readonly KeyValue[]): Map<string, KeyValue> =>
    new Map(pairs.map((pair) => [pair.key.toString(), pair]));
  const history = changes.filter(({ modRevision }) => modRevision <= report.revision);
  const [lastChanges, lastPuts, found] = [
    byKey(history),
    byKey(history.filter(({ version }) => version > 0)),
    byKey(salvaged),
  ];
  const isLost = (pair: KeyValue | undefined): boolean =>
    pair !== undefined &&
    report.lostRevisions.some(({ from, to = Infinity }) => from <= pair.modRevision && pair.modRevision <= to);
  const isReported = (key: string): boolean =>
    report.doubtfulKeys.some((one) => one.key === key) || isLost(lastChanges.get(key)) || isLost(lastPuts.get(key));
  const text = (pair: KeyValue | undefined): string =>
    pair === undefined || pair.version === 0 ? "" : KeyValue.encode(pair).toString("latin1");
  const brief = (pair: KeyValue | undefined): string =>
    pair === undefined ? "nothing" : `version ${pair.version} at ${pair.modRevision}`;
  return [...new Set([...lastChanges.keys(), ...found.keys()])]
    .filter((key) => text(lastChanges.get(key)) !== text(found.get(key)) && (report.complete || !isReported(key)))
    .map((key) => `${key}: ${brief(found.get(key))}, not ${brief(lastChanges.get(key))}`);
}

/** Whether the cluster had exactly these users, roles and leases while it was at the revision. */
function hadSettings({ settings }: History, revision: number, lines: readonly string[]): boolean {
  return settings.some(
    (state, at) =>
      state.revision <= revision &&
      revision <= (settings[at + 1]?.revision ?? Infinity) &&
      state.lines.join() === lines.join(),
  );
}

export const writeOf = ({
  key,
  modRevision,
  version,
  value,
}: Pick<KeyValue, "key" | "modRevision" | "version" | "value">): string =>
  `${key.toString()} at ${modRevision}, version ${version}: ${crc32(value)}`;

/** The writes that gave the keys their values at the revision. */
export function currentWrites({ changes }: History, revision: number): Set<string> {
  const last = new Map(
    changes.filter(({ modRevision }) => modRevision <= revision).map((pair) => [pair.key.toString(), pair]),
  );
  return new Set([...last.values()].filter(({ version }) => version > 0).map(writeOf));
}

/** The writes that gave a snapshot's keys their values. */
export async function writesIn(snapshot: string): Promise<string[]> {
  const database = await openDatabase(snapshot, { verifyDigest: false });
  try {
    return [...database.records.latest()]
      .filter(({ deleted }) => !deleted)
      .map((record) =>
        writeOf({
          ...record,
          key: Buffer.from(record.key),
          modRevision: record.revision,
          value: database.value(record),
        }),
      );
  } finally {
    database.close();
  }
}

/** A snapshot's keys and settings, without the cost of restoring it. */
export async function contentOf(snapshot: string): Promise<{ kvs: KeyValue[]; settings: string[] }> {
  const file = new PageFile(snapshot);
  try {
    const { slices, buckets } = (await readTree(file, file.meta!.root, {}))!;
    const pairs = new Map<string, KeyValue>();
    for (const [{ pair, deleted }] of recordsOf(slices))
      if (deleted) pairs.delete(pair.key.toString());
      else pairs.set(pair.key.toString(), KeyValue.decode(KeyValue.encode(pair)));
    const auth = new AuthState(buckets.entries);
    const settings = [
      ...[...auth.users()].flatMap(([name, { roles }]) => ["", ...roles].map((role) => userLine(name, role))),
      ...[...auth.roles()].flatMap(([name, { keyPermission }]) => [
        roleLine(name),
        ...keyPermission.map(({ key, rangeEnd }) => roleLine(name, key.toString(), rangeEnd.toString())),
      ]),
      ...[...buckets.entries.get("lease")!.values()]
        .map((one) => Lease.decode(one))
        .map(({ ID, TTL }) => leaseLine(ID, TTL)),
    ];
    return { kvs: [...pairs.values()], settings: settings.sort() };
  } finally {
    file.close();
  }
}
