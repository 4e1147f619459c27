/** How the Your cluster view searches a backup, and selects the objects to export. */
import * as v from "valibot";
import { listUpTo, textUpTo } from "../../base/schema/fields.ts";
import type { Infer } from "../../base/schema/validate.ts";
import { KEY_CHARS_MAX, wholeNumber } from "../fields.ts";

const TARGETS_MAX = 500;

/** A key of a backup, or a part of a key. Unlike a lab's keys, it is sent as text. */
export const backupKey = textUpTo(KEY_CHARS_MAX);
export const backupKeys = listUpTo(backupKey, 50_000);

export const backupSearch = v.object({
  /** words that must all occur in the resource, namespace or name, in any case */
  text: textUpTo(1000),
  /** the name of an entry of `SizeReport.kinds`; "" for all */
  kind: backupKey,
  /** the name of an entry of that kind's `namespaces`; null for all */
  namespace: v.nullable(backupKey),
  show: v.picklist(["all", "existing", "deleted"]),
});
export type BackupSearch = Infer<typeof backupSearch>;

/** Objects as kubectl's arguments select them. */
const objectSelection = v.object({
  /** "" with `allNamespaces`, or for cluster-scoped types */
  namespace: backupKey,
  allNamespaces: v.optional(v.boolean()),
  /** Types as typed for kubectl, each with one name or none. Default: all types. */
  targets: v.optional(listUpTo(v.object({ type: backupKey, name: v.optional(backupKey) }), TARGETS_MAX)),
  /** a label selector */
  labels: v.optional(backupKey),
});
export type ObjectSelection = Infer<typeof objectSelection>;

/** Each kind of selection, by the field that identifies it. */
const SELECTIONS = {
  keys: v.object({ keys: backupKeys }),
  search: v.object({ search: backupSearch }),
  deletedAt: v.object({ deletedAt: wholeNumber }),
  prefixes: v.object({ prefixes: listUpTo(backupKey, TARGETS_MAX) }),
  helmRelease: v.object({ namespace: backupKey, helmRelease: backupKey }),
  namespace: objectSelection,
};

/** A union would take an invalid Helm release for the selection of its whole namespace. */
export const backupSelection = v.lazy(
  (value) =>
    Object.entries(SELECTIONS).find(([field]) => field in Object(value))?.[1] ??
    v.never("keys, prefixes, a search or a namespace"),
);
/** What `extract` selects, all matches of a search, or the keys that one revision deleted. */
export type BackupSelection = Infer<typeof backupSelection>;
