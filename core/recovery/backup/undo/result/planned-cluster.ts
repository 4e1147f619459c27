/** The copy's latest state, with the steps of a plan applied to it in memory. */
import type { BackupObjectName } from "../../../../contract/backups/report.ts";
import type { KubeObject } from "../../../../kubernetes/schema/index.ts";
import { textAt } from "../../../../kubernetes/server/objects/kube-object.ts";
import { controllerOf } from "../../extract/left-out.ts";
import { DEFINITIONS } from "../../objects/resources.ts";
import type { Draft } from "../draft.ts";
import type { Proposal } from "../outcome.ts";

export interface NamedObject {
  readonly name: BackupObjectName;
  readonly object: KubeObject;
}

export class PlannedCluster {
  /** by key. Only a default ServiceAccount has two steps. */
  private readonly steps = new Map<string, Proposal[]>();
  private readonly stored = new Map<string, KubeObject | undefined>();
  private readonly listed = new Map<string, readonly BackupObjectName[]>();

  constructor(
    readonly draft: Draft,
    proposals: readonly Proposal[],
  ) {
    for (const one of proposals) this.steps.set(one.name.key, [...(this.steps.get(one.name.key) ?? []), one]);
  }

  get proposals(): Proposal[] {
    return [...this.steps.values()].flat();
  }

  /** The last step for that key. */
  stepOf(key: string): Proposal | undefined {
    return this.steps.get(key)?.at(-1);
  }

  /** Replaces the last step for its object. */
  set(proposal: Proposal): void {
    const { key } = proposal.name;
    this.steps.set(key, [...(this.steps.get(key) ?? []).slice(0, -1), proposal]);
  }

  drop(key: string): void {
    this.steps.delete(key);
  }

  /** Also true of an object that cannot be read. */
  has(key: string): boolean {
    const step = this.stepOf(key);
    if (step !== undefined) return step.action !== "delete";
    const exists = this.draft.backup.objects.entry(key)?.deletedAt === 0;
    return exists && this.inCopy(key)?.metadata.deletionTimestamp === undefined;
  }

  /** @returns undefined if it does not exist, or cannot be read. Do not change it. */
  object(key: string): KubeObject | undefined {
    const step = this.stepOf(key);
    if (step !== undefined && "target" in step) return step.target;
    return this.has(key) ? this.inCopy(key) : undefined;
  }

  /** Before the plan. */
  inCopy(key: string): KubeObject | undefined {
    if (!this.stored.has(key)) {
      const { objects } = this.draft.backup;
      const entry = objects.entry(key);
      this.stored.set(key, entry?.deletedAt === 0 ? objects.read(entry.record).object : undefined);
    }
    return this.stored.get(key);
  }

  /** Every object of the resource that the history has. Ask `has` whether it exists. @param namespace undefined: all */
  names(resource: string, namespace?: string): readonly BackupObjectName[] {
    const id = `${resource} ${namespace}`;
    if (!this.listed.has(id)) this.listed.set(id, this.draft.backup.objects.list(resource, { namespace, show: "all" }));
    return this.listed.get(id)!;
  }

  definitionOf(resource: string): KubeObject | undefined {
    const entry = this.draft.lookup.find(DEFINITIONS, "", resource, this.draft.backup.summary.revision);
    return entry && this.object(entry.key);
  }

  /** Whether Kubernetes deletes it together with an object that the plan deletes. */
  goesWithAnother({ name, object }: NamedObject): boolean {
    const { lookup, backup } = this.draft;
    const { revision } = backup.summary;
    const owner = controllerOf(object);
    return [
      lookup.find("namespaces", "", name.namespace, revision),
      lookup.find(DEFINITIONS, "", name.resource, revision),
      lookup.findByKind(owner, name.namespace, textAt(owner, "name"), revision),
    ].some((entry) => entry !== undefined && this.stepOf(entry.key)?.action === "delete");
  }
}
