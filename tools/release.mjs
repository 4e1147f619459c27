/**
 * The mechanical steps of docs/development/releasing.md. Each command makes one commit, and pushes nothing.
 * - `node tools/release.mjs make X.Y.Z`: all tests, stored set, version, changelog, format table, commit, tag and build.
 * - `node tools/release.mjs next X.Y.Z`: starts the development version X.Y.Z-dev.
 */
import { spawnSync } from "node:child_process";
import { copyFileSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { manifest, project } from "./freshness.mjs";

const USAGE = "usage: node tools/release.mjs make|next X.Y.Z";
const VERSION = /^(?:0|[1-9]\d*)(?:\.(?:0|[1-9]\d*)){2}$/;
const CHANGELOG = "CHANGELOG.md";
const FORMATS = "docs/development/formats.md";
const UNRELEASED = /^## Unreleased$/m;

class Refusal extends Error {}

/** @param {string} file @returns {string} */
const read = (file) => readFileSync(join(project, file), "utf8").replaceAll("\r\n", "\n");

/** @param {...string} args @returns {string} the output */
function git(...args) {
  const { status, stdout, stderr, error } = spawnSync("git", args, { cwd: project, encoding: "utf8" });
  if (status !== 0) throw new Refusal(`git ${args[0]} failed: ${error?.message ?? stderr.trim()}`);
  return stdout.trimEnd();
}

/** @param {string} failure the message if it fails @param {string} program @param {...string} args */
function run(failure, program, ...args) {
  if (spawnSync(program, args, { cwd: project, stdio: "inherit" }).status !== 0) throw new Refusal(failure);
}

/** @param {string} failure @param {...string} args */
const node = (failure, ...args) => run(failure, process.execPath, ...args);

function checkClean() {
  const changes = git("status", "--porcelain");
  if (changes !== "") throw new Refusal(`the working tree has uncommitted changes:\n${changes}`);
}

/** The changelog names the last release, because a clone may have no tags. @returns {string} */
function lastRelease() {
  const version = /^## (\d+\.\d+\.\d+)$/m.exec(read(CHANGELOG))?.[1];
  if (version === undefined) throw new Refusal(`${CHANGELOG} has no heading of a release, such as "## 0.1.0"`);
  return version;
}

/** The guards of both commands. @param {string} version */
function checkCanStart(version) {
  if (!VERSION.test(version)) throw new Refusal(`${version} is not a version of the form X.Y.Z`);
  checkClean();
  if (git("branch", "--show-current") === "") throw new Refusal("HEAD is detached: check out a branch");
  // Fails without a name and an address, which the commit would find out only after the files were changed.
  git("var", "GIT_COMMITTER_IDENT");
  if (git("tag", "--list", `v${version}`) !== "") throw new Refusal(`the tag v${version} already exists`);
  const last = lastRelease();
  if (version.localeCompare(last, "en", { numeric: true }) <= 0)
    throw new Refusal(`${version} is not later than the last release, ${last}`);
}

/** @param {string} version @returns {Record<string, string>} the new text of each file that has the version */
function withVersion(version) {
  const lock = JSON.parse(read("package-lock.json"));
  lock.version = lock.packages[""].version = version;
  const text = (value) => `${JSON.stringify(value, null, 2)}\n`;
  return { "package.json": text({ ...manifest, version }), "package-lock.json": text(lock) };
}

/** "After LAST" marks what no release has yet. @param {string} version @returns {string} */
function formatTable(version) {
  const last = `${lastRelease().replaceAll(".", "\\.")}\\b`;
  return read(FORMATS)
    .replace(new RegExp(`\\| After ${last} \\|`, "g"), `| ${version} |`)
    .replace(new RegExp(`\\b([Aa])fter ${last}`, "g"), (_, a) => `${a === "A" ? "Since" : "since"} ${version}`);
}

/** @param {Record<string, string>} texts @param {string} subject @param {string} body */
function commit(texts, subject, body) {
  for (const [file, text] of Object.entries(texts)) writeFileSync(join(project, file), text);
  git("add", "--", ...Object.keys(texts));
  git("commit", "--quiet", "-m", subject, "-m", body);
}

/** Changes the repository only after the slow steps have succeeded. @param {string} version */
function make(version) {
  checkCanStart(version);
  const changelog = read(CHANGELOG);
  if (!/^[-*] /m.test(changelog.split(UNRELEASED)[1]?.split(/^## /m)[0] ?? ""))
    throw new Refusal(`${CHANGELOG} lists no change under "## Unreleased"`);
  const set = `test/released/${version}.tar.gz`;
  if (existsSync(join(project, set))) throw new Refusal(`${set} already exists, and a stored set is never replaced`);
  const texts = {
    ...withVersion(version),
    [CHANGELOG]: changelog.replace(UNRELEASED, `## ${version}`),
    [FORMATS]: formatTable(version),
  };
  const head = git("rev-parse", "HEAD");
  // The gate leaves out the system tests. This stage runs them, and allows no missing reference program.
  run("npm run test:all did not pass; nothing was changed", "bash", ".ci/nightly", "all");
  const scratch = mkdtempSync(join(tmpdir(), "quorum-release-"));
  try {
    const made = join(scratch, `${version}.tar.gz`);
    node("the build failed; nothing was changed", "tools/build.mjs", "--only", "bin");
    node("the stored set was not made; nothing was changed", "tools/run-ts.mjs", "test/released/make-set.ts", made);
    checkClean();
    if (git("rev-parse", "HEAD") !== head) throw new Refusal("HEAD moved meanwhile; nothing was changed");
    copyFileSync(made, join(project, set));
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
  git("add", "--", set);
  commit(texts, `Release ${version}`, `${CHANGELOG} lists the changes. Later releases must open\n${set}.`);
  git("tag", "--annotate", `v${version}`, "-m", `Quorum Lab ${version}`);
  // Only a build after the tag reports the release's version.
  node(`v${version} is committed and tagged, but its build failed`, "tools/build.mjs");
  console.log(`Committed, tagged and built v${version}. Continue with docs/development/releasing.md.`);
}

/** @param {string} version */
function next(version) {
  checkCanStart(version);
  const development = `${version}-dev`;
  if (manifest.version === development) throw new Refusal(`the version is already ${development}`);
  const changelog = read(CHANGELOG);
  commit(
    {
      ...withVersion(development),
      [CHANGELOG]: UNRELEASED.test(changelog) ? changelog : changelog.replace(/^## /m, "## Unreleased\n\n## "),
    },
    `Start ${development}`,
    "A build between releases must not have the version or the file name\nof a release.",
  );
  console.log(`Committed the version ${development}.`);
}

const [name, version, ...rest] = process.argv.slice(2);
const command = new Map(Object.entries({ make, next })).get(name);
if (command === undefined || version === undefined || rest.length > 0) {
  console.error(USAGE);
  process.exit(2);
}
try {
  command(version);
} catch (error) {
  if (!(error instanceof Refusal)) throw error;
  console.error(`release: ${error.message}`);
  process.exitCode = 1;
}
