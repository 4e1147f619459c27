/**
 * Exposes the link to the backend, the Help menu's events and the files that the user picks to the page. The page gets
 * nothing else from Electron.
 */
import { contextBridge, ipcRenderer, webUtils } from "electron";
import type { AppFilesLink } from "../core/contract/backups/state.ts";
import type { AppMenuLink, HelpDialog } from "../core/contract/glossary/terms.ts";
import type { BackendFrame, BackendConnection } from "../core/contract/protocol.ts";
import { ADD_TO_DIAGNOSIS, COMMAND, FRAME, HELLO, HELP, OPEN_BACKUP, SAVE_SALVAGED, TAKEN } from "./channels.ts";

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

const files: AppFilesLink<File> = {
  // Only a File that the user picked or dropped has a path, so the page cannot name one.
  openBackup: (file) => ipcRenderer.invoke(OPEN_BACKUP, webUtils.getPathForFile(file)),
  addToDiagnosis: (file) =>
    ipcRenderer.invoke(ADD_TO_DIAGNOSIS, webUtils.getPathForFile(file), file.webkitRelativePath),
  pathOf: (file) => webUtils.getPathForFile(file),
  saveSalvaged: (ticket) => ipcRenderer.invoke(SAVE_SALVAGED, ticket),
};

contextBridge.exposeInMainWorld("quorumLabFiles", files);
contextBridge.exposeInMainWorld("quorumLab", link);
contextBridge.exposeInMainWorld("quorumLabMenu", menu);
