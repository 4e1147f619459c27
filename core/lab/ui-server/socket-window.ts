/**
 * A window connected over a WebSocket. Both directions are bounded: incoming frames have a size limit (set by the
 * server), and a window that stops reading is disconnected. It then reconnects and gets a new snapshot.
 */
import type { RawData, WebSocket } from "ws";
import type { LabBackend, MultiLabBackend } from "../../contract/backend.ts";
import type { BackendFrame } from "../../contract/protocol.ts";
import { WindowSession } from "./window-session.ts";
import type { UiSettingsFile } from "./ui-settings.ts";

interface Served {
  readonly host: LabBackend | MultiLabBackend;
  readonly settings?: UiSettingsFile;
}

/** Buffered bytes above which the window counts as not reading. */
const UNREAD_BYTES_MAX = 16 * 1024 * 1024;

function textOf(data: RawData): string {
  if (Array.isArray(data)) return Buffer.concat(data).toString("utf8");
  return data instanceof ArrayBuffer ? Buffer.from(data).toString("utf8") : data.toString("utf8");
}

export class SocketWindow {
  static readonly WRONG_TOKEN = 4401;
  static readonly BAD_FRAME = 4400;

  readonly #socket: WebSocket;
  readonly #session: WindowSession;
  readonly #onGone: () => void;
  #alive = true;
  #gone = false;

  constructor(socket: WebSocket, { host, settings }: Served, onGone: () => void) {
    this.#socket = socket;
    this.#onGone = onGone;
    this.#session = new WindowSession(host, (frame) => this.#send(frame), settings);
    socket.on("pong", () => {
      this.#alive = true;
    });
    socket.on("message", (data, binary) => this.#receive(data, binary));
    socket.on("close", () => this.#end());
    // ws reports an oversize or broken frame here and closes the socket itself (1009, 1002).
    socket.on("error", () => this.#end());
  }

  start(): void {
    this.#session.start();
  }

  /** Called periodically. Terminates the connection if the last ping got no response. */
  checkAlive(): void {
    if (!this.#alive) {
      this.#socket.terminate();
      return;
    }
    this.#alive = false;
    this.#socket.ping();
  }

  close(): void {
    this.#end();
    this.#socket.close(1001, "the lab is closing");
  }

  #receive(data: RawData, binary: boolean): void {
    let value: unknown;
    try {
      if (binary) throw new SyntaxError("binary");
      value = JSON.parse(textOf(data));
    } catch {
      // Not JSON, so there is no command ID to reply to: close the socket with the reason.
      this.#socket.close(SocketWindow.BAD_FRAME, "frames must be JSON text");
      return;
    }
    if (typeof value === "object" && value !== null && (value as { type?: unknown }).type === "resync") {
      this.#session.resync();
      return;
    }
    void this.#session.receive(value);
  }

  #send(frame: BackendFrame): void {
    if (this.#gone || this.#socket.readyState !== this.#socket.OPEN) return;
    if (this.#socket.bufferedAmount > UNREAD_BYTES_MAX) {
      this.#end();
      // A close frame would wait behind everything unread.
      this.#socket.terminate();
      return;
    }
    this.#socket.send(JSON.stringify(frame));
  }

  #end(): void {
    if (this.#gone) return;
    this.#gone = true;
    this.#session.close();
    this.#onGone();
  }
}
