/** Reads the files that the user chose for the check, so that they can be sent to the backend. */
import {
  GIVEN_BYTES_MAX,
  GIVEN_FILE_BYTES_MAX,
  GIVEN_FILES_MAX,
  type GivenFiles,
} from "../../../core/contract/backups/given-files.ts";
import { base64Of } from "../../../core/contract/replay-file/base64.ts";
import { backupsText } from "../../text/backups.ts";

const t = backupsText.check.inputs;

/** @param chosen some files, or all files of one directory @throws Error if they are too large, or cannot be read */
export async function readChosen(chosen: readonly File[]): Promise<GivenFiles> {
  const directory = chosen[0]?.webkitRelativePath.split("/")[0] ?? "";
  // kubeadm leaves copies of etcd's database in /etc/kubernetes/tmp.
  const isSkipped = (file: File): boolean => directory !== "" && file.size > GIVEN_FILE_BYTES_MAX;
  const bytes = chosen.reduce((sum, file) => sum + (isSkipped(file) ? 0 : file.size), 0);
  if (bytes > GIVEN_BYTES_MAX || chosen.length > GIVEN_FILES_MAX)
    throw new Error(directory === "" ? t.tooLarge : t.tooMany(directory));
  const files = chosen.map(async (file) => ({
    name: directory === "" ? file.name : file.webkitRelativePath.slice(directory.length + 1),
    content: isSkipped(file) ? null : await contentOf(file),
  }));
  return { directory, files: await Promise.all(files) };
}

async function contentOf(file: File): Promise<string> {
  try {
    return base64Of(new Uint8Array(await file.arrayBuffer()));
  } catch (error) {
    // The keys in /etc/kubernetes belong to root.
    throw new Error(t.unreadable(file.webkitRelativePath || file.name), { cause: error });
  }
}
