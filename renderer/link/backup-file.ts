/** Passes a backup that the user picked or dropped to the backend: in place in the desktop app, else as an upload. */
import { BACKUP_UPLOAD_CHECK_PATH, BACKUP_UPLOAD_PATH, type BackupOpening } from "../../core/contract/backups/state.ts";
import { text } from "../text/index.ts";
import { isReadable, post, type UploadOptions } from "./upload.ts";

/**
 * @returns the backup's ID, once the backend has begun to open it
 * @throws Error with a message for the user, or the signal's reason
 */
export async function openBackupFile(file: File, options: UploadOptions): Promise<string> {
  options.signal.throwIfAborted();
  const opening = await (window.quorumLabFiles?.openBackup(file) ?? upload(file, options));
  if ("error" in opening) throw new Error(opening.error);
  return opening.id;
}

async function upload(file: File, options: UploadOptions): Promise<BackupOpening> {
  if (!(await isReadable(file))) return { error: text.errors.unreadableFile };
  await post(`${BACKUP_UPLOAD_CHECK_PATH}?bytes=${file.size}`, null, options);
  const query = new URLSearchParams({ name: file.name, modified: String(file.lastModified) });
  return (await post(`${BACKUP_UPLOAD_PATH}?${query}`, file, options)) as BackupOpening;
}
