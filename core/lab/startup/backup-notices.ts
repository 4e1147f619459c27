/** What a lab that holds a copy of a user's backup says when it is opened. */
import type { LabShape } from "../../contract/labs/state.ts";
import type { PublishedPort } from "../published-ports.ts";

export function backupNotices({ rehearsal }: LabShape, published: readonly PublishedPort[] = []): string[] {
  if (rehearsal !== true) return [];
  const ports =
    "the published ports can make that data reachable from other computers, for anyone with a client certificate of this lab";
  return [
    "this lab holds a full copy of the data in a backup, including its Secrets, until you delete the lab",
    ...(published.length > 0 ? [ports] : []),
  ];
}
