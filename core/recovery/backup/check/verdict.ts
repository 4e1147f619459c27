/** Whether a backup restores, and the one line that says so. */
import type { UnreadableReport } from "../../../contract/backups/report.ts";
import type { Result } from "../../findings/index.ts";
import type { BackupError, DatabaseDamage } from "../../etcd-files/index.ts";
import type { Backup } from "../backup.ts";

/** bbolt falls back to the other meta page, and ignores what follows its last page. */
const TOLERATED: ReadonlySet<DatabaseDamage["kind"]> = new Set(["meta", "length", "inconsistent"]);

/** Whether the restore and the start of etcd succeed if the digest is not looked at. */
export function etcdCanOpen({ database }: Backup): boolean {
  const metaPages = database.damage.filter(({ kind }) => kind === "meta").length;
  return metaPages < 2 && database.damage.every(({ kind }) => TOLERATED.has(kind));
}

/**
 * Why the restore or the start of etcd fails; "" if both succeed. Only a copied database, which never had a digest, is
 * given --skip-hash-check.
 */
export function obstacleOf(backup: Backup): string {
  const { damage, digest, changedWhileRead } = backup.database;
  const has = (kind: DatabaseDamage["kind"]): boolean => damage.some((one) => one.kind === kind);
  if (!etcdCanOpen(backup)) {
    if (changedWhileRead) return "it was written to while it was read, so no copy of it is consistent";
    return has("truncated") ? "the file is truncated" : "the database is corrupt";
  }
  if (digest.status === "invalid") return "its SHA-256 digest does not match";
  return has("length") ? "its digest is cut off, or data was appended" : "";
}

export function verdictOf(backup: Backup, results: readonly Result[], keep: readonly string[]): string {
  const { digest, etcdVersion } = backup.summary;
  const obstacle = obstacleOf(backup);
  const caveats = [...new Set(results.flatMap(({ caveat }) => caveat ?? []))];
  const restores = [
    "Will restore",
    etcdVersion === "" ? "" : ` with etcd ${etcdVersion}`,
    digest === "none" ? ", using --skip-hash-check" : "",
    caveats.length > 0 ? `, but ${caveats.join(", and ")}` : "",
  ];
  const first = obstacle === "" ? restores.join("") : `Will not restore: ${obstacle}`;
  if (keep.length > 0)
    return `${first}. ${obstacle === "" ? "Also keep" : "To use its data, keep"}: ${keep.join("; ")}.`;
  if (obstacle !== "" || backup.summary.keys === 0) return `${first}.`;
  const mayNeedMore = results.some((result) => result.status === "not-checked" && result.keep !== undefined);
  return `${first}. ${mayNeedMore ? "Not all of its encryption keys were checked" : "Nothing else is needed"}.`;
}

const OPENINGS: Readonly<Record<BackupError["code"], string>> = {
  damaged: "Will not restore",
  unrecognized: "Will not restore",
  unsupported: "Will not restore with etcdutl as it is",
  "too-large": "Not checked",
  "not-found": "Not checked",
  invalid: "Not checked",
};

/** The report for a backup that could not be opened, or whose other input could not be read. */
export function unreadableReport({ code, message }: BackupError): UnreadableReport {
  const verdict = `${OPENINGS[code]}: ${message.replace(/\.?$/, ".")}`;
  return { restores: false, verdict, keep: [], findings: [], error: { code, message } };
}
