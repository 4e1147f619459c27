/** What to pause before etcd is stopped or rolled back, for the clients that the backup shows. */
import { code } from "../../../base/text/markdown.ts";
import type { Dependent } from "../../../contract/rehearsal/state.ts";
import { quote } from "../procedure/shell.ts";

const PATRONI_PAUSE = "https://patroni.readthedocs.io/en/latest/pause.html";
const HEALTH_CHECKS = "https://cluster-api.sigs.k8s.io/tasks/automated-machine-management/healthchecking";
/** A management cluster can have hundreds. */
const NAMES_MAX = 5;

function namesOf(dependents: readonly Dependent[]): string {
  const names = dependents.map(({ namespace, name }) => code(`${namespace.replace(/\/$/, "")}/${name}`));
  return (
    names.slice(0, NAMES_MAX).join(", ") + (names.length > NAMES_MAX ? ` and ${names.length - NAMES_MAX} more` : "")
  );
}

/** A word for the command if all have the same value, which no program may take for an option. */
function wordFor(dependents: readonly Dependent[], field: "name" | "namespace"): string {
  const [value = "", other] = new Set(dependents.map((one) => one[field]));
  return other !== undefined || value.startsWith("-") ? field.toUpperCase() : quote(value);
}

const bullets = (...items: readonly string[]): string => items.map((item) => `- ${item}`).join("\n");

function patroni(clusters: readonly Dependent[]): string[] {
  const ctl = (command: string): string => code(`patronictl -c CONFIG ${command} ${wordFor(clusters, "name")}`);
  return [
    `**Patroni** (${namesOf(clusters)}) makes PostgreSQL read-only when it cannot renew its leader key, unless failsafe mode is on or it is [paused](${PATRONI_PAUSE}). A restore also rolls back the leader key and the pause. For each cluster, with its \`patroni.yml\` as \`CONFIG\`:`,
    bullets(
      `**Before etcd stops:** ${ctl("pause --wait")}. Before a restore, then stop Patroni on every node; while paused, it leaves PostgreSQL running.`,
      `**After a restore:** pause again with ${ctl("edit-config --force -s pause=true")}, and only then start Patroni, first on the primary.`,
      `**To resume:** when ${ctl("list")} shows the real primary as the leader, ${ctl("resume --wait")}.`,
      `**If etcd is already down or refuses writes,** you cannot pause, because the pause is stored in etcd. Before a restore, find the last primary in Patroni's logs, and stop Patroni on every node, which stops PostgreSQL. Afterward, wait until ${ctl("list")} shows no members, so that the old leader key has expired. Start Patroni on the last primary, and on the others once it leads.`,
    ),
  ];
}

function clusterApi(clusters: readonly Dependent[]): string[] {
  const target = `-n ${wordFor(clusters, "namespace")} ${wordFor(clusters, "name")}`;
  const patch = (paused: boolean): string =>
    code(`kubectl patch clusters.cluster.x-k8s.io ${target} --type=merge -p '{"spec":{"paused":${paused}}}'`);
  return [
    `**Cluster API** (${namesOf(clusters)}) creates and deletes machines to match what etcd says, unless the Cluster is [paused](${HEALTH_CHECKS}#skipping-remediation). For each Cluster:`,
    bullets(
      `**Before etcd stops:** ${patch(true)}.`,
      "**Before a restore, or if etcd is already down,** that is not enough: `spec.paused` is in the restored data too, and the controllers act as soon as the API server answers. Block their access to the infrastructure's API and to the workload clusters first, for example with a firewall. Do not scale them to zero: they serve the webhook that must accept the patch.",
      "**After a restore:** pause again. Compare `kubectl get machines.cluster.x-k8s.io -A` with the machines that exist, and apply again what has changed since the backup, such as replicas and versions.",
      `**To resume:** lift the block, then ${patch(false)}.`,
    ),
  ];
}

/** @returns Markdown blocks without a heading */
export function pauseFirst(dependents: readonly Dependent[]): string[] {
  return Object.entries({ patroni, "cluster-api": clusterApi }).flatMap(([kind, blocks]) => {
    const ofKind = dependents.filter((one) => one.kind === kind);
    return ofKind.length === 0 ? [] : blocks(ofKind);
  });
}
