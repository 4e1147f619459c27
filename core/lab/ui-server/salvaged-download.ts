/** Streams a salvaged snapshot or its report to the browser's downloads. The request's ticket authorizes it. */
import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import type { IncomingMessage, OutgoingHttpHeaders, ServerResponse } from "node:http";
import { pipeline } from "node:stream/promises";
import { SALVAGED_DOWNLOAD_PATH } from "../../contract/diagnosis/commands.ts";
import type { DiagnosisService } from "../backups/diagnosis/diagnosis-service.ts";

export function isDownload({ method, url = "" }: IncomingMessage): boolean {
  return method === "GET" && url.split("?")[0] === SALVAGED_DOWNLOAD_PATH;
}

/** Rejects only before it has responded. */
export async function answerDownload(
  diagnosis: DiagnosisService,
  request: IncomingMessage,
  response: ServerResponse,
  headers: OutgoingHttpHeaders,
): Promise<void> {
  const { path, name } = diagnosis.download(new URL(request.url!, "http://localhost").searchParams.get("ticket") ?? "");
  response.writeHead(200, {
    ...headers,
    "Content-Type": "application/octet-stream",
    "Content-Length": (await stat(path)).size,
    "Content-Disposition": `attachment; filename="${name}"`,
    "Cache-Control": "no-store",
  });
  // A failure closes the connection, and the browser reports the incomplete download.
  await pipeline(createReadStream(path), response).catch(() => undefined);
}
