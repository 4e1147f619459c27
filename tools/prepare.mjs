/** npm's `prepare`: builds what the package holds, for `npm pack` and for an install from git. A working copy's own `npm ci` builds nothing. */
import { execFileSync } from "node:child_process";
import { existsSync, lstatSync, mkdirSync, realpathSync, unlinkSync } from "node:fs";
import { join, relative } from "node:path";
import { isFresh, manifest, project } from "./freshness.mjs";

const { env } = process;
const isHere = (path) => existsSync(path) && relative(realpathSync(path), project) === "";
const isGlobal = env.npm_config_global === "true";
/** Of a clone from git npm first installs the dependencies, and calls this once more when it packs the clone. */
const setsUp = env._PACOTE_NO_PREPARE_ !== undefined || (["ci", "install"].includes(env.npm_command) && !isGlobal && isHere(env.npm_config_local_prefix));

/** Standard output is npm's: scripts read the name of the packed file from it. */
const node = (...args) => execFileSync(process.execPath, args, { cwd: project, stdio: ["ignore", 2, 2] });

/**
 * With -g that first install is global too, by a fault of npm's: it brings no build tools, and links the clone where the package is
 * to be unpacked. The package would be deleted with the clone.
 */
function unlinkClone() {
  const place = join(env.npm_config_global_prefix, process.platform === "win32" ? "" : "lib", "node_modules", manifest.name);
  if (!isHere(place) || !lstatSync(place).isSymbolicLink()) return;
  unlinkSync(place);
  mkdirSync(place);
}

if (!setsUp && !isFresh()) {
  if (isGlobal && project.includes("git-clone")) unlinkClone();
  // the options of the npm that called are in the environment
  if (!existsSync(join(project, "node_modules/esbuild")))
    node(env.npm_execpath, "ci", "--ignore-scripts", "--include=dev", "--no-global", "--no-dry-run", "--prefix", project);
  node("tools/build.mjs", "--only", "bin,window", "--without-caches");
}
