/** Receives a backup, an input of the diagnosis or a saved lab as one streamed request. The caller has checked its origin and token. */
import type { IncomingMessage, OutgoingHttpHeaders, ServerResponse } from "node:http";
import { BACKUP_UPLOAD_CHECK_PATH, BACKUP_UPLOAD_PATH, type BackupOpening } from "../../contract/backups/state.ts";
import { CommandError } from "../../contract/backend.ts";
import { DIAGNOSIS_UPLOAD_PATH } from "../../contract/diagnosis/commands.ts";
import { SAVED_LAB_UPLOAD_PATH } from "../../contract/labs/state.ts";
import type { BackupService } from "../backups/backup-service.ts";
import type { Imports } from "../library/imports.ts";

export type BackupUploads = Pick<BackupService, "checkUpload" | "upload" | "diagnosis">;
export type SavedLabUploads = Pick<Imports, "upload">;

const IDLE_MS = 60_000;
const NAME_CHARS_MAX = 255;
const STATUS: Readonly<Record<string, number>> = { "bad-argument": 400, "too-many": 409, "too-large": 413 };

export function isUpload({ method, url = "" }: IncomingMessage): boolean {
  const [path] = url.split("?");
  return (
    method === "POST" &&
    [BACKUP_UPLOAD_PATH, BACKUP_UPLOAD_CHECK_PATH, DIAGNOSIS_UPLOAD_PATH, SAVED_LAB_UPLOAD_PATH].includes(path!)
  );
}

/** Never rejects: a failure is the response. */
export async function answerUpload(
  backups: BackupUploads,
  savedLabs: SavedLabUploads | undefined,
  request: IncomingMessage,
  response: ServerResponse,
  headers: OutgoingHttpHeaders,
): Promise<void> {
  const respond = (status: number, body?: BackupOpening | { readonly path: string }): void => {
    response.writeHead(status, { ...headers, "Content-Type": "application/json", Connection: "close" });
    response.end(body && JSON.stringify(body));
  };
  request.setTimeout(IDLE_MS, () => request.destroy());
  try {
    const { pathname, searchParams } = new URL(request.url!, "http://localhost");
    if (pathname === BACKUP_UPLOAD_CHECK_PATH) {
      await backups.checkUpload(wholeNumber(searchParams.get("bytes"), "bytes"));
      return respond(204);
    }
    const bytes = wholeNumber(request.headers["content-length"], "Content-Length");
    if (pathname === SAVED_LAB_UPLOAD_PATH) {
      if (savedLabs === undefined) throw new CommandError("bad-argument", "this server has no library of labs");
      return respond(201, { path: await savedLabs.upload(bytes, request) });
    }
    if (pathname === DIAGNOSIS_UPLOAD_PATH) {
      await backups.diagnosis.upload(searchParams.get("ticket") ?? "", bytes, request);
      return respond(204);
    }
    const id = await backups.upload({
      name: (searchParams.get("name") || "backup").slice(0, NAME_CHARS_MAX),
      bytes,
      modifiedAt: Number(searchParams.get("modified")),
      content: request,
    });
    respond(201, { id });
  } catch (error) {
    respond((error instanceof CommandError && STATUS[error.code]) || 500, { error: (error as Error).message });
  }
}

function wholeNumber(text: string | null | undefined, name: string): number {
  if (!/^\d{1,15}$/.test(text ?? "")) throw new CommandError("bad-argument", `${name}: expected a number of bytes`);
  return Number(text);
}
