/**
 * Builds the programs, and runs Vitest with test/vitest.config.ts.
 * - `npm test`: the static checks, the fast tests and the smoke tests.
 * - `npm test -- PATH`: one file or directory. Options, such as `-u` or `--project=e2e`, go to Vitest.
 * - `npm run test:all`: every test file.
 * - `npm run test:all -- PATH`: the tests of that source's module, and the system tests that belong to it.
 * With `--list`, each of these prints the files and runs nothing.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, existsSync, mkdtempSync, rmSync, statfsSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { project } from "./freshness.mjs";
import { modulesOf, systemTestsOf } from "./system-tests.mjs";

/** Tests create many short-lived objects, and a larger young generation saves a tenth of their time. */
const NODE_FLAGS = ["--max-semi-space-size=64"];
const DEFAULT_SUITES = ["static", "fast", "renderer", "smoke"];
const VITEST = join(project, "node_modules", "vitest", "vitest.mjs");

/** The programs are built first, so no test file needs to bundle them again. */
const env = { ...process.env, OUR_ETCD: process.env.OUR_ETCD ?? join(project, "dist", "bin", "etcd") };
// Node loads these CAs at each of thousands of starts, about 40 ms each, and no test contacts the internet.
delete env.NODE_EXTRA_CA_CERTS;
// The developer's own labs may use another API server; the tests use ours.
delete env.KUBE_APISERVER;
// kubectl, real etcd and the type checker are short-lived Go programs: fewer collections save a sixth of their time.
env.GOGC ??= "300";

// On a real disk, fsync takes a fifth of the time and shows nothing that killing a process would not.
const MEMORY = "/dev/shm";
const MEMORY_NEEDED = 8 * 1024 ** 3;
if (env.TMPDIR === undefined && existsSync(MEMORY)) {
  const { bavail, bsize } = statfsSync(MEMORY);
  if (bavail * bsize >= MEMORY_NEEDED) {
    const directory = mkdtempSync(join(MEMORY, "quorum-lab-tests-"));
    // A test runs real etcd as another user, who must be able to reach its data directory.
    chmodSync(directory, 0o711);
    env.TMPDIR = directory;
    process.on("exit", () => rmSync(directory, { recursive: true, force: true }));
    for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => process.exit(130));
  }
}

function refuse(message) {
  console.error(message);
  process.exit(2);
}

/** Runs a Node script, and exits if it fails. */
async function node(...args) {
  const child = spawn(process.execPath, [...NODE_FLAGS, ...args], { cwd: project, env, stdio: "inherit" });
  const [code] = await once(child, "close");
  if (code !== 0) process.exit(code ?? 1);
}

/**
 * npm runs this script in the project's directory, and a path may be relative to where the user is. Shells complete a
 * directory as `./core/lab/`, or with backslashes.
 * @param {string} arg @returns {string | undefined} the path relative to the project, if it exists
 */
function toProjectPath(arg) {
  const path = [process.env.INIT_CWD ?? project, project].map((from) => resolve(from, arg)).find(existsSync);
  return path === undefined ? undefined : relative(project, path).replaceAll("\\", "/") || ".";
}

const given = process.argv.slice(2);
const isAll = given[0] === "all";
const args = given
  .slice(isAll ? 1 : 0)
  .filter((arg) => arg !== "--list")
  .map((arg, at, all) => (arg.startsWith("-") || all[at - 1] === "-t" ? arg : (toProjectPath(arg) ?? arg)));
const paths = args.filter((arg) => existsSync(join(project, arg)));
// npm takes the options before "--" as its own.
const taken = ["list", "changed", "project"].find((option) => process.env[`npm_config_${option}`] !== undefined);
if (taken !== undefined) refuse(`put -- before the options, as in: npm test -- --${taken}`);
// Vitest would ignore a mistyped path beside a correct path.
const missing = args.find((arg) => /^[\w.]+\//.test(arg) && !existsSync(join(project, arg)));
if (missing !== undefined) refuse(`no such file or directory: ${missing}`);
if (args.some((arg) => arg.startsWith("--changed")))
  refuse("--changed misses the tests that start built programs: run npm run test:all -- DIRECTORY");
if (!existsSync(VITEST)) refuse("Vitest is not installed: run npm ci");

const isDefault = !isAll && args.every((arg) => /^-(?!-project)/.test(arg));
if (isDefault) args.push(...DEFAULT_SUITES.map((suite) => `--project=${suite}`));
if (isAll) args.unshift(...paths.flatMap(modulesOf), ...paths.flatMap(systemTestsOf));
args.push("--config=test/vitest.config.ts");

if (given.includes("--list")) await node(VITEST, "list", "--filesOnly", ...args);
else {
  // The build regenerates the catalogs, so the committed catalogs are checked first.
  if (isDefault) await node("tools/catalogs.mjs", "--check");
  await node("tools/build.mjs", "--if-stale");
  await node(VITEST, "run", ...args);
}
