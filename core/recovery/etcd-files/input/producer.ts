/** Which program wrote a backup, where the files in it show that. A plain or merely compressed snapshot does not. */
import { OPENSHIFT_RESOURCES } from "./explanations.ts";

/** @param archivedAs the database's path in an archive; "" if it is in none @returns "" if it is not evident */
export function producerOf(archivedAs: string, otherEntries: readonly string[]): string {
  const has = (pattern: RegExp): boolean => otherEntries.some((name) => pattern.test(name));
  if (has(OPENSHIFT_RESOURCES)) return "OpenShift";
  if (has(/\.rkestate$/) || /^\/backup\/[^/]+$/.test(archivedAs)) return "RKE1";
  if (has(/(^|\/)_etcd_backup\.meta$/)) return "kOps";
  if (/(^|\/)etcd-snapshot\.db$/.test(archivedAs) && has(/(^|\/)(k0s\.yaml|pki\/admin\.conf)$/)) return "k0s";
  if (otherEntries.length === 0 && /^(etcd-snapshot|on-demand)-.+-\d{10}$/.test(archivedAs)) return "K3s or RKE2";
  return "";
}
