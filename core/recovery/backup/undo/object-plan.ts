/** Decides what becomes of one object, from its selected changes and from all its other writes since. */
import type { BackupObjectName } from "../../../contract/backups/report.ts";
import { nameOf } from "../../findings/index.ts";
import type { KubeObject, Schema } from "../../../kubernetes/schema/index.ts";
import { textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { appliedChanges } from "../extract/later-changes.ts";
import type { Topic } from "../extract/notes.ts";
import type { Field } from "../fields/compare.ts";
import { changedContent, type ObjectWrite, versionsSince } from "../fields/versions.ts";
import { managersOf, owns } from "./appliers.ts";
import { type Draft, subjectOf } from "./draft.ts";
import { holdBack } from "./hold-back.ts";
import { lossesOf } from "./losses.ts";
import type { Proposal } from "./outcome.ts";
import { removeDropped, revertOwnership } from "./ownership.ts";
import type { SelectedChange } from "./request.ts";
import { type Revert, revertWrite } from "./revert.ts";

/** K3s and MicroK8s (kubelite) run all these components in one program. */
const CONTROLLERS = /^(kube-(controller-manager|scheduler|apiserver)|kubelet|k3s|kubelite)$/;

const BY_CONTROLLERS: Topic = (list) =>
  `The writes of Kubernetes' controllers to these are left to those controllers: ${list}.`;

export type Selected = Pick<SelectedChange, "revision" | "change" | "manager" | "isNamed">;

const isGone = (object: KubeObject | undefined): boolean =>
  object === undefined || object.metadata.deletionTimestamp !== undefined;
const isDeletion = ({ before, after }: ObjectWrite): boolean => !isGone(before) && isGone(after);

/** @param selected oldest first @returns undefined if it stays as it is */
export async function planObject(
  name: BackupObjectName,
  selected: readonly Selected[],
  draft: Draft,
): Promise<Proposal | undefined> {
  const versions = versionsSince(draft.backup, name.key, selected[0]!.revision);
  if ("problem" in versions) return void draft.cannotRead(name, versions.problem);
  return new ObjectPlan(name, versions.writes, versions.schema, selected, draft).propose();
}

class ObjectPlan {
  private readonly selected: ReadonlyMap<number, Selected>;
  private readonly now: KubeObject | undefined;

  constructor(
    private readonly name: BackupObjectName,
    private readonly writes: readonly ObjectWrite[],
    private readonly schema: Schema,
    selected: readonly Selected[],
    private readonly draft: Draft,
  ) {
    this.selected = new Map(selected.map((one) => [one.revision, one]));
    const newest = writes.at(-1)!.after;
    this.now = isGone(newest) ? undefined : newest;
  }

  async propose(): Promise<Proposal | undefined> {
    const { name, now, draft, schema } = this;
    const [first] = this.writes as [ObjectWrite];
    if (first.before === undefined) return this.undoCreation(first);
    if (isGone(first.before)) return void draft.leaveAlone(name, "in a deletion that began before this change");
    let target = structuredClone(now);
    const reverts: Revert[] = [];
    for (const write of this.writes.toReversed()) {
      if (!this.selected.has(write.revision) || isGone(write.before)) continue;
      if (target === undefined) {
        target = this.lastState(write);
        // Only a deletion brings the object back.
        if (isDeletion(write) || target === undefined) continue;
      }
      const revert = isDeletion(write) ? this.replacement(write) : this.change(write);
      if (revert === undefined) continue;
      revertWrite(target, revert, draft);
      removeDropped(target, revert, schema);
      reverts.push(revert);
    }
    if (target === undefined) return undefined;
    if (now !== undefined) return holdBack({ action: "revert", name, now, target, schema, reverts }, draft);
    revertOwnership(target, reverts);
    return { action: "create", name, target };
  }

  /** For an object that is gone. @returns its state before the deletion that this write began, or that followed it */
  private lastState(write: ObjectWrite): KubeObject | undefined {
    const { name, draft } = this;
    const last = this.writes.findLast(isDeletion)!;
    const when = draft.writeText(name.key, last.revision);
    if (!isDeletion(write)) return void draft.leaveAlone(name, `gone, because it was deleted at ${when}`);
    const reason = `It was created again, and deleted again at ${when}.`;
    const isWanted = last === write || draft.offer(name, { kind: "conflict", field: "", reason });
    return isWanted ? structuredClone(write.before) : undefined;
  }

  private change(write: ObjectWrite): Revert | undefined {
    const [before, after] = [write.before!, write.after!];
    const { manager, isNamed } = this.selected.get(write.revision)!;
    const fields = changedContent(before, after, this.schema);
    if (!isNamed && isByController(manager, write, fields))
      return void this.draft.notes.within(this.name.namespace).about(BY_CONTROLLERS, nameOf(this.name));
    return { name: this.name, before, after, now: this.now, fields, later: this.laterThan(write) };
  }

  /** The object was deleted and then created again, which together is a change of its fields. */
  private replacement(deletion: ObjectWrite): Revert | undefined {
    const { name, draft } = this;
    const creation = this.writes.find(({ revision, before }) => revision > deletion.revision && before === undefined)!;
    const [before, after] = [deletion.before!, creation.after!];
    const when = draft.writeText(name.key, creation.revision);
    const volume = textAt(before, "spec.volumeName");
    if (name.resource === "persistentvolumeclaims" && volume !== textAt(this.now, "spec.volumeName"))
      return void draft.leaveAlone(
        name,
        `another claim since ${when}, which does not have the data of its earlier volume ${volume}`,
      );
    const fields = appliedChanges(name.resource, before, after, this.schema);
    const reason = `It was created again at ${when}, with other content. Choosing this gives it the content from before its deletion.`;
    const isWanted =
      fields.length === 0 ||
      this.selected.has(creation.revision) ||
      draft.offer(name, { kind: "conflict", field: "", reason });
    if (isWanted) return { name, before, after, now: this.now, fields, later: this.laterThan(creation) };
    draft.notes.add(
      `${subjectOf(name)} was deleted and created again. If both were a part of the mistake, ${draft.adviseAdding([creation.revision])}.`,
    );
    return undefined;
  }

  private async undoCreation(creation: ObjectWrite): Promise<Proposal | undefined> {
    const { name, now, draft } = this;
    const { manager, isNamed } = this.selected.get(creation.revision)!;
    if (now === undefined || (!isNamed && CONTROLLERS.test(manager))) return undefined;
    const edit = this.laterThan(creation).findLast((write) => {
      const { revision, before, after } = write;
      if (before === undefined || after === undefined) return true;
      const fields = changedContent(before, after, this.schema);
      return fields.length > 0 && !isByController(draft.request.describe(name.key, revision).manager, write, fields);
    });
    const losses = await lossesOf(name, draft);
    const reason = [
      "Undoing its creation deletes it.",
      ...(edit === undefined ? [] : [`It was written again at ${draft.writeText(name.key, edit.revision)}.`]),
      ...losses.sentences,
    ].join(" ");
    const kind = losses.canLoseData ? "destructive" : edit === undefined ? "creation" : "conflict";
    return { action: "delete", name, now, offer: { kind, field: "", reason } };
  }

  private laterThan({ revision }: ObjectWrite): ObjectWrite[] {
    return this.writes.filter((one) => one.revision > revision && !this.selected.has(one.revision));
  }
}

/** A second write within one second shows no manager, but the fields still show who owns them. */
function isByController(manager: string, { before, after }: ObjectWrite, fields: readonly Field[]): boolean {
  if (manager !== "") return CONTROLLERS.test(manager);
  const controllers = [before, after].flatMap(managersOf).filter((one) => CONTROLLERS.test(one.manager ?? ""));
  return fields.length > 0 && fields.every(({ path }) => controllers.some((one) => owns(one, path)));
}
