/** Creates a window that is isolated and sandboxed, has no Node.js, and cannot navigate to or open other URLs. */
import { BrowserWindow, nativeTheme, screen } from "electron";
import type { DownloadItem, Event, Session } from "electron";
import { ORIGIN } from "./channels.ts";
import { showWhenPainted } from "./first-paint.ts";
import { switchToSoftwareRendering } from "./software-rendering.ts";
import { sizeWithin } from "./window-size.ts";

/** Copying from the terminal is the only permission that the page gets. */
const PERMITTED = new Set(["clipboard-sanitized-write"]);

function denyPermissions(session: Session): void {
  session.setPermissionRequestHandler((_contents, permission, answer) => answer(PERMITTED.has(permission)));
  session.setPermissionCheckHandler(
    (_contents, permission, origin) => PERMITTED.has(permission) && origin.startsWith(ORIGIN),
  );
  session.setDevicePermissionHandler(() => false);
}

/** On Linux, the save dialog of a download asks before it replaces a file only with this property. */
function confirmReplacing(_event: Event, item: DownloadItem): void {
  item.setSaveDialogOptions({ properties: ["showOverwriteConfirmation"] });
}

/** The limit on open windows. Each one receives all changes of its lab. */
const WINDOWS_MAX = 12;

/** The query string if `window.open` requests this same page for a single view; "" for any other URL. */
function ownView(url: string): string {
  const asked = URL.canParse(url) ? new URL(url) : undefined;
  return asked !== undefined &&
    `${asked.protocol}//${asked.host}` === ORIGIN &&
    /^\?view=[a-z]{1,20}(?:&lab=[\w-]{1,64})?$/.test(asked.search)
    ? asked.search
    : "";
}

/**
 * @param preload path of the bundled preload script
 * @param search the page's query string, with its lab and its single or initial view; "" for the main window
 * @param onAsked called when the page requests a separate window for a view
 */
export function openWindow(preload: string, search: string, onAsked: (search: string) => void): BrowserWindow {
  const window = new BrowserWindow({
    title: "Quorum Lab",
    ...sizeWithin(screen.getPrimaryDisplay().workAreaSize),
    show: false,
    // The --background token of each theme, shown until the page paints.
    backgroundColor: nativeTheme.shouldUseDarkColors ? "#0e0f11" : "#f4f4f6",
    webPreferences: {
      preload,
      contextIsolation: true,
      sandbox: true,
      nodeIntegration: false,
      nodeIntegrationInWorker: false,
      nodeIntegrationInSubFrames: false,
      webSecurity: true,
      webviewTag: false,
      navigateOnDragDrop: false,
      spellcheck: false,
    },
  });
  const { webContents } = window;
  denyPermissions(webContents.session);
  // All windows share the session.
  webContents.session.off("will-download", confirmReplacing).on("will-download", confirmReplacing);
  // Never let Electron create the child window: we open it ourselves, with the same restrictions.
  webContents.setWindowOpenHandler(({ url }) => {
    const view = ownView(url);
    if (view !== "" && BrowserWindow.getAllWindows().length < WINDOWS_MAX) onAsked(view);
    return { action: "deny" };
  });
  webContents.on("will-navigate", (event) => {
    // Allow a reload, which the page uses to switch labs.
    if (event.url !== webContents.getURL()) event.preventDefault();
  });
  // This event also fires for the main frame.
  webContents.on("will-frame-navigate", (event) => {
    if (!event.isMainFrame) event.preventDefault();
  });
  webContents.on("will-redirect", (event) => event.preventDefault());
  webContents.on("will-attach-webview", (event) => event.preventDefault());
  showWhenPainted(window, switchToSoftwareRendering);
  void window.loadURL(`${ORIGIN}/index.html${search}`);
  return window;
}
