/** Says how far back a history reaches, what is missing before that, and how exact its times are. */
import { plural } from "../../../base/text/numbers.ts";
import type { HistoryReach } from "../../../contract/backups/history.ts";
import { type Backup, gapsAt, type Reach, someOf } from "../../backup/index.ts";
import type { Clock } from "../times/clock.ts";
import { firstRevision, whyNoTimes } from "../times/moment.ts";

const OTHER_MEMBER = "Another member's data directory may reach further back.";
const WAL_LIMITS: Readonly<Record<NonNullable<Reach["walLimit"]>, string>> = {
  "cluster-start": "It begins with the cluster.",
  purged: "Earlier changes are missing, because they are in none of the WAL files that etcd has kept.",
  restore: "Earlier changes are missing, because the cluster was then restored from a snapshot.",
  damage: `Earlier changes are missing, because the WAL is damaged there. ${OTHER_MEMBER}`,
  "received-snapshot": `Earlier changes are missing, because the member then caught up with a snapshot from the leader. ${OTHER_MEMBER}`,
  forced: "Earlier changes are missing, because the member was then started with --force-new-cluster.",
  "too-large": "Earlier changes are missing, because only the last 3 million entries of the WAL are read.",
  unsettled: `Earlier changes are missing, because nothing shows which earlier requests in the WAL took effect. ${OTHER_MEMBER}`,
  mismatch: `The WAL is not used, because its writes do not lead to the records of the database. ${OTHER_MEMBER}`,
};

export function describeReach(backup: Backup, clock: Clock): HistoryReach {
  const { reach, summary } = backup;
  const [from, to] = [firstRevision(backup), summary.revision];
  const notes = [beginningOf(backup), ...missingValues(backup), ...gapsAt(backup, from), ...clockNotes(backup, clock)];
  return {
    from: { revision: from, time: clock.timeOf(from) },
    to: { revision: to, time: clock.timeOf(to) },
    unknownObjects: reach.unknownValues,
    notes,
  };
}

function beginningOf(backup: Backup): string {
  const { older, walLimit, unknownValues, gaps } = backup.reach;
  if (firstRevision(backup) === 1) return WAL_LIMITS["cluster-start"];
  if (older?.joined === true && unknownValues + gaps.length === 0 && firstRevision(backup) <= older.revision)
    return `It has every value since then, with those of ${older.name}. Earlier changes are missing.`;
  if (walLimit === undefined) return `Earlier changes have been compacted. ${backup.furtherBack}`;
  return WAL_LIMITS[walLimit];
}

function missingValues({ reach: { unknownValues, older, gaps } }: Backup): string[] {
  const unknown = `The value at that start is unknown for ${plural(unknownValues, "key")} that changed later.`;
  if (older === undefined) return unknownValues === 0 ? [] : [`${unknown} An older snapshot may have those values.`];
  const use = older.joined
    ? `From revision ${older.revision} of ${older.name} on, every value is known${gaps.length > 0 ? ", apart from the missing writes" : ""}.`
    : `The history does not reach back to revision ${older.revision} of ${older.name}, so that snapshot gives only the values that a later write shows to be unchanged.`;
  return unknownValues === 0 ? (older.joined ? [] : [use]) : [`${unknown} ${use}`];
}

function clockNotes(backup: Backup, clock: Clock): string[] {
  if (!clock.hasTimes) return [`It has no times, because ${whyNoTimes(backup)}.`];
  const outvoted = new Set<string>();
  let skewMs = 0;
  for (const reading of clock.survey()) {
    skewMs = Math.max(skewMs, reading.skewMs);
    for (const host of reading.outvoted) outvoted.add(host);
  }
  return [
    "Times are inferred from the renewals of Leases, so they are those of the cluster's clocks.",
    ...(outvoted.size > 0
      ? [`These clocks are ignored while most others contradict them: ${someOf([...outvoted])}.`]
      : []),
    ...(skewMs > 0
      ? [
          `Some times are less exact, because clocks differ or writes are delayed by up to ${plural(Math.ceil(skewMs / 1000), "second")}.`,
        ]
      : []),
  ];
}
