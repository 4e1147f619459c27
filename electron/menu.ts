/** The application menu. It does not register accelerators that a shell needs (Ctrl+C, Ctrl+R, Ctrl+W). */
import { BrowserWindow, dialog as systemDialog, Menu } from "electron";
import type { MenuItemConstructorOptions } from "electron";
import type { HelpDialog } from "../core/contract/glossary.ts";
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

/** @param onOpen receives the files or the directory that the user chose */
export function setMenu(onOpen: (paths: readonly string[]) => void): void {
  const mac = process.platform === "darwin";
  // Two items, because only the dialog of macOS can choose either a file or a directory.
  const openItem = (id: "openFile" | "openDirectory", label: string, title: string): MenuItemConstructorOptions => ({
    id,
    label,
    click: () =>
      void systemDialog.showOpenDialog({ title, properties: [id] }).then(({ filePaths }) => onOpen(filePaths)),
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
      ...(mac ? [{ role: "appMenu" as const }] : []),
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
