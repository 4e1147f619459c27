/** The files and directories that the user dropped or picked, in one form. */
import { UPLOAD_ENTRIES_MAX } from "../../../../core/contract/diagnosis/commands.ts";
import { diagnosisText as t } from "../../../text/diagnosis.ts";

interface Listed {
  readonly path: string;
  /** absent for a directory */
  readonly file?: File;
}

export interface Source {
  readonly name: string;
  readonly isDirectory: boolean;
  /** identifies it to the desktop app */
  readonly file: File;
  /** Itself, then what it contains. A list that exceeds the limit of an upload may be incomplete. */
  list(): Promise<readonly Listed[]>;
}

export function fileSource(file: File): Source {
  return { name: file.name, isDirectory: false, file, list: async () => [{ path: file.name, file }] };
}

/** @param files from a directory picker; at least one */
export function pickedSource(files: readonly File[]): Source {
  const name = files[0]!.webkitRelativePath.split("/")[0]!;
  const listed = [{ path: name }, ...files.map((file) => ({ path: file.webkitRelativePath, file }))];
  return { name, isDirectory: true, file: files[0]!, list: async () => listed };
}

export function droppedSource(file: File, entry: FileSystemEntry | null): Source {
  if (entry?.isDirectory !== true) return fileSource(file);
  return { name: file.name, isDirectory: true, file, list: () => walk(entry, file.name, []) };
}

async function walk(entry: FileSystemEntry, path: string, listed: Listed[]): Promise<Listed[]> {
  const read = <T>(start: (done: (value: T) => void, failed: () => void) => void): Promise<T> =>
    new Promise((resolve, reject) => start(resolve, () => reject(new Error(t.unreadable(path)))));
  if (entry.isFile) {
    listed.push({ path, file: await read<File>((done, failed) => (entry as FileSystemFileEntry).file(done, failed)) });
    return listed;
  }
  listed.push({ path });
  const reader = (entry as FileSystemDirectoryEntry).createReader();
  while (listed.length <= UPLOAD_ENTRIES_MAX) {
    const batch = await read<FileSystemEntry[]>((done, failed) => reader.readEntries(done, failed));
    if (batch.length === 0) break;
    for (const child of batch) await walk(child, `${path}/${child.name}`, listed);
  }
  return listed;
}
