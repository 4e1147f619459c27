/**
 * `npm test`: every check of the project; `npm run test:NAME` runs one part, `npm test -- FILE` a file or folder, and
 * `npm test -- --changed` what uncommitted changes touch; other options are vitest's too, as `-u` or `-t=NAME`.
 * A skipped test is told by name. The last line is always `N passed, N failed, N skipped`.
 *
 * A whole run has two lanes side by side, each of which takes the next part when it has done one: parts that wait for processes
 * leave time to those that compute. A third takes what both leave: the static checks, then parts that only compute. Each part's output is
 * printed when it ends.
 *
 * A few files that failed while the other lane kept the machine busy are run once more by themselves: it is told which failures
 * did not come again. They stay failures.
 */
import { spawn } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statfsSync } from "node:fs";
import { constants, setPriority } from "node:os";
import { delimiter, join } from "node:path";
import { fileURLToPath } from "node:url";
import { Outcome, readReport } from "./test-outcome.mjs";

const project = fileURLToPath(new URL("..", import.meta.url));
const results = join(project, "test", "results");
const cache = join(project, "node_modules", ".cache");
const outcome = new Outcome();
/** files that failed */
const MOST_RUN_AGAIN = 4;
/** Lines of vitest's own account of a part's failures that are told again at the end: it shows what was expected and what came. */
const ACCOUNT_LINES = 80;
const accounts = [];
/**
 * Tests and linters run much code a few times, and what they make lives for a moment. A larger young generation saves a tenth of their time;
 * another tenth went into optimizing functions that were not called again. Later versions of V8 refuse the flag for that.
 */
const NODE_FLAGS = [
  "--max-semi-space-size=64",
  ...(process.versions.node.startsWith("20.") ? ["--interrupt-budget=1000000"] : []),
];

/** The programs are built before any part that starts them: no test file needs to bundle them again. */
const env = { ...process.env, OUR_ETCD: process.env.OUR_ETCD ?? join(project, "dist", "bin", "etcd") };
/** Windows spells it otherwise. */
const PATH = Object.keys(env).find((name) => name.toUpperCase() === "PATH") ?? "PATH";
// node reads these authorities at each of the thousands of starts, some 40 ms a time, and no test asks anybody outside
delete env.NODE_EXTRA_CA_CERTS;
// the labs of whoever runs the tests may have another API server: those of the tests have ours
delete env.KUBE_APISERVER;
// kubectl, real members and the type checker are Go programs that live briefly: with fewer collections they take a sixth less
env.GOGC ??= "300";
// oxlint starts its type checker by name
env[PATH] = [join(project, "test", "node_modules", ".bin"), env[PATH]].join(delimiter);
// hundreds of members sync their disks: a fifth of the time, which tells nothing that a killed process would not
const MEMORY = "/dev/shm";
const MEMORY_WANTED = 8 * 1024 ** 3;
if (env.TMPDIR === undefined && existsSync(MEMORY)) {
  const { bavail, bsize } = statfsSync(MEMORY);
  if (bavail * bsize >= MEMORY_WANTED) {
    const folder = mkdtempSync(join(MEMORY, "quorum-lab-tests-"));
    env.TMPDIR = folder;
    process.on("exit", () => rmSync(folder, { recursive: true, force: true }));
    for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => process.exit(130));
  }
}

/** The script of a package's program, for node: what lies in node_modules/.bin cannot be started on Windows without a shell. */
function bin(name, from = name) {
  const folder = [project, join(project, "test")].map((above) => join(above, "node_modules", from)).find(existsSync);
  if (folder === undefined)
    throw new Error(`${from} is not installed: npm ci does that, unless it is told to ignore scripts`);
  const { bin } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  return join(folder, typeof bin === "string" ? bin : bin[name]);
}

/** `yielding`: it runs when nothing else wants a core */
function run(command, args, { quiet = false, yielding = false } = {}) {
  return new Promise((resolve) => {
    const child = spawn(command, args, {
      cwd: project,
      env,
      stdio: quiet ? ["ignore", "pipe", "pipe"] : ["ignore", "inherit", "inherit"],
    });
    if (yielding && child.pid !== undefined) setPriority(child.pid, constants.priority.PRIORITY_LOW);
    let output = "";
    for (const stream of quiet ? [child.stdout, child.stderr] : []) {
      stream.setEncoding("utf8");
      stream.on("data", (chunk) => (output += chunk));
    }
    child.on("error", (error) => resolve({ code: 127, output: String(error) }));
    child.on("close", (code) => resolve({ code: code ?? 1, output }));
  });
}

/** Seconds since it was made, as text. */
function stopwatch() {
  const started = Date.now();
  return () => ((Date.now() - started) / 1000).toFixed(1);
}

/** A check that has only one outcome: that of a script for node. */
async function check(name, args, yielding = false) {
  const seconds = stopwatch();
  const { code, output } = await run(process.execPath, [...NODE_FLAGS, ...args], { quiet: true, yielding });
  outcome.add(
    name,
    code === 0
      ? { passed: 1 }
      : { failed: [{ name: `ended with ${code}`, why: output.trim().split("\n").slice(-4).join("\n    ") }] },
  );
  console.log(`${code === 0 ? "ok  " : "FAIL"} ${name} (${seconds()} s)`);
  if (code !== 0) console.log(output);
}

/** @returns what each test file came to */
async function runFiles(name, paths, extra, beside) {
  mkdirSync(results, { recursive: true });
  const report = join(results, `${name}.json`);
  rmSync(report, { force: true });
  if (!beside) console.log(`\n# ${name}`);
  const { code, output } = await run(
    process.execPath,
    [
      ...NODE_FLAGS,
      bin("vitest"),
      "run",
      "--config",
      "test/vitest.config.ts",
      ...paths,
      "--reporter=default",
      "--reporter=json",
      `--outputFile.json=${report}`,
      ...extra,
    ],
    {
      quiet: beside,
    },
  );
  if (beside) {
    console.log(`\n# ${name}\n${output.trimEnd()}`);
    const [, account] = output.split(/^.*Failed (?:Tests|Suites) \d+.*$/m);
    if (account !== undefined) accounts.push(account.trim().split("\n").slice(0, ACCOUNT_LINES).join("\n"));
  }
  const files = existsSync(report) ? readReport(report, project) : new Map();
  // an error outside any test fails the run and stands in no report
  if (code !== 0 && ![...files.values()].some(({ failed }) => failed.length > 0)) {
    const why = /Unhandled (?:Error|Rejection)[\s\S]{0,600}/.exec(output)?.[0] ?? "see its output";
    files.set(`vitest of ${name}`, {
      passed: 0,
      failed: [{ name: `ended with ${code} and no failed test`, why }],
      skipped: [],
    });
  }
  return files;
}

const vitest = async (...how) => outcome.addFiles(await runFiles(...how));

const staticChecks = [
  ["catalogues name all there is", ["tools/catalogues.mjs", "--check"]],
  ["codecs are as their schemas generate them", ["tools/protogen/generate.mjs", "--check"]],
  ["written as the formatter writes", [bin("oxfmt"), "--check"]],
  ["types and lint", [bin("oxlint"), "--type-aware", "--type-check", "."]],
  [
    "lint of the window",
    [
      bin("eslint"),
      "--config",
      "test/eslint.config.js",
      "--max-warnings",
      "0",
      "renderer/**/*.svelte",
      "renderer/**/*.svelte.ts",
    ],
  ],
  ["types of the window", [bin("svelte-check"), "--tsconfig", "renderer/tsconfig.json", "--fail-on-warnings"]],
  [
    "import directions",
    [
      bin("depcruise", "dependency-cruiser"),
      "--config",
      ".dependency-cruiser.cjs",
      "core",
      "electron",
      "renderer",
      "test",
    ],
  ],
  ["dead code", [bin("knip"), "--no-progress"]],
];

/** Unit tests of what is not in `core`, and of its decoders with whatever comes. */
const farUnits = ["electron/", "test/repository/", "test/fuzz"];

/** Two of each scene. By number and not by time: a slow machine would hardly get beyond those that once failed. */
const FRESH_SEEDS = "50";

/** Long forms, which .ci/run and `npm test -- peers` have. */
const WITHOUT_LONG_FORMS = ["kubeadm-external", "own-kubectl"].flatMap((name) => [
  "--exclude",
  `test/kube/${name}.test.ts`,
]);

/** What each part runs. `beside`: another lane runs too, so it is to keep its output together. */
const parts = {
  async static(beside) {
    if (!beside) console.log("\n# static");
    const left = [...staticChecks];
    const worker = async () => {
      for (let next = left.shift(); next !== undefined; next = left.shift()) await check(...next, beside);
    };
    await Promise.all([worker(), worker()]);
  },
  unit: (beside) => vitest("unit", beside ? ["core/"] : ["core/", ...farUnits], ["--maxWorkers=2"], beside),
  /** apart from the others in a whole run, for whichever lane has time */
  fuzz: (beside) => vitest("fuzz", farUnits, ["--maxWorkers=1"], beside),
  // `core/etcd/raft` belongs to two parts; in a whole run its tests count once
  raft: (beside) =>
    vitest("raft", beside ? ["test/raft"] : ["test/raft", "core/etcd/raft"], ["--maxWorkers=1"], beside),
  async simulation(beside) {
    await vitest("simulation", ["test/simulation"], ["--maxWorkers=1"], beside);
    // other seeds for each commit: a run that fails names its seeds, and they fail again
    const from = String(
      Number.parseInt((await run("git", ["rev-parse", "--short=7", "HEAD"], { quiet: true })).output, 16) || 1,
    );
    const { code, output } = await run(
      process.execPath,
      [
        "tools/run-ts.mjs",
        "test/simulation/simulate.ts",
        "--once-failed",
        "--seeds",
        FRESH_SEEDS,
        "--from",
        from,
        "--processes",
        beside ? "1" : "2",
      ],
      { quiet: true },
    );
    console.log(output.trimEnd());
    const seeds = Number(/(\d+) passed, 0 failed\s*$/.exec(output)?.[1] ?? 0);
    outcome.add(
      "simulate",
      code === 0 && seeds > 0
        ? { passed: seeds }
        : { failed: [{ name: `ended with ${code}`, why: output.trim().split("\n").slice(-6).join("\n    ") }] },
    );
  },
  member: (beside) =>
    vitest("member", ["test/member", "test/released", "test/hostile", "test/crash"], ["--maxWorkers=2"], beside),
  peers: (beside) =>
    vitest("peers", ["test/peers", "test/kube"], ["--maxWorkers=2", ...(beside ? WITHOUT_LONG_FORMS : [])], beside),
  shell: (beside) => vitest("shell", ["test/shell"], ["--maxWorkers=2"], beside),
  packages: (beside) => vitest("packages", ["test/packages"], ["--maxWorkers=1"], beside),
  platforms: (beside) => vitest("platforms", ["test/platforms"], ["--maxWorkers=2"], beside),
  /** some short ones in a whole run; by itself every drill with three seeds, six at once: they wait most of the time */
  async drills(beside) {
    if (!beside) {
      env.DRILLS ??= "all";
      env.DRILL_SEEDS ??= "1,2,3";
    }
    await vitest("drills", ["test/drills"], ["--maxWorkers=1", `--maxConcurrency=${beside ? 1 : 6}`], beside);
  },
  window: (beside) =>
    vitest("window", ["test/window"], ["--no-file-parallelism", "--exclude", "test/window/electron.test.ts"], beside),
  electron: (beside) => vitest("electron", ["test/window/electron.test.ts"], [], beside),
};
/** While the programs are built, what does without them; then the longest. */
const long = ["unit", "peers", "window", "shell", "member", "platforms"];
/** Each keeps one core busy and hardly waits: they fill the time in which the long ones do. */
const computing = ["simulation", "fuzz", "raft"];
/** Each keeps one core busy at most, so a lane takes two of them at a time. */
const short = ["drills", "packages", "electron"];
const needsBuild = new Set(["member", "peers", "shell", "platforms", "packages", "drills", "window", "electron"]);
let built;
const build = () => (built ??= check("build", ["tools/build.mjs", "--if-stale"]));

/** Takes one part after the other from `names`, as the other lane may do as well. */
async function runParts(names, beside) {
  for (let name = names.shift(); name !== undefined; name = names.shift()) {
    if (needsBuild.has(name)) await build();
    const seconds = stopwatch();
    await parts[name](beside);
    console.log(`(${name}: ${Number(seconds()).toFixed(0)} s)`);
  }
}

const words = process.argv.slice(2);
const wanted = words.filter((word) => word in parts);
const options = words.filter((word) => word.startsWith("-"));
const files = words.filter((word) => !(word in parts) && !options.includes(word));
for (const file of files) {
  if (!existsSync(join(project, file))) {
    console.error(`no such file or part: ${file}; parts are ${Object.keys(parts).join(", ")}`);
    process.exit(2);
  }
}
const seconds = stopwatch();
mkdirSync(cache, { recursive: true });
const chosen = files.length > 0 || options.length > 0;
if (chosen) await build();
if (words.length > 0) {
  await runParts(wanted, false);
  if (chosen) await vitest("files", files, options, false);
} else {
  // a build writes them anew: what is committed is looked at before
  await check(...staticChecks.shift());
  const inTurn = async (...lists) => {
    for (const names of lists) await runParts(names, true);
  };
  const lane = () => inTurn(long).then(() => Promise.all([inTurn(short, computing), inTurn(short, computing)]));
  await Promise.all([build(), lane(), lane(), inTurn(["static"], computing)]);
}
const failedFiles = outcome.failedFiles().filter((file) => file.endsWith(".test.ts"));
// more than a few are no matter of a busy machine
if (words.length === 0 && failedFiles.length > 0 && failedFiles.length <= MOST_RUN_AGAIN)
  outcome.noteAlone(await runFiles("again", failedFiles, ["--maxWorkers=1"], false));
for (const account of accounts) console.log(`\n${account}`);
console.log(`\nall of it took ${Number(seconds()).toFixed(0)} s`);
process.exitCode = outcome.close() ? 0 : 1;
