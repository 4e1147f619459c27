/** Passes what was dropped or pasted to a backup's tabs or to the diagnosis. Each has a button that leads to the other. */
import { TEXT_FIELDS } from "../../frame/key-label.ts";
import type { App } from "../../state/app.svelte.ts";
import { isLogText, isMemberPath } from "./diagnosis/recognize.ts";
import { droppedSource, type Source } from "./diagnosis/sources.ts";
import { DiagnosisStore } from "./diagnosis/store.svelte.ts";
import { BackupsStore } from "./store.svelte.ts";

const HEAD_BYTES = 4096;
/** While the diagnosis is shown, any other file is added to it. */
const SNAPSHOT_NAME = /\.db(\.gz|\.zst)?$/i;

/** @param entries one for each file; a directory is read through its entry */
export async function takeDropped(
  app: App,
  files: readonly File[],
  entries: readonly (FileSystemEntry | null)[],
): Promise<void> {
  const backups = app.feature(BackupsStore);
  const inView = app.preferences.get("view") === "backups";
  app.preferences.set("view", "backups");
  if (inView && backups.comparing && files.length === 1) return backups.open(files[0]!, true);
  const sources = files.map((file, at) => droppedSource(file, entries[at] ?? null));
  const others = sources.filter(({ name }) => !SNAPSHOT_NAME.test(name));
  const diagnosing = (inView && backups.diagnosing) || (await Promise.all(others.map(isForDiagnosis))).includes(true);
  for (const source of sources) if (!diagnosing || !others.includes(source)) await backups.open(source.file, false);
  if (diagnosing && others.length > 0) await app.feature(DiagnosisStore).add(others);
}

/** Text that is pasted outside a field is a log. */
export function takePasted(app: App, event: ClipboardEvent): void {
  if (document.activeElement?.matches(TEXT_FIELDS) === true || document.querySelector("dialog[open]") !== null) return;
  const files = [...(event.clipboardData?.files ?? [])];
  const text = event.clipboardData?.getData("text/plain") ?? "";
  if (files.length > 0) void takeDropped(app, files, []);
  else if (text.trim() !== "") void app.feature(DiagnosisStore).paste(text);
}

async function isForDiagnosis(source: Source): Promise<boolean> {
  // A browser uploads directories only for the diagnosis.
  if (isMemberPath(source.name) || (source.isDirectory && window.quorumLabFiles === undefined)) return true;
  try {
    if (source.isDirectory) return (await source.list()).some(({ path }) => isMemberPath(path));
    return isLogText(new Uint8Array(await source.file.slice(0, HEAD_BYTES).arrayBuffer()));
  } catch {
    // Opening it reports why it cannot be read.
    return false;
  }
}
