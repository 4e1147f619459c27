/** Passes a backup that the user picked or dropped to the backend: in place in the desktop app, else as an upload. */
import {
  BACKUP_UPLOAD_CHECK_PATH,
  BACKUP_UPLOAD_PATH,
  type BackupOpening,
} from "../../core/contract/backup-commands.ts";
import { text } from "../text/index.ts";

interface OpenOptions {
  readonly signal: AbortSignal;
  /** of the upload, in bytes; never called in the desktop app */
  onProgress(done: number, total: number): void;
}

/**
 * @returns the backup's ID, once the backend has begun to open it
 * @throws Error with a message for the user, or the signal's reason
 */
export async function openBackupFile(file: File, options: OpenOptions): Promise<string> {
  options.signal.throwIfAborted();
  const opening = await (window.quorumLabFiles?.openBackup(file) ?? upload(file, options));
  if ("error" in opening) throw new Error(opening.error);
  return opening.id;
}

async function upload(file: File, options: OpenOptions): Promise<BackupOpening> {
  try {
    await file.slice(0, 1).arrayBuffer();
  } catch {
    // A dropped directory is a File too.
    return { error: text.errors.unreadableFile };
  }
  const check = await post(`${BACKUP_UPLOAD_CHECK_PATH}?bytes=${file.size}`, null, options);
  if (check.status !== 204) return openingOf(check);
  const query = new URLSearchParams({ name: file.name, modified: String(file.lastModified) });
  return openingOf(await post(`${BACKUP_UPLOAD_PATH}?${query}`, file, options));
}

function openingOf({ status, response }: XMLHttpRequest): BackupOpening {
  // Without JSON, the server is gone or has another token.
  return (response as BackupOpening | null) ?? { error: text.errors[status === 0 ? "uploadFailed" : "disconnected"] };
}

/** Not `fetch`, which reports no upload progress. The browser streams the file from disk. */
function post(url: string, body: File | null, options: OpenOptions): Promise<XMLHttpRequest> {
  const { signal } = options;
  signal.throwIfAborted();
  return new Promise((resolve, reject) => {
    const request = new XMLHttpRequest();
    const abort = (): void => request.abort();
    signal.addEventListener("abort", abort);
    request.open("POST", url);
    request.responseType = "json";
    request.setRequestHeader("Authorization", `Bearer ${location.hash.slice(1)}`);
    request.upload.onprogress = ({ loaded, total }) => options.onProgress(loaded, total);
    request.onloadend = () => {
      signal.removeEventListener("abort", abort);
      if (signal.aborted) reject(signal.reason as Error);
      else resolve(request);
    };
    request.send(body);
  });
}
