/** The application menu. It does not register accelerators that a shell needs (Ctrl+C, Ctrl+R, Ctrl+W). */
import { BrowserWindow, Menu } from "electron";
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

export function setMenu(): void {
  const mac = process.platform === "darwin";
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
      ...(mac ? [{ role: "appMenu" as const }] : [{ label: "&Lab", submenu: [{ role: "quit" as const }] }]),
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
