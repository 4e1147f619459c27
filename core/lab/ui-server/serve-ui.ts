/**
 * Serves the lab to a browser: one loopback port for the built UI and for the contract over a WebSocket. It is secured
 * by Host and Origin checks, a new token per run, a strict CSP and a fixed list of files.
 */
import { randomBytes } from "node:crypto";
import { createServer } from "node:http";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import type { Duplex } from "node:stream";
import { WebSocketServer } from "ws";
import { UI_FRAME_BYTES_MAX } from "../../contract/check.ts";
import type { LabBackend, MultiLabBackend } from "../../contract/backend.ts";
import { answerUpload, type BackupUploads, isUpload, type SavedLabUploads } from "./backup-upload.ts";
import {
  bearerTokenGiven,
  hostAllowed,
  newToken,
  originAllowed,
  ownAddresses,
  safeHeaders,
  SUBPROTOCOL,
  tokenGiven,
} from "./guard.ts";
import { ProxyNotices } from "./proxy-notices.ts";
import { answerDownload, isDownload } from "./salvaged-download.ts";
import { SocketWindow } from "./socket-window.ts";
import { responseBody, StaticFiles } from "./static-files.ts";
import type { UiSettingsFile } from "./ui-settings.ts";

export interface ServeUiOptions {
  readonly host: LabBackend | MultiLabBackend;
  /** receives uploaded backups; absent: uploads are refused */
  readonly backups?: BackupUploads;
  /** receives uploaded saved labs */
  readonly savedLabs?: SavedLabUploads;
  /** the built UI: dist/window */
  readonly directory: string;
  /** 0 picks a free port */
  readonly port: number;
  /** the origin of an HTTPS proxy that forwards to the port, such as `https://lab.example.com` */
  readonly origin?: string | undefined;
  /** is told why a proxy does not work */
  readonly onNotice?: (notice: string) => void;
  /** generated at every start unless given */
  readonly token?: string;
  /** where the UI settings are stored; absent: each browser stores its own */
  readonly settings?: UiSettingsFile;
  /** maximum concurrent windows; further ones are rejected */
  readonly windowsMax?: number;
}

export interface UiServer {
  /** what a user opens: http://127.0.0.1:PORT/#TOKEN, or the same at the proxy's origin */
  readonly url: string;
  readonly port: number;
  readonly token: string;
  /** Whether a window is connected, or has connected since the last call. */
  hasHadWindow(): boolean;
  /** closes every window's connection and the port */
  close(): Promise<void>;
}

const HEARTBEAT_MS = 15_000;
const SOCKET_PATH = "/contract";

function refuseUpgrade(socket: Duplex, status: string): void {
  socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`);
}

export async function serveUi(options: ServeUiOptions): Promise<UiServer> {
  const files = StaticFiles.read(options.directory);
  const token = options.token ?? newToken();
  const windowsMax = options.windowsMax ?? 16;
  const windows = new Set<SocketWindow>();
  let hasNewWindow = false;
  const notices = new ProxyNotices(options.onNotice ?? (() => undefined));
  let own = ownAddresses(options.port, options.origin);

  function answer(request: IncomingMessage, response: ServerResponse): void {
    const nonce = randomBytes(16).toString("base64url");
    const headers = safeHeaders(nonce, own);
    const refuse = (status: number, text: string): void => {
      response.writeHead(status, { ...headers, "Content-Type": "text/plain; charset=utf-8", Connection: "close" });
      response.end(request.method === "HEAD" ? undefined : `${text}\n`);
    };
    if (!hostAllowed(request.headers.host, own))
      return refuse(
        421,
        "This server accepts only 127.0.0.1 and localhost with its own port, and the host of its --origin option.",
      );
    if (!originAllowed(request.headers.origin, own, true)) {
      notices.refusedOrigin(request.headers.origin);
      return refuse(403, "This server accepts only requests from its own origin.");
    }
    // Only a WebSocket's handshake has that header.
    if (request.url === SOCKET_PATH && request.headers["sec-websocket-key"] !== undefined) notices.missingUpgrade();
    if (options.backups !== undefined && isUpload(request)) {
      if (!originAllowed(request.headers.origin, own, false) || !bearerTokenGiven(request.headers, token))
        return refuse(403, "An upload needs the origin and the token of this server's page.");
      return void answerUpload(options.backups, options.savedLabs, request, response, headers);
    }
    if (request.method !== "GET" && request.method !== "HEAD") return refuse(405, "Only GET and HEAD are allowed.");
    // The server has no request timeout, so a body could keep the connection open forever.
    if (request.headers["transfer-encoding"] !== undefined || Number(request.headers["content-length"] ?? 0) > 0)
      return refuse(400, "This request must not have a body.");
    if (options.backups !== undefined && isDownload(request))
      return void answerDownload(options.backups.diagnosis, request, response, headers).catch(() =>
        refuse(403, "This download has expired. Start it again on the Your cluster page."),
      );
    const file = files.find(request.url ?? "");
    if (file === undefined) return refuse(404, "No such file.");
    const body = responseBody(file, nonce, options.settings?.text);
    response.writeHead(200, {
      ...headers,
      "Content-Type": file.type,
      "Content-Length": body.length,
      "Cache-Control": file.immutable ? "public, max-age=31536000, immutable" : "no-store",
    });
    response.end(request.method === "HEAD" ? undefined : body);
  }

  // No request timeout: a large upload takes minutes. It has an idle timeout instead.
  const server = createServer({ maxHeaderSize: 16 * 1024, requestTimeout: 0, headersTimeout: 10_000 }, answer);
  const sockets = new WebSocketServer({
    noServer: true,
    maxPayload: UI_FRAME_BYTES_MAX,
    perMessageDeflate: false,
    handleProtocols: () => SUBPROTOCOL,
  });

  server.on("upgrade", (request, socket, head) => {
    socket.on("error", () => socket.destroy());
    if (!hostAllowed(request.headers.host, own)) return refuseUpgrade(socket, "421 Misdirected Request");
    if (!originAllowed(request.headers.origin, own, false)) return refuseUpgrade(socket, "403 Forbidden");
    if (request.url !== SOCKET_PATH) return refuseUpgrade(socket, "404 Not Found");
    if (windows.size >= windowsMax) return refuseUpgrade(socket, "503 Service Unavailable");
    const known = tokenGiven(request.headers, token);
    sockets.handleUpgrade(request, socket, head, (webSocket) => {
      // A page with a stale token gets only a close code that it can recognize.
      if (!known) {
        webSocket.close(SocketWindow.WRONG_TOKEN, "wrong token");
        return;
      }
      const window = new SocketWindow(webSocket, options, () => windows.delete(window));
      windows.add(window);
      hasNewWindow = true;
      window.start();
    });
  });

  await new Promise<void>((resolve, reject) => {
    server.once("error", reject);
    server.listen(options.port, "127.0.0.1", resolve);
  });
  const { port } = server.address() as AddressInfo;
  own = ownAddresses(port, options.origin);
  const heartbeat = setInterval(() => {
    for (const window of windows) window.checkAlive();
  }, HEARTBEAT_MS);
  heartbeat.unref();

  return {
    url: `${options.origin ?? `http://127.0.0.1:${port}`}/#${token}`,
    port,
    token,
    hasHadWindow() {
      const result = hasNewWindow || windows.size > 0;
      hasNewWindow = false;
      return result;
    },
    async close() {
      clearInterval(heartbeat);
      for (const window of windows) window.close();
      sockets.close();
      server.closeAllConnections();
      await new Promise<void>((resolve) => server.close(() => resolve()));
    },
  };
}
