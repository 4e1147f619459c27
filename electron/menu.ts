/** The application menu. It does not register accelerators that a shell needs (Ctrl+C, Ctrl+R, Ctrl+W). */
import { dirname } from "node:path";
import { BrowserWindow, dialog as systemDialog, Menu } from "electron";
import type { MenuItemConstructorOptions } from "electron";
import type { HelpDialog } from "../core/contract/glossary/terms.ts";
import { HELP } from "./channels.ts";

function helpItem(label: string, dialog: HelpDialog): MenuItemConstructorOptions {
  return {
    id: dialog,
    label,
    click: () => {
      // On macOS the menu is also available while all windows are minimized.
      const window = BrowserWindow.getFocusedWindow() ?? BrowserWindow.getAllWindows()[0];
      if (window?.isMinimized() === true) window.restore();
      window?.webContents.send(HELP, dialog);
    },
  };
}

/** Electron's own items would have the package's name. A `productName` in package.json would move Chromium's files. */
const MAC_APP_MENU: MenuItemConstructorOptions = {
  label: "Quorum Lab",
  submenu: [
    { role: "about", label: "About Quorum Lab" },
    { type: "separator" },
    { role: "services" },
    { type: "separator" },
    { role: "hide", label: "Hide Quorum Lab" },
    { role: "hideOthers" },
    { role: "unhide" },
    { type: "separator" },
    { role: "quit", label: "Quit Quorum Lab" },
  ],
};

/** Since Electron 43, a dialog without `defaultPath` always starts in Downloads. */
let lastPlace: { readonly defaultPath?: string } = {};

async function choosePaths(title: string, kind: "openFile" | "openDirectory"): Promise<readonly string[]> {
  const { filePaths } = await systemDialog.showOpenDialog({ title, properties: [kind], ...lastPlace });
  if (filePaths[0] !== undefined) lastPlace = { defaultPath: dirname(filePaths[0]) };
  return filePaths;
}

/** @param onOpen receives the files or the directory that the user chose */
export function setMenu(onOpen: (paths: readonly string[]) => void): void {
  const mac = process.platform === "darwin";
  // Two items, because only the dialog of macOS can choose either a file or a directory.
  const openItem = (id: "openFile" | "openDirectory", label: string, title: string): MenuItemConstructorOptions => ({
    id,
    label,
    click: () => void choosePaths(title, id).then(onOpen),
  });
  const file: MenuItemConstructorOptions[] = [
    {
      ...openItem("openFile", "&Open...", "Open a backup, a saved lab, a recording or a class"),
      ...(mac && { accelerator: "Cmd+O" }),
    },
    openItem("openDirectory", "Open &Data Directory...", "Open an etcd data directory"),
    ...(mac ? [] : [{ type: "separator" as const }, { role: "quit" as const }]),
  ];
  // Shells do not use the Command key of macOS. Elsewhere the menu only displays shortcuts that the page handles.
  const edit: MenuItemConstructorOptions[] = (["undo", "redo", "cut", "copy", "paste", "selectAll"] as const).map(
    (role) => ({
      role,
      registerAccelerator: mac,
    }),
  );
  const view: MenuItemConstructorOptions[] = [
    { role: "resetZoom" },
    { role: "zoomIn" },
    { role: "zoomOut" },
    { type: "separator" },
    { role: "togglefullscreen" },
    { role: "toggleDevTools" },
  ];
  Menu.setApplicationMenu(
    Menu.buildFromTemplate([
      ...(mac ? [MAC_APP_MENU] : []),
      { label: "&File", submenu: file },
      { label: "&Edit", submenu: edit },
      { label: "&View", submenu: view },
      {
        role: "window",
        label: "&Window",
        submenu: [
          { role: "minimize", registerAccelerator: mac },
          { role: "close", registerAccelerator: mac },
        ],
      },
      {
        role: "help",
        label: "&Help",
        submenu: [helpItem("&Glossary", "glossary"), helpItem("&Keyboard Shortcuts", "shortcuts")],
      },
    ]),
  );
}
