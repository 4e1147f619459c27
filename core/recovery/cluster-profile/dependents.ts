/** Finds the clients that act on an outage or a rollback of etcd. */
import type { Dependent } from "../../contract/rehearsal/state.ts";
import type { Backup } from "../backup/index.ts";
import type { Provenance } from "./evidence.ts";
import { printable } from "../configuration/index.ts";

/** Of each kind, so that the runbook stays readable. */
const DEPENDENTS_MAX = 20;
/** Patroni's keys are /NAMESPACE/SCOPE/NAME, with a group's number after the scope for Citus. */
const PATRONI_KEY = /^(\/.*)\/(initialize|config|leader|status|history|members\/[^/]+)$/;

export function dependentsOf(backup: Backup, notes: Provenance): Dependent[] {
  const clusters = backup.objects
    .list("clusters.cluster.x-k8s.io")
    .map(({ name, namespace }): Dependent => ({ kind: "cluster-api", name, namespace }));
  return Object.entries({ Patroni: patroniClusters(backup), "Cluster API": clusters }).flatMap(([product, all]) => {
    const listed = all
      .filter(({ name, namespace }) =>
        [name, namespace].every((text) => printable(text) === text && !text.startsWith("-")),
      )
      .slice(0, DEPENDENTS_MAX);
    if (listed.length < all.length)
      notes.assumptions.add(
        `The runbook names ${listed.length} of the ${all.length} ${product} clusters. Pause the others in the same way.`,
      );
    return listed;
  });
}

function patroniClusters({ database, summary }: Backup): Dependent[] {
  const { records } = database;
  const namesByPath = new Map<string, Set<string>>();
  for (const key of records.keys) {
    if (summary.prefixes.some((prefix) => key.startsWith(`${prefix}/`))) continue;
    const [, path, name] = PATRONI_KEY.exec(key) ?? [];
    if (path !== undefined && !records.at(key)!.deleted)
      namesByPath.set(path, (namesByPath.get(path) ?? new Set<string>()).add(name!));
  }
  const found = new Map<string, Dependent>();
  for (const [path, names] of [...namesByPath].sort(([a], [b]) => (a < b ? -1 : 1))) {
    // Other programs have keys named "config" and "leader" too, but "initialize" has PostgreSQL's system identifier.
    if (!names.has("initialize") || names.size < 2) continue;
    if (!/^\d*$/.test(database.value(records.at(`${path}/initialize`)!).toString("latin1"))) continue;
    const scope = path.replace(/^(\/.+\/.+)\/\d+$/, "$1");
    const slash = scope.lastIndexOf("/");
    found.set(scope, { kind: "patroni", name: scope.slice(slash + 1), namespace: scope.slice(0, slash) || "/" });
  }
  return [...found.values()];
}
