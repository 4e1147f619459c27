/** Launches and drives the desktop app in Electron, from the working copy or as a packaged app. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { chmodSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { chromium, _electron as electron, type ElectronApplication, type Page } from "playwright-core";
import { within } from "../deadline.ts";
import { freePort } from "../peers/harness/ports.ts";
import { run } from "../peers/harness/run.ts";

/** The path of the electron package's runtime, if it has been downloaded. */
function runtime(): string | undefined {
  const own = process.env["ELECTRON_OVERRIDE_DIST_PATH"];
  if (own !== undefined && own !== "") return join(own, "electron");
  const pathFile = resolve("node_modules/electron/path.txt");
  if (!existsSync(pathFile)) return undefined;
  const path = resolve("node_modules/electron/dist", readFileSync(pathFile, "utf8"));
  return existsSync(path) ? path : undefined;
}

const hasDisplay = process.platform !== "linux" || Boolean(process.env["DISPLAY"] ?? process.env["WAYLAND_DISPLAY"]);
const built = existsSync(resolve("dist/electron/main.mjs")) && existsSync(resolve("dist/bin/etcd"));

// Chromium's sandbox refuses to run as root, so root runs the app as another user in a user namespace
const isRoot = process.getuid?.() === 0;
const AS_SOMEBODY = ["--user", "--map-user=1000", "--map-group=1000"];
const mayRun = !isRoot || spawnSync("unshare", [...AS_SOMEBODY, "unshare", "--user", "true"]).status === 0;

/** Undefined where the app cannot be opened. */
export const electronPath = hasDisplay && built && mayRun ? runtime() : undefined;
export const ELECTRON_REQUIREMENTS =
  "needs the runtime of the electron package, which `npm start` fetches, a display, `npm run build`, and for root user namespaces";

export const PATIENCE_MS = 60_000;
export const PACKAGING_LIMIT_MS = 300_000;

/** Packages the app into `directory` with electron-builder, as for a release. @returns its executable */
export async function packed(directory: string): Promise<string> {
  const env = { ...process.env, ELECTRON_OVERRIDE_DIST_PATH: dirname(electronPath!) };
  const args = ["--single-threaded", "tools/installers/make.mjs", "dir", "--out", directory];
  await run(process.execPath, args, { env, limitMs: PACKAGING_LIMIT_MS });
  return join(directory, "linux-unpacked", "quorum-lab-app");
}

/** Wraps a command line so that it can start the app even when the tests run as root. */
export const asUser = (words: readonly string[]): readonly string[] =>
  isRoot ? ["unshare", ...AS_SOMEBODY, ...words] : words;

/** An environment that keeps all user data under `home`, on every platform. */
export function userEnvironment(home: string): Record<string, string> {
  const data = join(home, "data");
  return {
    ...(process.env as Record<string, string>),
    HOME: home,
    XDG_DATA_HOME: data,
    LOCALAPPDATA: data,
    XDG_CONFIG_HOME: join(home, "config"),
  };
}

/** The GPU is off, unless the test is about it. */
const switchesFor = (port: number, args: readonly string[]): string[] => [
  `--remote-debugging-port=${port}`,
  ...(args.some((arg) => arg.startsWith("--gpu-")) ? [] : ["--disable-gpu"]),
  "--host-resolver-rules=MAP * ~NOTFOUND",
  ...args,
];

const ATTACH_MS = 10_000;
const START_LIMIT_MS = 180_000;

/**
 * Playwright's launch hangs if it attaches during the 80 ms in which a window commits its page: Chromium reports the
 * empty frame, but never the navigation. So a second driver reloads a loaded page while the launch is still pending.
 */
async function helpToAttach(port: number, launch: Promise<unknown>): Promise<void> {
  const ended = launch.then(
    () => true,
    () => true,
  );
  const endsSoon = (): Promise<boolean> => Promise.race([ended, sleep(ATTACH_MS, false, { ref: false })]);
  while (!(await endsSoon())) {
    // a slow app may not be listening yet
    const second = await chromium
      .connectOverCDP(`http://127.0.0.1:${port}`, { timeout: ATTACH_MS, noDefaults: true })
      .catch(() => undefined);
    const page = second?.contexts()[0]?.pages()[0];
    if (page !== undefined && !(await endsSoon())) await page.reload();
    await second?.close();
  }
}

/**
 * Launches the app with access to its main process.
 * @param program the runtime, or a copy of a packaged app that allows `--inspect`
 * @param home the directory for its user data
 */
export async function openDesktopApp(
  program: string,
  args: readonly string[],
  home: string,
): Promise<ElectronApplication> {
  const launcher = join(home, "launch");
  if (isRoot) {
    writeFileSync(launcher, `#!/bin/sh\nexec unshare ${AS_SOMEBODY.join(" ")} '${program}' "$@"\n`);
    chmodSync(launcher, 0o755);
  }
  const port = await freePort();
  const launch = electron.launch({
    executablePath: isRoot ? launcher : program,
    args: [...(program === electronPath ? [resolve(".")] : []), ...switchesFor(port, args)],
    env: userEnvironment(home),
  });
  await helpToAttach(port, launch);
  return launch;
}

/** Waits until the window's status bar says that all members are serving. */
export async function serving(page: Page, members: number): Promise<Page> {
  page.setDefaultTimeout(PATIENCE_MS);
  // Animations take half of a page's CPU time.
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page
    .getByTestId("sentence")
    .getByText(`${members} of ${members} ${members === 1 ? "member" : "members"} serving.`)
    .waitFor();
  return page;
}

export interface PackedApp {
  readonly pid: number;
  readonly page: Page;
  /** Closes its windows, as a user does, and waits until it has exited. */
  close(): Promise<void>;
}

async function showsPage(port: number): Promise<boolean> {
  try {
    const targets = (await (await fetch(`http://127.0.0.1:${port}/json/list`)).json()) as readonly {
      readonly title: string;
    }[];
    return targets.some(({ title }) => title.includes("Quorum Lab"));
  } catch {
    // not listening yet
    return false;
  }
}

/**
 * The packed app as it is shipped. Its fuses refuse `--inspect`, which Playwright's launcher needs, so only its windows
 * can be driven.
 */
export async function openPackedApp(program: string, args: readonly string[], home: string): Promise<PackedApp> {
  const port = await freePort();
  const [file, ...words] = asUser([program, ...switchesFor(port, args)]);
  const child = spawn(file!, words, { env: userEnvironment(home), stdio: "ignore" });
  const exited = once(child, "exit");
  const runs = (): boolean => child.exitCode === null && child.signalCode === null;
  const isOver = async (): Promise<"shown" | "exited" | false> =>
    (await showsPage(port)) ? "shown" : !runs() && "exited";
  if ((await within(isOver, { timeoutMs: START_LIMIT_MS, intervalMs: 200 })) !== "shown") {
    child.kill("SIGKILL");
    await exited;
    throw new Error(`${program} exited with ${child.exitCode ?? child.signalCode} before it showed a window`);
  }
  const context = (await chromium.connectOverCDP(`http://127.0.0.1:${port}`, { noDefaults: true })).contexts()[0]!;
  return {
    pid: child.pid!,
    page: context.pages()[0]!,
    async close() {
      // the connection closes with the last window
      if (runs()) await Promise.allSettled(context.pages().map((page) => page.close()));
      await exited;
    },
  };
}
