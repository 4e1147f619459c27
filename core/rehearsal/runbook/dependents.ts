/** What to pause before etcd is stopped or rolled back, for the clients that the backup shows. */
import type { Dependent } from "../../contract/rehearsal.ts";
import { code } from "../procedure/markdown.ts";
import { quote } from "../procedure/shell.ts";

const PATRONI_PAUSE = "https://patroni.readthedocs.io/en/latest/pause.html";
const CLUSTERCTL_MOVE = "https://cluster-api.sigs.k8s.io/clusterctl/commands/move";

/** A management cluster can have hundreds. */
function namesOf(dependents: readonly Dependent[]): string {
  const names = dependents.map(({ namespace, name }) => code(`${namespace.replace(/\/$/, "")}/${name}`));
  return names.slice(0, 5).join(", ") + (names.length > 5 ? ` and ${names.length - 5} more` : "");
}

function patroni(clusters: readonly Dependent[]): string[] {
  const scope = clusters.length === 1 ? quote(clusters[0]!.name) : "SCOPE";
  const ctl = (command: string): string => code(`patronictl -c CONFIG ${command} -- ${scope}`);
  return [
    `**Patroni** (${namesOf(clusters)}) demotes the PostgreSQL primary when it cannot renew its leader key, unless it is [paused](${PATRONI_PAUSE}).`,
    `- Before: ${ctl("pause --wait")}\n- Afterward: ${ctl("resume --wait")}`,
  ];
}

function clusterApi(clusters: readonly Dependent[]): string[] {
  return [`**Cluster API** (${namesOf(clusters)}): [set \`spec.paused\`](${CLUSTERCTL_MOVE}) on each Cluster.`];
}

/** @returns Markdown blocks without a heading */
export function pauseFirst(dependents: readonly Dependent[]): string[] {
  return Object.entries({ patroni, "cluster-api": clusterApi }).flatMap(([kind, blocks]) => {
    const ofKind = dependents.filter((one) => one.kind === kind);
    return ofKind.length === 0 ? [] : blocks(ofKind);
  });
}
