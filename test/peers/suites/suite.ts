/**
 * The suites of etcd 3.7's published test module, pinned by go.mod in this directory. Each is built once per user and
 * run against the programs in a directory.
 */
import { execFile, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import type { Verdict } from "../e2e-suite.ts";
import { cache } from "../go-programs.ts";
import { newestOf } from "../real-etcd/releases.ts";

export const SUITES = ["common", "e2e", "robustness"] as const;
export type SuiteName = (typeof SUITES)[number];

const MODULE = "go.etcd.io/etcd/tests/v3";
const here = fileURLToPath(new URL("./", import.meta.url));
const run = promisify(execFile);
const go = async (...args: string[]): Promise<string> =>
  (await run("go", args, { cwd: here, env: { ...process.env, CGO_ENABLED: "0" } })).stdout;

/** The suites use fixed ports, so tests can run in parallel only in separate network namespaces. */
const OWN_NETWORK = [
  "unshare",
  "--map-root-user",
  "--net",
  "--pid",
  "--fork",
  "--mount-proc",
  "sh",
  "-c",
  'ip link set lo up && "$@"',
  "sh",
] as const;
export const runsSideBySide = spawnSync(OWN_NETWORK[0], [...OWN_NETWORK.slice(1), "true"]).status === 0;

export interface Result {
  readonly verdict: Verdict;
  /** the test's complete output */
  readonly output: string;
}

/** Go reports PASS for a test whose subtests were all skipped. Such a test has checked nothing, so it counts as skipped. */
export function verdictOf(test: string, stdout: string): Verdict {
  const verdict = (new RegExp(`^--- (PASS|FAIL|SKIP): ${test} `, "m").exec(stdout)?.[1] ?? "FAIL") as Verdict;
  const hasSubtest = (wanted: Verdict): boolean => stdout.includes(`    --- ${wanted}: ${test}/`);
  return verdict === "PASS" && hasSubtest("SKIP") && !hasSubtest("PASS") ? "SKIP" : verdict;
}

async function built(name: SuiteName): Promise<string> {
  const pins = createHash("sha256").update(readFileSync(join(here, "go.sum")));
  const program = join(cache, `${name}-${pins.digest("hex").slice(0, 8)}`);
  if (existsSync(program)) return program;
  const unfinished = `${program}.${process.pid}`;
  await go("test", "-c", "-trimpath", "-vet=off", "-ldflags=-s -w", "-tags=e2e", "-o", unfinished, `${MODULE}/${name}`);
  renameSync(unfinished, program);
  return program;
}

export class Suite {
  private constructor(
    private readonly program: string,
    private readonly directory: string,
    private readonly cwd: string,
  ) {}

  /**
   * Creates the directory layout of etcd's repository, which the tests expect.
   * @param programs the directory that contains etcd and etcdutl
   * @param etcdctl its path; by default, it is in the same directory
   */
  static async open(name: SuiteName, programs: string, etcdctl = join(programs, "etcdctl")): Promise<Suite> {
    const program = await built(name);
    const source = (JSON.parse(await go("mod", "download", "-json", MODULE)) as { readonly Dir: string }).Dir;
    const directory = mkdtempSync(join(tmpdir(), "etcd-suite-"));
    const tests = join(directory, "tests");
    cpSync(join(source, "fixtures"), join(tests, "fixtures"), { recursive: true });
    // Go keeps its modules read-only
    for (const path of ["", ...readdirSync(join(tests, "fixtures"))]) chmodSync(join(tests, "fixtures", path), 0o700);
    for (const path of [join(directory, "bin"), join(tests, name)]) mkdirSync(path);
    for (const one of ["etcd", "etcdutl"]) symlinkSync(join(programs, one), join(directory, "bin", one));
    symlinkSync(etcdctl, join(directory, "bin", "etcdctl"));
    symlinkSync(newestOf("3.6").etcd, join(directory, "bin", "etcd-last-release"));
    return new Suite(program, directory, join(tests, name));
  }

  async names(): Promise<readonly string[]> {
    const { stdout } = await run(this.program, ["-test.list", "^Test"], { cwd: this.cwd });
    return stdout.split("\n").filter((line) => line.startsWith("Test"));
  }

  /**
   * Runs one test in its own process, because a panic would abort all later tests.
   * @param reports where a failed robustness scenario saves its history and data directories
   * @param variables added to the environment, which the members inherit
   */
  async run(test: string, timeoutSeconds: number, reports: string, variables: NodeJS.ProcessEnv): Promise<Result> {
    const [command, ...args] = [
      ...(runsSideBySide ? OWN_NETWORK : []),
      this.program,
      "-test.v",
      `-test.timeout=${timeoutSeconds}s`,
      `-test.run=^${test}$`,
    ];
    const env = {
      ...process.env,
      ...variables,
      NODE_EXTRA_CA_CERTS: undefined,
      EXPECT_DEBUG: "true",
      RESULTS_DIR: reports,
    };
    const { stdout, stderr } = await run(command, args, { cwd: this.cwd, env, maxBuffer: 1 << 28 }).catch(
      (error: { stdout: string; stderr: string }) => error,
    );
    return { verdict: verdictOf(test, stdout), output: stdout + stderr };
  }

  close(): void {
    rmSync(this.directory, { recursive: true, force: true });
  }
}
