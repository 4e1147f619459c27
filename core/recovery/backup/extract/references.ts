/** Notes the objects that the exported ones name, and that are not in the file. */
import type { BackupObjectName } from "../../../contract/backups/report.ts";
import { nameOf } from "../../findings/index.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { referencesIn } from "../fields/references.ts";
import { leftOutByName } from "./left-out.ts";
import { checklist, inNamespace, type Notes, type Topic } from "./notes.ts";
import type { Timeline } from "./timeline.ts";

const IN_EVERY_CLUSTER =
  /^priorityclasses.*\/system-|^clusterroles.*\/(system:.*|cluster-admin|admin|edit|view)$|^serviceaccounts\/default$|^namespaces\/(default|kube-system)$/;

const NEEDED: Topic = (_, names) => `Not exported, but needed in the cluster: ${checklist(names)}.`;

type Reference = Omit<BackupObjectName, "key">;

const textOf = (reference: Reference): string => inNamespace(nameOf(reference), reference.namespace);

export class References {
  private readonly needed = new Set<string>();

  constructor(private readonly timeline: Timeline) {}

  /** @param object cleaned, so that only what is applied counts */
  collect({ namespace }: BackupObjectName, object: KubeObject): void {
    this.add({ resource: "namespaces", namespace: "", name: namespace });
    const { lookup, revision } = this.timeline;
    for (const { object: named, entry } of referencesIn(object, namespace, lookup, revision))
      if (entry === undefined || leftOutByName(entry) === undefined) this.add(named);
  }

  note(exported: readonly BackupObjectName[], notes: Notes): void {
    for (const object of exported) this.needed.delete(textOf(object));
    for (const text of [...this.needed].sort()) notes.about(NEEDED, text);
  }

  private add(reference: Reference): void {
    if (reference.name !== "" && !IN_EVERY_CLUSTER.test(nameOf(reference))) this.needed.add(textOf(reference));
  }
}
