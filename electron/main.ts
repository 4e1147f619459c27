/**
 * Electron's main process: a single instance with one lab manager, and windows for labs and files. Everything that is
 * not specific to Electron is in core/lab and is shared with browser mode.
 */
import { mkdirSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { app, BrowserWindow, dialog } from "electron";
import { SELF_TEST_ADVICE } from "../core/contract/self-test/report.ts";
import type { LabBackend, MultiLabBackend } from "../core/contract/backend.ts";
import { collectGarbageRegularly } from "../core/base/platform/node/regular-collection.ts";
import { surviveUncaughtErrors } from "../core/base/platform/node/uncaught-errors.ts";
import { nameSources } from "../core/base/platform/node/source-stack.ts";
import { setThreadDirectory } from "../core/base/platform/node/thread-files.ts";
import { thisBuild } from "../core/cli/build-identity.ts";
import { userDataDirectory, windowSettings } from "../core/cli/directories.ts";
import { openManager, type OpenedManager, type StartOptions } from "../core/cli/open-manager.ts";
import { kindOfFile, openRecordingFile, spawnNodeMember } from "../core/lab/index.ts";
import type { LabManager } from "../core/lab/index.ts";
import { adoptChromiumFiles, chromiumDirectory } from "./chromium-data.ts";
import { setMenu } from "./menu.ts";
import { readOptions } from "./options.ts";
import { watchPageLoad } from "./page-load.ts";
import { declareScheme, servePage } from "./page.ts";
import { connectWindow } from "./window-link.ts";
import { connectToWatcher } from "./window-watch.ts";
import { openWindow } from "./window.ts";

nameSources();
const here = dirname(fileURLToPath(import.meta.url));
/**
 * Programs, drills and the UI's files are outside the asar archive, because processes are started by path and the app's
 * commands share them.
 */
const dist = app.isPackaged ? process.resourcesPath : dirname(here);
setThreadDirectory(join(dist, "lib"));
/** How long members get to exit at quit. After that they are terminated with the app. */
const CLOSE_MS = 10_000;
const settings = windowSettings();

/** Only the installed app falls back to the browser by itself. In a working copy, `npm start` makes that choice. */
const report = app.isPackaged ? connectToWatcher(join(dist, "electron/command.cjs"), process.argv.slice(1)) : undefined;

let opened: OpenedManager | null = null;
let closing: Promise<void> | null = null;

function closeLab(): Promise<void> {
  closing ??= Promise.race([
    opened?.manager.close() ?? Promise.resolve(),
    new Promise<void>((resolve) => setTimeout(resolve, CLOSE_MS).unref()),
  ]);
  return closing;
}

/** Opened on first use: a recording does not need it. */
async function labManager(options: StartOptions): Promise<LabManager> {
  if (opened !== null) return opened.manager;
  opened = await openManager(options, thisBuild().version, {
    etcdProgram: join(dist, "bin", "etcd"),
    spawnMember: spawnNodeMember,
  });
  // The members elect a leader while the window opens.
  opened.manager.first.start();
  return opened.manager;
}

/** Opens a window on a backend. Windows that the page requests use the same backend. */
function show(host: LabBackend | MultiLabBackend, search = ""): BrowserWindow {
  const window = openWindow(join(here, "preload.cjs"), search, (asked) => show(host, asked));
  connectWindow(host, window.webContents, settings);
  watchPageLoad(window.webContents, () => {
    // Not app.quit(), which would wait for a page that hangs.
    if (report?.("page") === true) void closeLab().finally(() => app.exit(1));
  });
  window.webContents.once("did-finish-load", () => {
    if (window.isVisible()) report?.("settled");
    else window.once("show", () => report?.("settled"));
  });
  return window;
}

let labWindow: BrowserWindow | undefined;

async function showLab(options: StartOptions): Promise<void> {
  if (labWindow === undefined || labWindow.isDestroyed()) labWindow = show(await labManager(options));
  else {
    if (labWindow.isMinimized()) labWindow.restore();
    labWindow.focus();
  }
}

async function mayStart(savedLab: string): Promise<boolean> {
  report?.("settled");
  const { response } = await dialog.showMessageBox({
    type: "question",
    title: "Quorum Lab",
    message: `Add ${basename(savedLab)} to your labs and start it?`,
    detail: "Its hosts run the services and scheduled scripts that were saved with it.",
    buttons: ["Add and start", "Cancel"],
    cancelId: 1,
  });
  return response === 0;
}

async function showFile(path: string, options: StartOptions): Promise<void> {
  const kind = await kindOfFile(path);
  if (kind === undefined) throw new Error(`${path} is not an etcd backup, a saved lab, a recording or a class`);
  if (kind === "recording") show(await openRecordingFile(path));
  else if (kind === "backup") {
    const labs = await labManager(options);
    show(labs, `?backup=${labs.backups.openInPlace(path)}`);
  } else if (kind === "class") {
    // Unlike a saved lab, a class needs no confirmation: nothing in it runs until the user starts it.
    const { classStore, ownMaterial } = await import("../core/cli/libraries.ts");
    const { added } = await classStore().add(path, ownMaterial(options, dist));
    show(await labManager(options), `?class=${added.name}`);
  } else if (await mayStart(path)) {
    const labs = await labManager(options);
    show(labs, `?lab=${await labs.takeSavedLab(path)}`);
  }
}

let exitCode = 0;

async function showError(message: string, error: unknown, advice = ""): Promise<void> {
  if (BrowserWindow.getAllWindows().length === 0) exitCode = 1;
  report?.("settled");
  // Not showErrorBox, which would block the event loop and with it the labs.
  await dialog.showMessageBox({
    type: "error",
    title: "Quorum Lab",
    message,
    detail: `${error instanceof Error ? error.message : String(error)}${advice && `\n\n${advice}`}`,
  });
}

/** A launch of the app: the first one, or a later one while it is running. */
interface Launch {
  readonly argv: readonly string[];
  readonly cwd: string;
}

/** Files from File > Open, and from macOS, which sends them as events and not on the command line. */
const pendingFiles: string[] = [];

async function handleLaunch({ argv, cwd }: Launch): Promise<void> {
  const given = readOptions(argv, app.isPackaged ? 1 : 2);
  const absolute = (path: string | undefined): string | undefined =>
    path === undefined ? undefined : resolve(cwd, path);
  const options: StartOptions = {
    ...given,
    cwd,
    library: absolute(given.library),
    drills: absolute(given.drills),
    lessons: absolute(given.lessons),
  };
  const files = [...given.files, ...pendingFiles.splice(0)];
  const named = await opened?.applyLaterStart(options);
  if (named !== undefined) show(await labManager(options), `?lab=${named}`);
  else if (files.length === 0) await showLab(options);
  for (const file of files)
    await showFile(resolve(cwd, file), options).catch((error: unknown) =>
      showError(`${basename(file)} could not be opened`, error),
    );
}

const first: Launch = { argv: process.argv, cwd: process.cwd() };

// Set before the single-instance lock is requested, because the lock is a file in this directory.
const defaultUserData = app.getPath("userData");
const userData = chromiumDirectory(defaultUserData, userDataDirectory());
if (userData !== defaultUserData) {
  mkdirSync(userData, { recursive: true, mode: 0o700 });
  app.setPath("userData", userData);
  app.setPath("sessionData", userData);
}

// Pass the original command line: in the arguments that Electron forwards, options are separated from their values.
if (app.requestSingleInstanceLock(first)) {
  if (userData !== defaultUserData)
    for (const problem of adoptChromiumFiles(defaultUserData, userData))
      process.stderr.write(`quorum-lab: ${problem}\n`);
  app.enableSandbox();
  declareScheme();
  // Chromium would download a dictionary from Google, even for windows without spell checking.
  app.on("session-created", (session) => session.setSpellCheckerLanguages([]));
  let turn = app.whenReady().then(() => {
    setMenu(openFiles);
    collectGarbageRegularly();
    // Replaces Electron's error dialog, which would block the event loop and with it the labs.
    surviveUncaughtErrors((stack) => {
      process.stderr.write(`${stack}\n`);
      void showError(
        "Quorum Lab hit an internal error. Your labs are still running, but some of their components may have stopped.",
        stack,
      );
    });
    servePage(join(dist, "window"), settings);
  });
  const inTurn = (action: () => Promise<void> | undefined): void => {
    turn = turn
      .then(action)
      .catch((error: unknown) => showError("Quorum Lab could not start", error, SELF_TEST_ADVICE))
      .then(() =>
        BrowserWindow.getAllWindows().length === 0 ? closeLab().finally(() => app.exit(exitCode)) : undefined,
      );
  };
  function openFiles(paths: readonly string[]): void {
    pendingFiles.push(...paths);
    // Files that arrive before the first launch has been handled are opened by that launch.
    inTurn(() => (pendingFiles.length > 0 ? handleLaunch({ ...first, argv: [] }) : undefined));
  }
  inTurn(() => handleLaunch(first));
  app.on("second-instance", (_event, _argv, _cwd, launch) => inTurn(() => handleLaunch((launch ?? first) as Launch)));
  app.on("open-file", (event, path) => {
    event.preventDefault();
    openFiles([path]);
  });
  app.on("window-all-closed", () => app.quit());
  app.on("before-quit", (event) => {
    report?.("settled");
    if (opened === null) return;
    event.preventDefault();
    void closeLab().finally(() => {
      opened = null;
      app.quit();
    });
  });
  for (const signal of ["SIGINT", "SIGTERM"] as const) process.on(signal, () => app.quit());
} else {
  process.stderr.write("quorum-lab: the app is already running; the command line was forwarded to it\n");
  report?.("settled");
  app.quit();
}
