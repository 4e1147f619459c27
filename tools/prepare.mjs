/**
 * npm's `prepare` script: builds the package for `npm pack` and for an install from git. In a working copy's own
 * `npm ci` it does nothing, because `npm start` and `npm test` build what they need.
 */
import { execFileSync } from "node:child_process";
import { existsSync, lstatSync, mkdirSync, realpathSync, unlinkSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { isFresh, manifest, project } from "./freshness.mjs";

const { env } = process;
const isGlobal = env.npm_config_global === "true";
const isProject = (path) => existsSync(path) && relative(realpathSync(path), project) === "";
const installsDependencies =
  ["ci", "install"].includes(env.npm_command) && !isGlobal && isProject(env.npm_config_local_prefix);

/** Output goes to stderr: scripts read the name of the packed file from npm's stdout. */
const node = (...args) => execFileSync(process.execPath, args, { cwd: project, stdio: ["ignore", 2, 2] });

/**
 * With -g, npm prepares a git clone by installing it globally too. That leaves a link to the temporary clone where the
 * package is to be unpacked, so the package would be deleted with the clone. A link to any other directory is the
 * user's (`npm link`), and stays.
 */
function unlinkTemporaryClone() {
  const cache = env.npm_config_cache;
  if (!existsSync(cache) || !project.startsWith(realpathSync(cache) + sep)) return;
  const lib = process.platform === "win32" ? "" : "lib";
  const installed = join(env.npm_config_global_prefix, lib, "node_modules", manifest.name);
  if (!isProject(installed) || !lstatSync(installed).isSymbolicLink()) return;
  unlinkSync(installed);
  mkdirSync(installed);
}

if (!installsDependencies && !isFresh()) {
  if (isGlobal) unlinkTemporaryClone();
  // Neither a global install nor `npm pack` installs the build tools. The flags override those of the calling npm.
  if (!existsSync(join(project, "node_modules/esbuild")))
    node(
      env.npm_execpath,
      "ci",
      "--ignore-scripts",
      "--include=dev",
      "--no-global",
      "--no-dry-run",
      "--prefix",
      project,
    );
  node("tools/build.mjs", "--only", "bin,window", "--without-caches", "--without-maps");
}
