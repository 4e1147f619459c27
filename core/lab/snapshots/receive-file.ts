/** A file of the user's comes to a host part by part, since a browser tells no paths. It gets its name when it is whole. */
import { appendFile, rename, stat, writeFile } from "node:fs/promises";
import type { HostFiles } from "../../userland/world.ts";
import { CommandError } from "../../contract/host.ts";
import type { SnapshotPart } from "../../contract/snapshots.ts";

/** @throws CommandError when a part is missing before this one; the system's error */
export async function receivePart(files: HostFiles, { path, offset, data, last }: SnapshotPart): Promise<void> {
  const growing = files.real(`${path}.part`);
  if (offset === 0) await writeFile(growing, "", { mode: 0o600 });
  const { size } = await stat(growing);
  if (size !== offset)
    throw new CommandError("failed", `${size} bytes of ${path} have come, and this part begins at ${offset}`);
  await appendFile(growing, Buffer.from(data, "base64"));
  if (last) await rename(growing, files.real(path));
}
