/**
 * Builds the programs, and runs Vitest with test/vitest.config.ts.
 * - `npm test`: the static checks, the unit tests and the smoke tests.
 * - `npm run test:all`: every test file.
 * - `npm test -- PATH`: one file or directory. Options, such as `-u` or `--shard=1/2`, go to Vitest.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, existsSync, mkdtempSync, rmSync, statfsSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { project } from "./freshness.mjs";

/**
 * Tests run much code a few times and create short-lived objects. A larger young generation saves a tenth of their
 * time, and optimizing functions later saves another tenth. Later versions of V8 reject the second flag.
 */
const NODE_FLAGS = [
  "--max-semi-space-size=64",
  ...(process.versions.node.startsWith("20.") ? ["--interrupt-budget=1000000"] : []),
];
const QUICK_PATHS = [
  ...["core/", "electron/", "renderer/", "test/static/", "test/repository/", "test/linearizability/", "test/queue/"],
  "test/simulation/first-seeds.test.ts",
  // A cluster, a drill and the UI, each as built.
  "test/shell/playbook.test.ts",
  "test/drills/command-line.test.ts",
  "test/window/labs.test.ts",
];
/** These would double the time of `npm test`. */
const SLOW = [
  "core/lab/{certificates,damaged-hosts,eight-hours,killed}.test.ts",
  "core/lab/backups/{backup-service,create-lab}.test.ts",
  "core/lab/disk/explore.test.ts",
  "core/lab/library/same-lab.test.ts",
  "core/userland/resource-limits.test.ts",
  "test/queue/summary.test.ts",
  "test/repository/{bench,release}.test.ts",
];
const QUICK = [
  ...QUICK_PATHS,
  ...SLOW.map((pattern) => `--exclude=${pattern}`),
  // These files hardly wait, so further workers would only load the same modules again.
  `--maxWorkers=${Math.min(availableParallelism(), 8) + 1}`,
];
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

const given = process.argv.slice(2);
const args = given.length === 0 ? QUICK : given.filter((arg) => arg !== "all");
// Vitest would ignore a mistyped path beside a correct one.
const missing = args.find((arg) => /^[\w.]+\//.test(arg) && !existsSync(join(project, arg)));
if (missing !== undefined) refuse(`no such file or directory: ${missing}`);
if (!existsSync(VITEST)) refuse("Vitest is not installed: run npm ci");

// The build regenerates the catalogs, so the committed ones are checked first.
if (given.length === 0) await node("tools/catalogs.mjs", "--check");
await node("tools/build.mjs", "--if-stale");
await node(VITEST, "run", "--config", "test/vitest.config.ts", ...args);
