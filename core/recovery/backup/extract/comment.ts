/** Text for the comments that the printed commands read. A line break of any kind would end such a comment. */
import type { BackupObjectName } from "../../../contract/backups.ts";
import { jsonText } from "../../../kubernetes/schema/json-text.ts";

export function fitsInComment(text: string): boolean {
  return !/[^ -~]/.test(text);
}

/** In printable ASCII. */
export function commentJson(value: unknown): string {
  return jsonText(value).replace(
    /[^ -~]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

/** The type for kubectl. A patch is valid only for the version of the API in which it was computed. */
export function typeIn(resource: string, apiVersion: string): string {
  const [version, group] = apiVersion.split("/").reverse();
  return group === undefined ? resource : `${resource.split(".")[0]}.${version}.${group}`;
}

/** @returns NAMESPACE/TYPE/NAME, or undefined if `patchLoop` could not read that */
export function commentTarget({ namespace, resource, name }: BackupObjectName, apiVersion: string): string | undefined {
  const type = typeIn(resource, apiVersion);
  const words = [namespace, type, name];
  const fits = !type.startsWith("-") && words.every((word) => fitsInComment(word) && !word.includes("/"));
  return fits ? words.join("/") : undefined;
}

export const patchComment = (marker: string, target: string, patch: unknown): string =>
  `${marker}${target}/${commentJson(patch)}\n`;

export const OBJECT_IN_LOOP = '-n "$ns" "$type/$name"';

/**
 * Sends the merge patch of each such comment. printf is built into the shell, so no value is in a process's arguments.
 * @param file a shell word @param before and `options` are "", or end with a space
 */
export function patchLoop(marker: string, file: string, before: string, options = ""): string {
  return (
    `sed -n 's/^${marker}//p' ${file} | while IFS=/ read -r ns type name patch; do ${before}` +
    `printf %s "$patch" | kubectl patch --type=merge --patch-file /dev/stdin ${options}${OBJECT_IN_LOOP}; done`
  );
}
