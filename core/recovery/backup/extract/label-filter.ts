/** Applies a label selector to the state in which an object would be exported. */
import { ApiError } from "../../../kubernetes/server/api-error.ts";
import { parseLabelSelector } from "../../../kubernetes/server/objects/selector-text.ts";
import { type LabelSelector, matchesLabels } from "../../../kubernetes/server/objects/selectors.ts";
import { BackupError } from "../../etcd-files/index.ts";
import type { Backup } from "../backup.ts";
import { lastObject } from "./deletion.ts";

/** An unreadable object passes, so that the export reports it as missing. @throws BackupError */
export function labelFilter(backup: Backup, text: string): (key: string, revision: number) => boolean {
  const selector = parse(text);
  return (key, revision) => {
    if (selector.length === 0) return true;
    const object = lastObject(backup, key, revision);
    return object === undefined || matchesLabels(selector, object.metadata.labels);
  };
}

function parse(text: string): LabelSelector {
  if (text !== "" && text.trim() === "") throw new BackupError("invalid", "the selector is blank");
  try {
    return parseLabelSelector(text);
  } catch (error) {
    throw error instanceof ApiError ? new BackupError("invalid", `the selector is not valid: ${error.message}`) : error;
  }
}
