/** Takes out of an object's reversal what would destroy data or be refused, unless the user has chosen it. */
import type { Schema } from "../../../kubernetes/schema/index.ts";
import { someOf } from "../extract/notes.ts";
import { canWrite, copyField, type Field, fieldText } from "../fields/compare.ts";
import { hazardOf, type Reversal, safeguardsOf } from "../fields/hazards.ts";
import { immutableAmong } from "../fields/immutable.ts";
import { pathText } from "../fields/path.ts";
import { changedContent, jsonSchemaFor } from "../fields/versions.ts";
import { DEFINITIONS } from "../objects/resources.ts";
import { LAST_APPLIED_FIELD } from "./appliers.ts";
import type { Draft } from "./draft.ts";
import { lossesOf } from "./losses.ts";
import type { Update } from "./outcome.ts";

/** The way out for an immutable field of these, whose deletion destroys more than a new object can replace. */
const NOT_REPLACED = new Map([
  ["persistentvolumeclaims", "Create another claim, and copy the data to it. Deleting this claim can delete its data."],
  ["persistentvolumes", "Create another volume. Deleting this volume can delete its data."],
  [DEFINITIONS, "Only a new definition can have the earlier value, and deleting this one deletes all its objects."],
  ["nodes", "Drain the node, delete it, and let it register again."],
]);

/** Changes `target`. */
export async function holdBack(
  subject: Pick<Reversal, "name" | "now" | "target"> & { readonly schema: Schema },
  draft: Draft,
): Promise<Update> {
  const { name, now, target, schema } = subject;
  const reversal = { ...subject, backup: draft.backup, lookup: draft.lookup };
  const keep = (fields: readonly Field[]): void => {
    for (const field of fields) if (canWrite(target, field)) copyField(target, field, now);
  };
  const isDeclined = (field: Field): boolean => {
    const hazard = hazardOf(reversal, field);
    return !!hazard && !draft.offer(name, { kind: "destructive", field: pathText(hazard.path), reason: hazard.text });
  };
  const wanted = changedContent(now, target, schema);
  keep(wanted.filter(isDeclined));

  const jsonSchema = jsonSchemaFor(draft.backup.objects, name.key, now);
  const immutable = immutableAmong(changedContent(now, target, schema), now, target, jsonSchema);
  const replaces = immutable.length > 0 && (await isReplacementChosen(subject, immutable, draft));
  if (!replaces) keep(immutable);

  const fields = changedContent(now, target, schema);
  // The next client-side apply needs the annotation to remove what stays of the change.
  if (fields.length < wanted.length) keep([LAST_APPLIED_FIELD]);
  return { action: replaces ? "replace" : "revert", ...subject, fields, safeguards: safeguardsOf(reversal, fields) };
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
