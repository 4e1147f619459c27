/** Detects the type of a file that the user opens with the app, such as by a double click. */
import { open, stat } from "node:fs/promises";
import { constants, gunzipSync } from "node:zlib";
import { CLASS_EXTENSION } from "../../contract/classroom/state.ts";
import { beginsAsRecording } from "../../contract/recording/pack.ts";

const HEAD_BYTES = 1024;
const GZIP = 0x1f8b;
/** A damaged recording or saved lab gets the error message of its own format. */
const OWN_NAME = /\.(qrec|qlab|quorum-lab\.tar\.gz)$/;

/**
 * By content, because backups have no standard extension. A directory can only be a data directory.
 * @returns undefined for any other file @throws a system error
 */
export async function kindOfFile(path: string): Promise<"recording" | "saved lab" | "class" | "backup" | undefined> {
  if ((await stat(path)).isDirectory()) return "backup";
  const head = Buffer.alloc(HEAD_BYTES);
  const file = await open(path, "r");
  const { bytesRead } = await file.read(head, 0, HEAD_BYTES, 0).finally(() => file.close());
  if (beginsAsRecording(head)) return "recording";
  if (path.toLowerCase().endsWith(CLASS_EXTENSION) || beginsAsClass(head.subarray(0, bytesRead))) return "class";
  // Loaded on demand, to keep startup fast.
  const { looksLikeBackup } = await import("../../recovery/etcd-files/index.ts");
  if (!OWN_NAME.test(path) && (await looksLikeBackup(path))) return "backup";
  return head.readUInt16BE(0) === GZIP ? "saved lab" : undefined;
}

/** A class file is a tar.gz whose first entry is class.json. */
export function beginsAsClass(head: Buffer): boolean {
  try {
    return gunzipSync(head, { finishFlush: constants.Z_SYNC_FLUSH }).toString("latin1", 0, 11) === "class.json\0";
  } catch {
    return false;
  }
}
