/** Exposes the link to the backend and the Help menu's events to the page. The page gets nothing else from Electron. */
import { contextBridge, ipcRenderer } from "electron";
import type { AppMenuLink, HelpDialog } from "../core/contract/glossary.ts";
import type { BackendFrame, BackendConnection } from "../core/contract/protocol.ts";
import { COMMAND, FRAME, HELLO, HELP, TAKEN } from "./channels.ts";

const frameListeners: ((frame: BackendFrame) => void)[] = [];
const connectionListeners: Parameters<BackendConnection["onConnection"]>[0][] = [];
let asked = false;

/** Reports that the page is ready, after all listeners of the current task have been registered. */
function sayHello(): void {
  if (asked) return;
  asked = true;
  setTimeout(() => ipcRenderer.send(HELLO), 0);
}

ipcRenderer.on(FRAME, (_event, frame: BackendFrame) => {
  if (frame.type === "snapshot") for (const listener of connectionListeners) listener(true, "");
  for (const listener of frameListeners) listener(frame);
  ipcRenderer.send(TAKEN, 1);
});

const link: BackendConnection = {
  send: (frame) => ipcRenderer.send(COMMAND, frame),
  onFrame: (listener) => {
    frameListeners.push(listener);
    sayHello();
  },
  onConnection: (listener) => void connectionListeners.push(listener),
  resync: () => ipcRenderer.send(HELLO),
};

const menu: AppMenuLink = {
  onHelp: (listener) => void ipcRenderer.on(HELP, (_event, dialog: HelpDialog) => listener(dialog)),
};

contextBridge.exposeInMainWorld("quorumLab", link);
contextBridge.exposeInMainWorld("quorumLabMenu", menu);
