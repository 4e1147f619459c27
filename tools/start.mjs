/**
 * `npm start`: builds if needed and opens the lab: in Electron if its runtime is installed or downloads in time,
 * otherwise (or with --browser, --port or --origin) in a browser. All other options go to the lab.
 */
import { spawn, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, readdirSync, statSync } from "node:fs";
import { createRequire } from "node:module";
import { constants } from "node:os";
import { dirname, join } from "node:path";
import { isFresh, project } from "./freshness.mjs";

const electronDirectory = join(project, "node_modules/electron");
const args = process.argv.slice(2);

/** The download is abandoned if it stalls for this long, or exceeds the total time. */
const SILENCE_MS = 8_000;
const DOWNLOAD_MS = 240_000;

function electronRuntime() {
  const pathFile = join(electronDirectory, "path.txt");
  if (process.env.ELECTRON_OVERRIDE_DIST_PATH) return join(process.env.ELECTRON_OVERRIDE_DIST_PATH, "electron");
  if (!existsSync(pathFile)) return undefined;
  const path = join(electronDirectory, "dist", readFileSync(pathFile, "utf8"));
  return existsSync(path) ? path : undefined;
}

const SET_USER_ID = 0o4000;

/** Why Chromium's sandbox, which the app requires, cannot work here. Undefined if it can. */
function sandboxProblem(runtime) {
  if (process.platform !== "linux") return undefined;
  const helper = join(dirname(runtime), "chrome-sandbox");
  const { uid, mode } = statSync(helper, { throwIfNoEntry: false }) ?? { uid: -1, mode: 0 };
  if (uid === 0 && (mode & SET_USER_ID) !== 0) return undefined;
  const says = (name, value) =>
    existsSync(`/proc/sys/kernel/${name}`) && readFileSync(`/proc/sys/kernel/${name}`, "utf8").trim() === value;
  const refused = says("apparmor_restrict_unprivileged_userns", "1") || says("unprivileged_userns_clone", "0");
  return refused
    ? `this system restricts the sandbox that Electron needs; to allow it: sudo chown root ${helper} && sudo chmod 4755 ${helper}`
    : undefined;
}

function bytesUnder(directory) {
  let sum = 0;
  for (const entry of readdirSync(directory, { withFileTypes: true })) {
    const path = join(directory, entry.name);
    if (entry.isDirectory()) sum += bytesUnder(path);
    // A file may be moved between the listing and the stat.
    else sum += statSync(path, { throwIfNoEntry: false })?.size ?? 0;
  }
  return sum;
}

async function downloadRuntime() {
  const cache = join(project, "node_modules", ".cache", "electron");
  mkdirSync(join(cache, "tmp"), { recursive: true });
  console.log("Fetching the Electron runtime (once, about 100 MB). --browser starts without it.");
  const child = spawn(process.execPath, [join(electronDirectory, "install.js")], {
    stdio: ["ignore", "ignore", "pipe"],
    env: {
      ...process.env,
      electron_config_cache: cache,
      TMPDIR: join(cache, "tmp"),
      TEMP: join(cache, "tmp"),
      TMP: join(cache, "tmp"),
    },
  });
  let reason = "";
  child.stderr.on("data", (chunk) => (reason = `${reason}${chunk}`.slice(-2000)));
  const started = Date.now();
  let bytes = -1;
  let moved = started;
  const watch = setInterval(() => {
    const now = bytesUnder(cache);
    if (now !== bytes) {
      bytes = now;
      moved = Date.now();
    }
    if (Date.now() - moved > SILENCE_MS || Date.now() - started > DOWNLOAD_MS) {
      reason = "the download stalled";
      child.kill("SIGKILL");
    }
  }, 500);
  const code = await new Promise((resolve) => child.on("exit", resolve));
  clearInterval(watch);
  if (code !== 0)
    console.log(
      `Could not download the Electron runtime (${reason.trim().split("\n")[0] || `exit ${code}`}); opening in the browser instead.`,
    );
}

if (!isFresh()) {
  const built = spawnSync(process.execPath, [join(project, "tools/build.mjs")], { stdio: "inherit" });
  if (built.status !== 0) process.exit(built.status ?? 1);
}

const rest = args.filter((arg) => arg !== "--browser");
const hasDisplay = process.platform !== "linux" || Boolean(process.env.DISPLAY || process.env.WAYLAND_DISPLAY);
let runtime;
if (!args.some((arg) => /^--(browser$|port\b|origin\b)/.test(arg))) {
  if (!hasDisplay) console.log("No display: opening in the browser instead of Electron.");
  else if (process.platform === "linux" && process.getuid() === 0)
    console.log("Electron does not run as root: opening in the browser instead.");
  else {
    if (electronRuntime() === undefined && existsSync(electronDirectory)) await downloadRuntime();
    runtime = electronRuntime();
    const problem = runtime === undefined ? undefined : sandboxProblem(runtime);
    if (problem !== undefined) {
      console.log(`Opening in the browser instead of Electron: ${problem}.`);
      runtime = undefined;
    }
  }
}

if (runtime === undefined) {
  // In this process, which saves starting another.
  const program = join(project, "dist/bin/quorum-lab");
  process.argv = [process.execPath, program, ...rest];
  createRequire(import.meta.url)(program);
} else {
  const child = spawn(runtime, [project, ...rest], { stdio: "inherit" });
  // The terminal sends Ctrl-C to the whole process group. The child stops its own processes, and we wait for it.
  for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => signal === "SIGTERM" && child.kill(signal));
  child.on("exit", (code, signal) => {
    process.exitCode = signal === null ? (code ?? 1) : 128 + constants.signals[signal];
  });
}
