/**
 * Uploads a user's file to a host in chunks, because a browser does not reveal file paths. The file gets its final name
 * when it is complete.
 */
import { appendFile, rename, stat, writeFile } from "node:fs/promises";
import type { HostFiles } from "../../userland/world.ts";
import { CommandError } from "../../contract/backend.ts";
import type { SnapshotPart } from "../../contract/snapshots.ts";

/** @throws CommandError if an earlier chunk is missing; a system error */
export async function receivePart(files: HostFiles, { path, offset, data, last }: SnapshotPart): Promise<void> {
  const growing = files.real(`${path}.part`);
  if (offset === 0) await writeFile(growing, "", { mode: 0o600 });
  const { size } = await stat(growing);
  if (size !== offset)
    throw new CommandError("failed", `received ${size} bytes of ${path}, but this chunk starts at ${offset}`);
  await appendFile(growing, Buffer.from(data, "base64"));
  if (last) await rename(growing, files.real(path));
}
