/** Checks a backup: whether it restores, what else must be kept to use it, and what is wrong with the cluster in it. */
import type { CheckReport } from "../../../contract/backups/report.ts";
import { findingsOf, type Result } from "../../findings/index.ts";
import type { Backup } from "../backup.ts";
import { PkiCopy } from "../pki/copy.ts";
import { useSavedEncryptionConfig } from "../pki/encryption.ts";
import { checkPki, type PkiOutcome } from "../pki/index.ts";
import type { CheckContext } from "./context.ts";
import { type CheckOptions, prepareContext } from "./prepare.ts";
import { age } from "./rules/age.ts";
import { alarms, authentication, members } from "./rules/cluster.ts";
import { certificates, configCertificates } from "./rules/certificates.ts";
import { partial, systemNamespace } from "./rules/completeness.ts";
import { configFiles, flags } from "./rules/flags.ts";
import { decoding } from "./rules/decoding.ts";
import { encryptionKeys } from "./rules/encryption-keys.ts";
import { plaintextSecrets, token } from "./rules/encryption.ts";
import { digest, file, pages, startup, wal } from "./rules/integrity.ts";
import { objectCounts, valueSize } from "./rules/limits.ts";
import { contents, restore } from "./rules/restore.ts";
import { fragmentation, history, quota } from "./rules/space.ts";
import { v2Keys } from "./rules/v2-keys.ts";
import { version } from "./rules/version.ts";
import { webhooks } from "./rules/webhooks.ts";
import { obstacleOf, verdictOf } from "./verdict.ts";

export { unreadableReport } from "./verdict.ts";

/** @returns undefined if it does not apply to this backup */
type Rule = (context: CheckContext) => Result | undefined | Promise<Result | undefined>;

/** By ID, which scripts rely on. Findings of the same status are in this order. */
const RULES = {
  file,
  startup,
  pages,
  digest,
  wal,
  "v2-keys": v2Keys,
  partial,
  contents,
  "system-namespace": systemNamespace,
  decoding,
  alarms,
  age,
  token,
  "encryption-keys": encryptionKeys,
  authentication,
  members,
  quota,
  fragmentation,
  history,
  "value-size": valueSize,
  "object-counts": objectCounts,
  "plaintext-secrets": plaintextSecrets,
  certificates,
  webhooks,
  config: configFiles,
  flags,
  version,
  "config-certificates": configCertificates,
  restore,
} satisfies Readonly<Record<string, Rule>>;

export type RuleId = keyof typeof RULES;
export const RULE_IDS: readonly string[] = Object.keys(RULES);

/** @throws BackupError if one of `configPaths` cannot be read; the signal's reason */
export async function checkBackup(backup: Backup, options: CheckOptions = {}): Promise<CheckReport> {
  return (await runRules(backup, options)).report;
}

export interface RuleRun {
  readonly report: CheckReport;
  readonly context: CheckContext;
  /** by rule ID */
  readonly results: ReadonlyMap<string, Result>;
  /** undefined without --pki; `results` includes its results */
  readonly pki: PkiOutcome | undefined;
}

/** Like `checkBackup`, but it also returns what the report was made from. */
export async function runRules(backup: Backup, options: CheckOptions): Promise<RuleRun> {
  const hasOwnConfig = backup.keys.given.file !== undefined;
  if (options.pki instanceof PkiCopy && !hasOwnConfig) await useSavedEncryptionConfig(backup, options.pki, options);
  const context = await prepareContext(backup, options);
  const results = new Map<string, Result>();
  for (const [id, rule] of Object.entries(RULES)) {
    options.signal?.throwIfAborted();
    const result = await rule(context);
    if (result !== undefined) results.set(id, result);
  }
  // A restore of the database alone would drop what salvage recovers from the WAL.
  if (results.get("startup")?.status === "error") results.delete("restore");
  const pki = options.pki && (await checkPki(context, options.pki, results.get("encryption-keys"), hasOwnConfig));
  for (const [id, result] of pki?.results ?? []) results.set(id, result);
  return { report: reportOf({ context, pki }, results), context, results, pki };
}

/** It does not read the backup, which may be closed. */
export function reportOf(
  { context, pki }: Pick<RuleRun, "context" | "pki">,
  results: ReadonlyMap<string, Result>,
): CheckReport {
  const { backup, platform } = context;
  const damaged = results.get("startup")?.status === "error" ? results.get("startup") : undefined;
  const restores = obstacleOf(backup) === "";
  const keep = [...results.values()].flatMap((result) => result.keep ?? []);
  const verdict =
    damaged !== undefined && restores
      ? `${damaged.message} A restore of its database alone can lose writes.`
      : verdictOf(backup, [...results.values()], keep);
  return {
    restores,
    verdict: pki === undefined ? verdict : `${verdict} ${pki.verdict}`,
    keep,
    backup: backup.summary,
    ...(platform && { platform }),
    ...(pki && { pki: pki.report }),
    findings: findingsOf(results),
  };
}
