/** Detects the type of a file that the user opens with the app, such as by a double click. */
import { open, stat } from "node:fs/promises";
import { beginsAsRecording } from "../../contract/recording-pack.ts";

const HEAD_BYTES = 80;
const GZIP = 0x1f8b;
/** A damaged recording or saved lab gets the error message of its own format. */
const OWN_NAME = /\.(qrec|qlab|quorum-lab\.tar\.gz)$/;

/**
 * By content, because backups have no standard extension. A directory can only be a data directory.
 * @returns undefined for any other file @throws a system error
 */
export async function kindOfFile(path: string): Promise<"recording" | "saved lab" | "backup" | undefined> {
  if ((await stat(path)).isDirectory()) return "backup";
  const head = Buffer.alloc(HEAD_BYTES);
  const file = await open(path, "r");
  await file.read(head, 0, HEAD_BYTES, 0).finally(() => file.close());
  if (beginsAsRecording(head)) return "recording";
  // Loaded on demand, to keep startup fast.
  const { looksLikeBackup } = await import("../../backup/input/index.ts");
  if (!OWN_NAME.test(path) && (await looksLikeBackup(path))) return "backup";
  return head.readUInt16BE(0) === GZIP ? "saved lab" : undefined;
}
