/** Takes out of an object's reversal what would destroy data or be refused, unless the user has chosen it. */
import { someOf } from "../extract/notes.ts";
import { type Field, fieldText, withFields } from "../fields/compare.ts";
import { hazardOf, type Reversal, safeguardsOf } from "../fields/hazards.ts";
import { immutableAmong } from "../fields/immutable.ts";
import { pathText } from "../fields/path.ts";
import { changedContent, jsonSchemaFor } from "../fields/versions.ts";
import { DEFINITIONS } from "../objects/resources.ts";
import { changedApplyRecords, LAST_APPLIED_FIELD } from "./appliers.ts";
import type { Draft } from "./draft.ts";
import { lossesOf } from "./losses.ts";
import type { FinalUpdate, Update } from "./outcome.ts";
import { revertOwnership } from "./ownership.ts";

/** The way out for an immutable field of these, whose deletion destroys more than a new object can replace. */
const NOT_REPLACED = new Map([
  ["persistentvolumeclaims", "Create another claim, and copy the data to it. Deleting this claim can delete its data."],
  ["persistentvolumes", "Create another volume. Deleting this volume can delete its data."],
  [DEFINITIONS, "Only a new definition can have the earlier value, and deleting this one deletes all its objects."],
  ["nodes", "Drain the node, delete it, and let it register again."],
]);

export async function holdBack(update: Update, draft: Draft): Promise<Update> {
  const { name, now, schema } = update;
  const reversal = { ...update, backup: draft.backup, lookup: draft.lookup };
  const isDeclined = (field: Field): boolean => {
    const hazard = hazardOf(reversal, field);
    return !!hazard && !draft.offer(name, { kind: "destructive", field: pathText(hazard.path), reason: hazard.text });
  };
  const safe = keeping(update, changedContent(now, update.target, schema).filter(isDeclined));

  const jsonSchema = jsonSchemaFor(draft.backup.objects, name.key, now);
  const immutable = immutableAmong(changedContent(now, safe.target, schema), now, safe.target, jsonSchema);
  const replaces = immutable.length > 0 && (await isReplacementChosen(update, immutable, draft));
  return replaces ? { ...safe, action: "replace" } : keeping(safe, immutable);
}

/** The same update, except that these fields stay as they are. */
export function keeping(update: Update, fields: readonly Field[]): Update {
  if (fields.length === 0) return update;
  // The next client-side apply needs the annotation to remove what stays of the change.
  return { ...update, target: withFields(update.target, [...fields, LAST_APPLIED_FIELD], update.now) };
}

/** @returns undefined if nothing is left to change */
export function finalUpdate(update: Update, { backup, lookup }: Draft): FinalUpdate | undefined {
  const { now, target, schema, reverts } = update;
  const changed = changedContent(now, target, schema);
  if (reverts.length > 0) revertOwnership(target, reverts);
  const fields = changed.length > 0 ? changed : changedApplyRecords(now, target);
  if (fields.length === 0) return undefined;
  return { ...update, fields, safeguards: safeguardsOf({ ...update, backup, lookup }, changed) };
}

async function isReplacementChosen(
  { name }: Pick<Reversal, "name">,
  immutable: readonly Field[],
  draft: Draft,
): Promise<boolean> {
  const list = someOf(immutable.map(fieldText));
  const wayOut = NOT_REPLACED.get(name.resource);
  if (wayOut !== undefined) {
    draft.leaveAlone(name, `immutable in ${list}. ${wayOut}`);
    return false;
  }
  const cost =
    name.resource === "statefulsets.apps"
      ? ["Its Pods and claims stay, and the new StatefulSet adopts those that its selector matches."]
      : (await lossesOf(name, draft)).sentences;
  const reason = [
    `The API server does not allow this change of ${list}.`,
    "Choosing this deletes the object and creates it again, so it is missing for a moment.",
    ...cost,
  ].join(" ");
  return draft.offer(name, { kind: "immutable", field: "immutable", reason });
}
