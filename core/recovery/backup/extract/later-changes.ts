/** Names the later changes that applying an export of an earlier moment would revert. */
import { formatCount } from "../../../base/text/numbers.ts";
import { nameOf } from "../../findings/index.ts";
import type { KubeObject, Schema } from "../../../kubernetes/schema/index.ts";
import { sameJson } from "../../../kubernetes/server/objects/kube-object.ts";
import { HISTORY, type Worded } from "../advice.ts";
import { changedFields, type Field, fieldText, readField } from "../fields/compare.ts";
import { hazardOf } from "../fields/hazards.ts";
import { immutableAmong } from "../fields/immutable.ts";
import { contentOf, jsonSchemaFor, versionsSince } from "../fields/versions.ts";
import { type DescribeWrite, writeText } from "../fields/writes.ts";
import type { ObjectEntry } from "../objects/object-store.ts";
import { clean, withoutAssigned } from "./clean.ts";
import { lastState } from "./deletion.ts";
import { inNamespace, Notes, someOf, type Topic } from "./notes.ts";
import type { Timeline } from "./timeline.ts";

const LINES_MAX = 100;
const FIELDS_MAX = 20;

const mustBeDeleted = (list: string): string =>
  `Applying fails for these, because a field is immutable: ${list}. Such an object must be deleted first, and ` +
  "Kubernetes then deletes what it owns.";
const IMMUTABLE: Worded<Topic> = {
  cli: (list) => `${mustBeDeleted(list)} "backup undo" says what that is, and can replace the object.`,
  ui: (list) => `${mustBeDeleted(list)} An undo on the History tab says what that is, and can replace the object.`,
};
const NOT_COMPARED: Topic = (list) =>
  `Not checked which later changes of these are reverted, because a later value is unreadable: ${list}.`;

export class LaterChanges {
  private readonly lines: { readonly key: string; readonly revision: number; readonly text: string }[] = [];

  constructor(
    private readonly timeline: Timeline,
    private readonly notes: Notes,
    private readonly describe: DescribeWrite | undefined,
  ) {}

  /** @param entry in its exported state */
  add(entry: ObjectEntry): void {
    const { backup, revision: moment } = this.timeline;
    const { key, namespace, record } = entry;
    const newest = lastState(backup, key, backup.summary.revision)!;
    const subject = inNamespace(nameOf(entry), namespace);
    if (newest.began > moment && !this.isTakenAlong(entry, newest.began))
      this.lines.push({ key, revision: newest.began, text: `the deletion of ${subject}` });
    if (newest.entry.record.revision <= record.revision) return;
    const versions = versionsSince(backup, key, record.revision + 1);
    if ("problem" in versions) return this.notes.within(namespace).about(NOT_COMPARED, nameOf(entry));
    const { writes, schema } = versions;
    const [then, now] = [
      writes[0]!.before!,
      writes.findLast((one) => one.revision === newest.entry.record.revision)!.after!,
    ];
    const fields = appliedChanges(entry.resource, now, then, schema);
    let last = then;
    for (const { revision, after } of writes) {
      if (after === undefined) continue;
      const touched = fields.filter((field) => !sameJson(readField(last, field), readField(after, field)));
      if (touched.length > 0)
        this.lines.push({ key, revision, text: `${someOf(touched.map(fieldText), FIELDS_MAX)} of ${subject}` });
      last = after;
    }
    if (newest.began === 0) this.noteObstacles(entry, now, then, fields);
  }

  /** Call it once, after all objects have been added. */
  note(): void {
    const lines = this.lines.toSorted((a, b) => a.revision - b.revision);
    if (lines.length === 0) return;
    const { backup } = this.timeline;
    for (const { key, revision, text } of lines.slice(0, LINES_MAX))
      this.notes.add(`Applying reverts the later change at ${writeText(this.describe, key, revision)}: ${text}.`);
    if (lines.length > LINES_MAX)
      this.notes.add(
        `Applying also reverts ${formatCount(lines.length - LINES_MAX)} more changes. ${backup.worded(HISTORY)} lists them ${backup.worded({ cli: "with --since", ui: "from revision" })} ${lines[LINES_MAX]!.revision}.`,
      );
    this.notes.add(
      `Applying also overwrites what has changed since the copy. To revert only one change, ${backup.worded({ cli: 'use "backup undo"', ui: "undo it on the History tab" })}.`,
    );
  }

  /** The deletion of a namespace or a definition is one change, however many objects it took. */
  private isTakenAlong({ namespace, resource }: ObjectEntry, began: number): boolean {
    const { backup } = this.timeline;
    return [this.timeline.namespace(namespace), this.timeline.definition(resource)].some((state) => {
      const start = state && lastState(backup, state.entry.key, began)!.began;
      return start !== undefined && start > 0;
    });
  }

  private noteObstacles(entry: ObjectEntry, now: KubeObject, target: KubeObject, fields: readonly Field[]): void {
    const { backup, lookup } = this.timeline;
    const notes = this.notes.within(entry.namespace);
    const immutable = immutableAmong(fields, now, target, jsonSchemaFor(backup.objects, entry.key, now));
    if (immutable.length > 0)
      notes.about(backup.worded(IMMUTABLE), `${nameOf(entry)} (${someOf(immutable.map(fieldText))})`);
    for (const field of fields) {
      const hazard = hazardOf({ backup, lookup, name: entry, now, target }, field);
      if (hazard !== undefined)
        notes.add(`Applying ${inNamespace(nameOf(entry), entry.namespace)} can destroy data. ${hazard.text}`);
    }
  }
}

/** The fields in which two versions differ, apart from what the cluster assigns, which no export changes. */
export function appliedChanges(resource: string, from: KubeObject, to: KubeObject, schema: Schema): Field[] {
  const [first, second] = [from, to].map((object) => {
    const copy = structuredClone(contentOf(object));
    clean(resource, copy, new Notes());
    return withoutAssigned(resource, copy);
  });
  return changedFields(first, second, schema);
}
