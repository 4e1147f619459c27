/** The link to the backend: the one from Electron's preload script, or else a WebSocket to this page's server. */
import type { AppFilesLink } from "../../core/contract/backups/state.ts";
import type { BackendConnection } from "../../core/contract/protocol.ts";
import { webSocketLink } from "./websocket-link.ts";
import type { AppMenuLink } from "../../core/contract/glossary/terms.ts";

declare global {
  interface Window {
    readonly quorumLab?: BackendConnection;
    readonly quorumLabMenu?: AppMenuLink;
    readonly quorumLabFiles?: AppFilesLink<File>;
  }
}

export function connectToBackend(): BackendConnection {
  return window.quorumLab ?? webSocketLink();
}
