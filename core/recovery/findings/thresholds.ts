/** The published limits that apply both to a backup and to a running cluster. */

export const MIB = 1024 ** 2;
export const GIB = 1024 ** 3;
export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;

export const DEFAULT_QUOTA = 2 * GIB;
export const [QUOTA_WARNING, QUOTA_ERROR] = [0.8, 0.95];
export const QUOTA_THRESHOLD =
  "warning above 80% (etcd-diagnosis), error above 95% (etcd's alert etcdDatabaseQuotaLowSpace)";

/** Less than this is not worth an operator's time. */
export const BYTES_MIN = 100 * MIB;
const FREE_MAX = 0.45;
export const FRAGMENTATION_THRESHOLD = "45% free in a database of 100 MiB or more (OpenShift's etcd operator)";

export function isFragmented(bytes: number, freeBytes: number): boolean {
  return bytes >= BYTES_MIN && freeBytes >= bytes * FREE_MAX;
}

export const MEMBERS_MAX = 7;
export const MEMBERS_THRESHOLD = `an odd number, at most ${MEMBERS_MAX} (etcd FAQ)`;
