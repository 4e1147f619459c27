/**
 * npm's `prepare`. For `npm pack` and an install from git it builds what the package holds. For a working copy's own `npm ci` it builds nothing, and
 * installs what only tests and installers need: npm fetches all of the project's own list before it builds from git, and this is five sixths of all.
 */
import { execFile, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, lstatSync, mkdirSync, realpathSync, unlinkSync } from "node:fs";
import { constants, setPriority } from "node:os";
import { join, relative } from "node:path";
import { promisify } from "node:util";
import { isFresh, manifest, project } from "./freshness.mjs";

/** Folders with a package.json of their own. */
const APART = ["test", "tools/installers"];

const { env } = process;
const isHere = (path) => existsSync(path) && relative(realpathSync(path), project) === "";
const isGlobal = env.npm_config_global === "true";
/** Of a clone from git npm first installs the dependencies, and calls this once more when it packs the clone. */
const setsUpClone = env._PACOTE_NO_PREPARE_ !== undefined;
const setsUpWorkingCopy =
  ["ci", "install"].includes(env.npm_command) && !isGlobal && isHere(env.npm_config_local_prefix);

/** Standard output is npm's: scripts read the name of the packed file from it. */
const node = (...args) => execFileSync(process.execPath, args, { cwd: project, stdio: ["ignore", 2, 2] });

async function build(part, priority) {
  const child = spawn(process.execPath, ["tools/build.mjs", "--only", part, "--without-caches", "--without-maps"], {
    cwd: project,
    stdio: ["ignore", 2, 2],
  });
  if (priority !== undefined) setPriority(child.pid, priority);
  const [code] = await once(child, "exit");
  if (code !== 0) throw new Error(`the build of ${part} has failed`);
}

/** The options of the npm that called are in the environment: these take back what does not fit. */
const cleanInstall = (folder) => [
  env.npm_execpath,
  "ci",
  "--ignore-scripts",
  "--include=dev",
  "--no-global",
  "--no-dry-run",
  "--prefix",
  folder,
];

/**
 * With -g that first install is global too, by a fault of npm's: it brings no build tools, and links the clone where the package is
 * to be unpacked. The package would be deleted with the clone.
 */
function unlinkClone() {
  const place = join(
    env.npm_config_global_prefix,
    process.platform === "win32" ? "" : "lib",
    "node_modules",
    manifest.name,
  );
  if (!isHere(place) || !lstatSync(place).isSymbolicLink()) return;
  unlinkSync(place);
  mkdirSync(place);
}

if (setsUpClone) process.exit(0);
if (setsUpWorkingCopy)
  await Promise.all(APART.map((folder) => promisify(execFile)(process.execPath, cleanInstall(join(project, folder)))));
else if (!isFresh()) {
  if (isGlobal && project.includes("git-clone")) unlinkClone();
  if (!existsSync(join(project, "node_modules/esbuild"))) node(...cleanInstall(project));
  // the window takes longest, and only one core: the programs get what it leaves
  await Promise.all([build("window"), build("bin", constants.priority.PRIORITY_LOW)]);
}
