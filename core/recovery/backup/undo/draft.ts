/** Collects the parts of a plan, and knows what the user has chosen. */
import type { BackupObjectName } from "../../../contract/backups/report.ts";
import type { UndoChoice, UndoPlan, UndoStep } from "../../../contract/backups/undo.ts";
import { BackupError } from "../../etcd-files/index.ts";
import { nameOf } from "../../findings/index.ts";
import type { Backup } from "../backup.ts";
import { Lookup } from "../extract/lookup.ts";
import { inNamespace, Notes, someOf } from "../extract/notes.ts";
import { writeText } from "../fields/writes.ts";
import type { UndoRequest } from "./request.ts";

export type Offer = Pick<UndoChoice, "kind" | "field" | "reason" | "values">;

const nameOnly = ({ key, resource, namespace, name }: BackupObjectName): BackupObjectName => ({
  key,
  resource,
  namespace,
  name,
});

/** "configmaps/settings in shop" */
export const subjectOf = (name: BackupObjectName): string => inNamespace(nameOf(name), name.namespace);

/** Choosing a conflict in the same field, or all conflicts of the object, must not also choose these. */
const SUFFIXES: Partial<Record<Offer["kind"], string>> = { destructive: "data-loss", breaking: "breaking" };

function idOf(name: BackupObjectName, { kind, field }: Pick<Offer, "kind" | "field">): string {
  const objectId = `${name.namespace && `${name.namespace}/`}${nameOf(name)}`;
  return [objectId, field || [], SUFFIXES[kind] ?? []].flat().join(":");
}

export class Draft {
  readonly notes = new Notes();
  readonly warnings = new Set<string>();
  readonly lookup: Lookup;
  private readonly choices = new Map<string, UndoChoice>();
  private readonly leftAlone = new Map<string, UndoPlan["leftAlone"][number]>();
  private readonly unreadable: UndoPlan["leftAlone"][number][] = [];
  private readonly related = new Set<number>();
  private readonly unused: Set<string>;

  constructor(
    readonly backup: Backup,
    readonly request: UndoRequest,
  ) {
    this.lookup = new Lookup(backup.objects);
    this.unused = new Set(request.force);
  }

  /** A later offer replaces an earlier offer for the same field. @returns whether the user has chosen it */
  offer(name: BackupObjectName, offer: Offer): boolean {
    const id = idOf(name, offer);
    const given = this.given(name, offer);
    for (const one of given) this.unused.delete(one);
    const chosen = given.length > 0 || (offer.kind === "creation" && this.request.deleteCreated === true);
    this.choices.set(id, { ...nameOnly(name), id, ...offer, chosen });
    return chosen;
  }

  /** The IDs with which the user has chosen an offer. */
  given(name: BackupObjectName, offer: Offer): string[] {
    const ids = [idOf(name, offer), ...(offer.kind === "conflict" ? [idOf(name, { ...offer, field: "*" })] : [])];
    return (this.request.force ?? []).filter((one) => ids.includes(one));
  }

  /** Removes an open conflict that has become a part of another offer. */
  withdraw(name: BackupObjectName, field: string): void {
    const id = idOf(name, { kind: "conflict", field });
    if (this.choices.get(id)?.chosen === false) this.choices.delete(id);
  }

  isUnreadable(key: string): boolean {
    return this.unreadable.some((one) => one.key === key);
  }

  /** @param reason continues the sentence "<object> is ..." */
  leaveAlone(name: BackupObjectName, reason: string): void {
    this.leftAlone.set(`${name.key} ${reason}`, { ...nameOnly(name), reason });
  }

  cannotRead(name: BackupObjectName, problem: string): void {
    this.unreadable.push({ ...nameOnly(name), reason: problem });
  }

  /** Lists changes that belong to the undo, but are not selected. @returns a clause that says how to add them */
  adviseAdding(revisions: readonly number[]): string {
    for (const revision of revisions) this.related.add(revision);
    return this.backup.worded({
      cli: `add ${revisions.map((revision) => `--change ${revision}`).join(" ")}`,
      ui: `add ${revisions.map((revision) => `revision ${revision}`).join(" and ")} to this undo`,
    });
  }

  writeText(key: string, revision: number): string {
    return writeText(this.request.describe, key, revision);
  }

  /** @throws BackupError if the user has chosen something that was not offered */
  finish(steps: readonly UndoStep[]): Omit<UndoPlan, "script"> {
    const [unknown] = this.unused;
    const offered = [...this.choices.keys()];
    if (unknown !== undefined)
      throw new BackupError(
        "invalid",
        `the plan has no choice "${unknown}"; it has ${offered.length === 0 ? "none" : someOf(offered)}`,
      );
    return {
      changes: this.request.changes.map(({ isNamed: _, ...change }) => change),
      steps: steps.map((step) => ({ ...nameOnly(step), action: step.action, fields: step.fields, diff: step.diff })),
      choices: [...this.choices.values()],
      leftAlone: [...this.unreadable, ...this.leftAlone.values()],
      unreadable: this.unreadable.length,
      warnings: [...this.warnings],
      notes: this.notes.all(true),
      related: [...this.related].sort((a, b) => a - b),
    };
  }
}
