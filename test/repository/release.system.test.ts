/** Tests tools/release.mjs and the version that a build reports, in a small repository of their own. */
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { devNull, tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";

const project = join(import.meta.dirname, "../..");
const CHANGELOG = "# Changelog\n\n## Unreleased\n\n- A fix.\n\n## 0.9.0\n\n- A feature.\n";
const SET = "test/released/0.10.0.tar.gz";
const FILES = {
  ".gitignore": "built\n",
  "package.json": '{ "name": "lab", "version": "0.10.0-dev" }',
  "package-lock.json": JSON.stringify({
    version: "0.10.0-dev",
    packages: { "": { version: "0.10.0-dev" }, "node_modules/other": { version: "0.9.0" } },
  }),
  "CHANGELOG.md": CHANGELOG,
  "docs/development/formats.md": "| a | After 0.9.0 | New |\n| b | 0.9.0 | After 0.9.0 it has c, and after 0.9.0 d |\n",
  "test/released/0.9.0.tar.gz": "",
  // These three take the place of the slow steps.
  ".ci/nightly": '[ "$*" = all ]',
  "tools/build.mjs": `import { writeFileSync } from "node:fs";
    import { identityConstants } from "./build-identity.mjs";
    writeFileSync("built", JSON.parse(identityConstants().QUORUM_LAB_VERSION));`,
  "tools/run-ts.mjs": 'import { copyFileSync } from "node:fs"; copyFileSync("built", process.argv.at(-1));',
};

let root: string;
const env = {
  PATH: process.env["PATH"],
  GIT_CONFIG_GLOBAL: devNull,
  GIT_CONFIG_NOSYSTEM: "1",
};
const git = (...args: string[]): string => execFileSync("git", args, { cwd: root, env, encoding: "utf8" }).trim();
const node = (...args: string[]) => spawnSync(process.execPath, args, { cwd: root, env, encoding: "utf8" });
const release = (...args: string[]) => node("tools/release.mjs", ...args);
const read = (file: string): string => readFileSync(join(root, file), "utf8");

function write(files: Readonly<Record<string, string>>): void {
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), text);
  }
}

function commit(files: Readonly<Record<string, string>>): void {
  write(files);
  git("add", "--all");
  git("commit", "-qm", "Change files");
}

function builtVersion(): string {
  expect(node("tools/build.mjs").stderr).toBe("");
  return read("built");
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "quorum-release-test-"));
  git("init", "-qb", "main");
  git("config", "user.name", "Test");
  git("config", "user.email", "test@example.invalid");
  for (const tool of ["release", "freshness", "build-identity"])
    cpSync(join(project, `tools/${tool}.mjs`), join(root, `tools/${tool}.mjs`));
  commit(FILES);
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

it("makes a release in one tagged commit, and then starts the next version", () => {
  expect(release("make", "0.10.0")).toMatchObject({ status: 0, stderr: "" });
  expect([git("status", "--porcelain"), git("describe")]).toEqual(["", "v0.10.0"]);
  expect(git("log", "--format=%s")).toBe("Release 0.10.0\nChange files");
  expect(JSON.parse(read("package.json"))).toEqual({ name: "lab", version: "0.10.0" });
  expect(JSON.parse(read("package-lock.json"))).toEqual({
    version: "0.10.0",
    packages: { "": { version: "0.10.0" }, "node_modules/other": { version: "0.9.0" } },
  });
  expect(read("CHANGELOG.md")).toBe("# Changelog\n\n## 0.10.0\n\n- A fix.\n\n## 0.9.0\n\n- A feature.\n");
  expect(read("docs/development/formats.md")).toBe(
    "| a | 0.10.0 | New |\n| b | 0.9.0 | Since 0.10.0 it has c, and since 0.10.0 d |\n",
  );
  expect([git("show", `HEAD:${SET}`), read("built")]).toEqual(["0.10.0-dev", "0.10.0"]);

  expect(release("next", "0.11.0")).toMatchObject({ status: 0, stderr: "" });
  expect([git("status", "--porcelain"), builtVersion()]).toEqual(["", "0.11.0-dev"]);
  expect(JSON.parse(read("package-lock.json"))).toMatchObject({ version: "0.11.0-dev" });
  expect(read("CHANGELOG.md")).toMatch(/^# Changelog\n\n## Unreleased\n\n## 0\.10\.0\n/);
});

it("a build reports a release's version only on its unchanged, tagged commit", () => {
  const head = (): string => git("rev-parse", "--short=8", "HEAD");
  commit({ "package.json": '{ "version": "0.10.0" }' });
  expect(builtVersion()).toBe(`0.10.0+${head()}`);
  git("tag", "v0.10.0");
  expect(builtVersion()).toBe("0.10.0");
  write({ "CHANGELOG.md": "" });
  expect(builtVersion()).toBe(`0.10.0+${head()}-dirty`);
  commit({});
  expect(builtVersion()).toBe(`0.10.0+${head()}`);
  rmSync(join(root, ".git"), { recursive: true });
  expect(builtVersion()).toBe("0.10.0");
});

const nothing = (): void => undefined;
const changelog = (text: string) => () => commit({ "CHANGELOG.md": text });

it.each<[line: string, message: string, prepare: () => unknown]>([
  ["make 0.10.0", "uncommitted changes:\n M CHANGELOG.md", () => write({ "CHANGELOG.md": "" })],
  ["next 0.11.0", "uncommitted changes:\n?? new", () => write({ new: "" })],
  ["make 0.10.0", "the tag v0.10.0 already exists", () => git("tag", "v0.10.0")],
  ["make 0.10.0", "HEAD is detached", () => git("checkout", "-q", "--detach")],
  ["make 0.10.0", "git var failed", () => git("config", "user.name", "")],
  ["make v0.10.0", "is not a version of the form X.Y.Z", nothing],
  ["make 0.9.0", "not later than the last release, 0.9.0", nothing],
  ["next 0.8.1", "not later than the last release, 0.9.0", nothing],
  ["next 0.10.0", "the version is already 0.10.0-dev", nothing],
  ["make 0.10.0", "lists no change", changelog(CHANGELOG.replace("- A fix.", "### Fixed"))],
  ["make 0.10.0", "lists no change", changelog(CHANGELOG.replace("## Unreleased", ""))],
  ["make 0.10.0", "has no heading of a release", changelog("## Unreleased\n\n- A fix.\n")],
  ["make 0.10.0", "a stored set is never replaced", () => commit({ [SET]: "" })],
  ["make 0.10.0", "npm run test:all did not pass", () => commit({ ".ci/nightly": "exit 1" })],
  ["make 0.10.0", "the build failed", () => commit({ "tools/build.mjs": "process.exit(1)" })],
  ["make 0.10.0", "the stored set was not made", () => commit({ "tools/run-ts.mjs": "process.exit(1)" })],
  ["publish 0.10.0", "usage:", nothing],
  ["make", "usage:", nothing],
])("refuses %s with %j, and changes nothing", (line, message, prepare) => {
  prepare();
  const state = (): string[] => [git("show-ref", "--head"), git("status", "--porcelain")];
  const before = state();
  const { status, stderr } = release(...line.split(" "));
  expect(stderr).toContain(message);
  expect([status, state()]).toEqual([message === "usage:" ? 2 : 1, before]);
});

it.each([
  ["git commit -qm Other --allow-empty", "HEAD moved meanwhile"],
  ["git mv CHANGELOG.md other", "uncommitted changes"],
])("refuses to release if %j ran while the set was made", (line, message) => {
  commit({ "tools/run-ts.mjs": `import { execSync } from "node:child_process"; execSync("${line}");` });
  expect(release("make", "0.10.0")).toMatchObject({ status: 1, stderr: expect.stringContaining(message) as unknown });
  expect([git("tag"), read("package.json")]).toEqual(["", FILES["package.json"]]);
});
