/** Passes inputs to the backend and saves what it salvaged: by path in the desktop app, and over HTTP in a browser. */
import {
  DIAGNOSIS_UPLOAD_PATH,
  SALVAGED_DOWNLOAD_PATH,
  SALVAGED_NAMES,
  type SalvagedFile,
  UPLOAD_ENTRIES_MAX,
  type UploadEntry,
} from "../../../../core/contract/diagnosis/commands.ts";
import { isReadable, post, type UploadOptions } from "../../../link/upload.ts";
import type { App } from "../../../state/app.svelte.ts";
import { diagnosisText as t } from "../../../text/diagnosis.ts";
import type { Source } from "./sources.ts";

/** @throws Error with a message for the user, or the signal's reason */
export async function sendSource(app: App, source: Source, options: UploadOptions): Promise<void> {
  if (window.quorumLabFiles === undefined) return upload(app, source, options);
  const { error } = await window.quorumLabFiles.addToDiagnosis(source.file);
  if (error !== undefined) throw new Error(error);
}

async function upload({ lab }: App, source: Source, options: UploadOptions): Promise<void> {
  const listed = await source.list();
  if (listed.length > UPLOAD_ENTRIES_MAX) throw new Error(t.tooManyFiles(UPLOAD_ENTRIES_MAX));
  const entries: UploadEntry[] = [];
  for (const { path, file } of listed) {
    // Leaving it out would be diagnosed as a missing file.
    if (file !== undefined && !(await isReadable(file))) throw new Error(t.unreadable(path));
    const kind = file === undefined ? "directory" : "file";
    entries.push({ path, kind, bytes: file?.size ?? 0, modifiedAt: Math.max(0, file?.lastModified ?? 0) });
  }
  const { ticket } = await lab.call("backups.diagnosis.announce", { entries });
  // A Blob only refers to its files, so the browser still streams them from disk.
  await post(`${DIAGNOSIS_UPLOAD_PATH}?ticket=${ticket}`, new Blob(listed.flatMap(({ file }) => file ?? [])), options);
}

/** @returns whether it is known to be saved. A browser does not report the end of a download. */
export async function saveSalvaged({ lab }: App, file: SalvagedFile): Promise<boolean> {
  const { ticket } = await lab.call("backups.diagnosis.download", { file });
  if (window.quorumLabFiles === undefined) {
    const href = `${SALVAGED_DOWNLOAD_PATH}?ticket=${ticket}`;
    Object.assign(document.createElement("a"), { href, download: SALVAGED_NAMES[file] }).click();
    return false;
  }
  const outcome = await window.quorumLabFiles.saveSalvaged(ticket);
  if ("error" in outcome) throw new Error(outcome.error);
  return outcome.saved;
}
