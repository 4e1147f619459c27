/** Rules on the database's size: the quota, free pages, and history that was not compacted. */
import { formatBytes, plural } from "../../../../base/text/numbers.ts";
import {
  BYTES_MIN,
  DEFAULT_QUOTA,
  FRAGMENTATION_THRESHOLD,
  GIB,
  HOUR_MS,
  isFragmented,
  limitText,
  notChecked,
  percent,
  QUOTA_ERROR,
  QUOTA_THRESHOLD,
  QUOTA_WARNING,
  type Result,
} from "../../../findings/index.ts";
import { humanDuration } from "../../../../kubernetes/schema/durations.ts";
import { DEFRAGMENT, sizeReport } from "../commands.ts";
import { smallestEtcdFlag } from "../../../configuration/index.ts";
import type { CheckContext } from "../context.ts";
import { newestTime } from "../write-time.ts";

const QUOTA_FLAG = "quota-backend-bytes";

export function quota({ backup, settings }: CheckContext): Result {
  const { bytes } = backup.database;
  const etcds = settings.filter(({ program, flags }) => program === "etcd" && !flags.has("config-file"));
  const set = smallestEtcdFlag(etcds, QUOTA_FLAG);
  const disabled = etcds.find(({ flags }) => Number(flags.get(QUOTA_FLAG)) < 0);
  if (set === undefined && disabled !== undefined)
    return { status: "passed", message: `${formatBytes(bytes)}; the quota is disabled in ${disabled.source}.` };
  const limit = set?.value ?? DEFAULT_QUOTA;
  const unset = etcds.length > 0 ? `etcd's default: not set in ${etcds[0]!.source}` : "etcd's default, assumed";
  const origin = set === undefined ? unset : `from ${set.source}`;
  const message = `${formatBytes(bytes)} is ${percent(bytes, limit)} of the quota of ${limitText(limit)} (${origin}).`;
  const threshold = QUOTA_THRESHOLD;
  if (bytes <= limit * QUOTA_WARNING) return { status: "passed", message, threshold };
  const known = etcds.length > 0;
  const larger = Math.ceil((2 * bytes) / GIB) * GIB;
  const result = {
    message,
    threshold,
    evidence: known
      ? []
      : [
          `The backup does not record the quota. If the cluster has a larger one, ${backup.worded({ cli: "pass its --config", ui: "choose its configuration" })}.`,
        ],
    fix: `Start etcd with --${QUOTA_FLAG}=${larger}, or see what to delete: ${sizeReport(backup)}`,
  };
  if (!known || bytes <= limit * QUOTA_ERROR) return { ...result, status: "warning" };
  return { ...result, status: "error", caveat: `it fills ${percent(bytes, limit)} of the quota` };
}

export function fragmentation({ backup: { database } }: CheckContext): Result {
  const { bytes, inUseBytes, damage } = database;
  if (damage.some(({ kind }) => kind === "truncated" || kind === "page"))
    return notChecked("Fragmentation", "the damaged part of the file");
  const free = Math.max(0, bytes - inUseBytes);
  const message = `Free pages take ${formatBytes(free)}, ${percent(free, bytes)} of the database.`;
  const threshold = FRAGMENTATION_THRESHOLD;
  if (!isFragmented(bytes, free)) return { status: "passed", message, threshold };
  return {
    status: "warning",
    message,
    evidence: [`${formatBytes(inUseBytes)} of ${formatBytes(bytes)} are in use; free pages count toward the quota`],
    threshold,
    fix: `On one member at a time, because it blocks the member while it runs: ${DEFRAGMENT}`,
  };
}

export function history(context: CheckContext): Result {
  const { historyBytes, historyRecords, liveBytes, oldest, newest } = context.inventory;
  const { compactRevision, revision, prefixes } = context.backup.summary;
  const message = `The history takes ${formatBytes(historyBytes)} in ${plural(historyRecords, "record")}.`;
  const threshold =
    "over 100 MiB, larger than the live data, and longer than an hour (Kubernetes compacts every 5 minutes)";
  if (historyBytes <= Math.max(BYTES_MIN, liveBytes)) return { status: "passed", message, threshold };
  // A busy cluster writes this much between two compactions.
  const spanMs = (newestTime(context, newest)?.ms ?? NaN) - (newestTime(context, oldest)?.ms ?? NaN);
  if (spanMs <= HOUR_MS) return { status: "passed", message, threshold };
  const lasting =
    prefixes.length > 0 ? "the API server's --etcd-compaction-interval=5m" : "--auto-compaction-retention=1h";
  return {
    status: "warning",
    message: `Uncompacted history takes ${formatBytes(historyBytes)}, and live data ${formatBytes(liveBytes)}.`,
    evidence: [
      compactRevision === 0 ? "never compacted" : `last compacted at revision ${compactRevision} of ${revision}`,
      ...(Number.isNaN(spanMs) ? [] : [`the history covers ${humanDuration(Math.floor(spanMs / 1000))}`]),
    ],
    threshold,
    fix: `Set ${lasting}. To compact once: etcdctl compact ${revision}`,
  };
}
