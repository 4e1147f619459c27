/**
 * The protocol between the backend and the UI. It is the same over Electron's IPC and over a WebSocket: every frame is
 * one JSON value. The backend validates every command at run time (`check.ts`); the UI trusts the backend.
 */
import type { Change } from "./changes.ts";
import type { CommandName } from "./commands.ts";
import type { LabState } from "./state.ts";

/**
 * From the backend to the UI. `seq` starts at the snapshot's and increases by one per frame; after a gap, the UI must
 * resync.
 */
export type BackendFrame =
  | { readonly type: "snapshot"; readonly seq: number; readonly at: number; readonly state: LabState }
  | { readonly type: "changes"; readonly seq: number; readonly at: number; readonly changes: readonly Change[] }
  | { readonly type: "reply"; readonly id: number; readonly ok: true; readonly value: unknown }
  | {
      readonly type: "reply";
      readonly id: number;
      readonly ok: false;
      readonly error: { readonly code: string; readonly message: string };
    };

/** From the UI to the backend. */
export interface UiFrame {
  readonly type: "command";
  /** chosen by the UI, and repeated in the reply */
  readonly id: number;
  readonly name: CommandName;
  readonly args: unknown;
}

/** The UI's connection to the backend: `window.quorumLab` in Electron, a WebSocket in a browser. */
export interface BackendConnection {
  send(frame: UiFrame): void;
  onFrame(listener: (frame: BackendFrame) => void): void;
  /**
   * `connected` is true while the backend is reachable. The transport reconnects automatically, and a new snapshot
   * follows.
   */
  onConnection(listener: (connected: boolean, reason: DisconnectReason) => void): void;
  /** Requests a new snapshot after a missed frame. */
  resync(): void;
}

/**
 * away: the backend is unreachable, and the UI retries. silent: it does not respond, but the connection is open, so
 * pending commands may still get their replies. refused: it rejected the token, and the UI does not retry.
 */
export type DisconnectReason = "" | "away" | "silent" | "refused";
