/**
 * The link to the backend over a WebSocket to the loopback server that served this page. It reconnects with backoff,
 * and gives up only if the server rejects the token, which is valid for one run of the program.
 */
import type { DisconnectReason, BackendFrame, BackendConnection, UiFrame } from "../../core/contract/protocol.ts";

const SUBPROTOCOL = "quorum-lab";
const WRONG_TOKEN = 4401;
const RETRY_MS_FIRST = 250;
const RETRY_MS_MAX = 3000;
const CONNECT_MS_MAX = 5000;
/**
 * After this much silence the backend is pinged. Without a reply within twice this time, it is considered unreachable.
 */
const SILENT_MS = 4000;

export function webSocketLink(): BackendConnection {
  const frameListeners: ((frame: BackendFrame) => void)[] = [];
  const connectionListeners: ((connected: boolean, reason: DisconnectReason) => void)[] = [];
  let socket: WebSocket | null = null;
  let retryMs = RETRY_MS_FIRST;
  let retry: ReturnType<typeof setTimeout> | undefined;
  let heardAt = 0;
  let askedAt = 0;

  const notify = (connected: boolean, reason: DisconnectReason): void => {
    for (const listener of connectionListeners) listener(connected, reason);
  };

  function connect(): void {
    clearTimeout(retry);
    const token = location.hash.slice(1);
    if (!/^[\w-]+$/.test(token)) {
      notify(false, "refused");
      return;
    }
    const opened = new WebSocket(`ws://${location.host}/contract`, [SUBPROTOCOL, `token.${token}`]);
    socket = opened;
    const late = setTimeout(() => opened.close(), CONNECT_MS_MAX);
    opened.onmessage = (event: MessageEvent<string>) => {
      // An abandoned socket may still deliver messages.
      if (socket !== opened) return;
      heardAt = performance.now();
      const frame = JSON.parse(event.data) as BackendFrame;
      if (frame.type === "snapshot") {
        retryMs = RETRY_MS_FIRST;
        clearTimeout(late);
        notify(true, "");
      }
      for (const listener of frameListeners) listener(frame);
    };
    opened.onclose = (event) => {
      clearTimeout(late);
      if (socket !== opened) return;
      if (event.code === WRONG_TOKEN) {
        socket = null;
        notify(false, "refused");
        return;
      }
      lose();
    };
  }

  function lose(): void {
    socket = null;
    notify(false, "away");
    retry = setTimeout(connect, retryMs);
    retryMs = Math.min(RETRY_MS_MAX, retryMs * 1.6);
  }

  // A frozen backend keeps its connection open, and its state must not be shown as live.
  setInterval(() => {
    if (socket?.readyState !== WebSocket.OPEN) return;
    const now = performance.now();
    if (heardAt >= askedAt && now - heardAt >= SILENT_MS) {
      askedAt = now;
      socket.send(JSON.stringify({ type: "command", id: 0, name: "recording.span", args: {} } satisfies UiFrame));
    } else if (heardAt < askedAt && now - askedAt >= 2 * SILENT_MS) {
      const silent = socket;
      lose();
      silent.close();
    }
  }, SILENT_MS);

  // A new token in the URL means a new lab. Going online or getting the focus skips the reconnect delay.
  addEventListener("hashchange", () => {
    const old = socket;
    socket = null;
    old?.close();
    connect();
  });
  const hurry = (): void => {
    if (socket === null && retry !== undefined) connect();
  };
  addEventListener("online", hurry);
  addEventListener("focus", hurry);
  queueMicrotask(connect);

  return {
    send(frame: UiFrame) {
      if (socket?.readyState === WebSocket.OPEN) socket.send(JSON.stringify(frame));
    },
    onFrame: (listener) => void frameListeners.push(listener),
    onConnection: (listener) => void connectionListeners.push(listener),
    resync() {
      if (socket?.readyState === WebSocket.OPEN) socket.send('{"type":"resync"}');
    },
  };
}
