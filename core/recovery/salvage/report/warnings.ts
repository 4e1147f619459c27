/** The doubts of a salvage that cannot be tied to a key. */
import { hasForeignDatabase } from "../members.ts";
import type { Plan } from "../plans.ts";
import { within } from "../ranges.ts";
import type { Recovery } from "../recover.ts";
import { ASSUMED_TTL_SECONDS } from "../replay/leases.ts";
import type { Concern } from "../replay/run-plan.ts";
import { revisionsText, shortList } from "./lists.ts";
import { isUnverified } from "./verification.ts";

const CONCERNS: Readonly<Record<Concern, string>> = {
  "restore-lost":
    "The WAL begins after the restore of a snapshot, but the database's history begins with that WAL's writes, as when etcd starts without its database. Unless that snapshot was empty, its keys are missing and the revisions differ. Salvage again, and add the snapshot that was restored.",
  "foreign-database":
    "The database does not continue the WAL beside it. It is probably from before a restore, a forced new cluster or a start with an empty directory. The snapshot has the data of that database, and not that of the WAL's cluster. For that cluster's data, salvage again, and add another member's data directory or the snapshot that was restored.",
  leases: `Leases may be missing, have another TTL, or be back after their revocation. One that only a key still names has a TTL of ${ASSUMED_TTL_SECONDS} seconds.`,
  auth: "Users, roles and whether auth is enabled may be outdated or lost. Check them before clients connect.",
  "auth-disabled": "Auth is disabled in the snapshot, because the user root is lost. Add it and enable auth again.",
  "corrupt-alarm":
    "A CORRUPT alarm says that this member's data may differ from the others', in any key. Prefer another member.",
  "wrong-digest":
    "The SHA-256 of the salvaged snapshot does not match, so any value may be altered. Prefer another backup.",
  "loose-pages":
    "Some records come from pages outside the tree. A transaction that changed several keys may be incomplete there.",
};

function assumptionsOf({ base, bump }: Plan): string[] {
  return [
    `Assumed that ${base!.member.name} is the snapshot from which the cluster was restored; the WAL does not record that. If it was another one, any key may be missing, outdated or back from deletion.`,
    bump === undefined
      ? "Assumed that the restore did not use --bump-revision. If it did, the cluster's revisions were higher, and transactions that compare them may have had other results."
      : `Assumed that the restore used --bump-revision ${bump}, because a transaction in the WAL expects a revision that much higher. If it did not, this is probably the wrong snapshot.`,
  ];
}

/** The concerns cover the buckets that are damaged. */
function bucketWarnings(recovery: Recovery): string[] {
  const { buckets, concerns, guessedGrants } = recovery;
  const warnings: string[] = [];
  for (const [kind, subject] of [
    ["auth", "users and roles"],
    ["leases", "leases"],
  ] as const) {
    const { repairedFrom } = buckets[kind];
    if (repairedFrom !== undefined) warnings.push(`Repaired the ${subject} from ${repairedFrom}.`);
    if (isUnverified(recovery, kind) && !concerns.includes(kind))
      warnings.push(
        `The ${subject} are not fully verified: no WAL has all their changes, and no other database confirms them. Changed bytes or a stale page there can go unnoticed.`,
      );
  }
  if (guessedGrants.length > 0)
    warnings.push(
      `The result of a request had to be guessed (entry ${shortList(guessedGrants.map(String))}): it grants a permission with an empty key or an inverted range, which etcd refuses since 3.4.25 and 3.5.8. The snapshot has such permissions if the cluster ran 3.4, and lacks them if it ran 3.5.`,
    );
  return warnings;
}

export function warningsOf(recovery: Recovery): string[] {
  const { plan, lost, guessedAfter, guessReason, concerns, members, revision } = recovery;
  const compacted = plan.base?.tree.finished ?? 0;
  const [old, recent] = [
    within(lost, [{ from: 0, to: compacted }]),
    within(lost, [{ from: compacted + 1, to: Infinity }]),
  ];
  const warnings = plan.replay === "restore" ? assumptionsOf(plan) : [];
  if (old.length > 0) warnings.push(`Keys that were last written at ${revisionsText(old)} may be missing.`);
  if (recent.length > 0)
    warnings.push(
      `Keys that were last written or deleted at ${revisionsText(recent)} may be missing, outdated or back from deletion.`,
    );
  if (guessedAfter !== undefined && (guessedAfter < revision || lost.length === 0))
    warnings.push(
      `The result of a write after revision ${guessedAfter} had to be guessed: ${guessReason}. Later revisions may hold other writes than in the cluster.`,
    );
  for (const { name } of members.filter((member) => hasForeignDatabase(member) && member.databases.length === 0))
    warnings.push(`Not used, because it is probably from before the restore: the database of ${name}.`);
  const used = plan.history.members;
  const unused = members.filter((member) => !used.includes(member)).map(({ name }) => name);
  if (unused.length > 0)
    warnings.push(
      `Not used, because nothing shows the same history as in ${used[0]!.name}: ${unused.join(", ")}. Salvage each alone to see what it has.`,
    );
  return [...warnings, ...concerns.map((concern) => CONCERNS[concern]), ...bucketWarnings(recovery)];
}
