/** Values as errors show them: the JSON of Go's types, in which maps are sorted and empty collections are null. */
import { type Json, part } from "./findings.ts";

export const strings = (value: unknown): unknown => (Array.isArray(value) && value.length > 0 ? value : null);

export function labelMap(labels: Json): Json | null {
  const entries = Object.entries(labels).sort(([a], [b]) => (a < b ? -1 : 1));
  return entries.length === 0 ? null : Object.fromEntries(entries);
}

export function labelSelector(selector: Json): Json {
  const matchLabels = labelMap(part(selector, "matchLabels"));
  return { ...selector, ...(matchLabels !== null && { matchLabels }) };
}

export function roleRef(object: Json): Json {
  const { apiGroup = "", kind = "", name = "" } = part(object, "roleRef");
  return { APIGroup: apiGroup, Kind: kind, Name: name };
}
