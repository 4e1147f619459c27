/** Recognizes a backup and its cluster, whatever the file's name or compression is, and with or without keys. */
import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import type { Backup } from "../../backup/index.ts";
import type { Task } from "../../etcd-files/index.ts";
import { identityOf } from "../identity.ts";

export interface RehearsalSubject {
  /** the SHA-256 of the database, in hexadecimal */
  readonly database: string;
  /** the UID of kube-system, or else the member IDs; "" if the backup has neither */
  readonly cluster: string;
  readonly namespaces: readonly string[];
}

/** @throws a system error, or the signal's reason */
export async function readRehearsalSubject(backup: Backup, task: Task = {}): Promise<RehearsalSubject> {
  const { uid, memberIds } = identityOf(backup);
  return {
    database: backup.database.digest.computed || (await hashOf(backup.input.databasePath, task)),
    cluster: uid || memberIds.toSorted().join(),
    namespaces: backup.objects.list("namespaces").map(({ name }) => name),
  };
}

async function hashOf(path: string, { signal }: Task): Promise<string> {
  const hash = createHash("sha256");
  for await (const chunk of createReadStream(path, { signal, highWaterMark: 1024 * 1024 }))
    hash.update(chunk as Buffer);
  return hash.digest("hex");
}
