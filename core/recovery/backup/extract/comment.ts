/** Text for the comments that an export's commands read. A line break of any kind would end such a comment. */
import type { BackupObjectName } from "../../../contract/backups/report.ts";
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

/** The export's path, in the shell that runs its commands. */
export const FILE = '"$0"';

/** Runs the command for each comment with that marker, and fails if any run failed. @param read splits a comment */
export function commentLoop(marker: string, read: string, command: string): string {
  return `sed -n 's/^${marker}//p' ${FILE} | (while ${read}; do ${command} || failed=1; done; exit $failed)`;
}

/**
 * Sends the merge patch of each such comment. printf is built into the shell, so no value is in a process's arguments.
 * @param before and `options` are "", or end with a space
 */
export function patchLoop(marker: string, before: string, options = ""): string {
  return commentLoop(
    marker,
    "IFS=/ read -r ns type name patch",
    `${before}printf %s "$patch" | kubectl patch --type=merge --patch-file /dev/stdin ${options}${OBJECT_IN_LOOP}`,
  );
}
