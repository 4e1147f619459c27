/**
 * etcd 3.4's end-to-end suite, built by `npm run real-etcd` from Debian's source package (golang-etcd-server-dev) and
 * run against the programs in a directory. Its ports are fixed, so only one run at a time is possible.
 */
import { execFile } from "node:child_process";
import { cpSync, existsSync, mkdirSync, mkdtempSync, renameSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { cache } from "./go-programs.ts";

const GOPATH = "/usr/share/gocode";
const SOURCE = join(GOPATH, "src/go.etcd.io/etcd");

export const SUITE_FROM =
  "needs Go and etcd 3.4's sources: apt-get install golang-go golang-etcd-server-dev, then npm run real-etcd";

/** Part of the cache key: the source files have the date of their package. */
const sourceDate = statSync(join(SOURCE, "tests/e2e/main_test.go"), { throwIfNoEntry: false })?.mtimeMs;
const PROGRAM = join(cache, `e2e-3.4-${sourceDate}`);

export const hasSuite = existsSync(PROGRAM);

const run = promisify(execFile);

/**
 * Compiles the suite, which takes about two minutes, once per user.
 * @returns the path of the program, or undefined if the sources are not installed
 */
export async function buildSuite(): Promise<string | undefined> {
  if (sourceDate === undefined) return undefined;
  if (hasSuite) return PROGRAM;
  const unfinished = `${PROGRAM}.${process.pid}`;
  await run("go", ["test", "-vet=off", "-c", "-o", unfinished, "."], {
    cwd: join(SOURCE, "tests/e2e"),
    env: { ...process.env, GO111MODULE: "off", GOPATH, GOFLAGS: "" },
  });
  renameSync(unfinished, PROGRAM);
  return PROGRAM;
}

export type Verdict = "PASS" | "FAIL" | "SKIP";

export interface SuiteResult {
  readonly test: string;
  readonly verdict: Verdict;
  /** the suite's failure message */
  readonly said: string;
}

export class EtcdSuite {
  private constructor(
    /** its tests' relative paths start here */
    private readonly cwd: string,
    private readonly fixtures: string,
  ) {}

  /** Sets up a temporary directory, which the caller removes. */
  static setUp(): { suite: EtcdSuite; directory: string } {
    const directory = mkdtempSync(join(tmpdir(), "etcd-suite-"));
    const cwd = join(directory, "tests/e2e");
    const fixtures = join(directory, "integration/fixtures");
    mkdirSync(cwd, { recursive: true });
    cpSync(join(SOURCE, "integration/fixtures"), fixtures, { recursive: true });
    return { suite: new EtcdSuite(cwd, fixtures), directory };
  }

  async names(): Promise<readonly string[]> {
    const { stdout } = await run(PROGRAM, ["-test.list", ".*"], { cwd: this.cwd });
    return stdout.split("\n").filter((name) => name.startsWith("Test"));
  }

  /**
   * Runs tests in one process. If the suite panics, the remaining tests count as failed.
   * @param binDir the directory that contains etcd and etcdctl
   */
  async run(tests: readonly string[], binDir: string, timeoutSeconds: number): Promise<readonly SuiteResult[]> {
    const args = [
      "-test.v",
      `-test.timeout=${timeoutSeconds}s`,
      `-test.run=^(${tests.join("|")})$`,
      `-bin-dir=${binDir}`,
      `-cert-dir=${this.fixtures}`,
    ];
    const output = await run(PROGRAM, args, { cwd: this.cwd, maxBuffer: 1 << 28 }).then(
      ({ stdout }) => stdout,
      (error: { stdout?: string; message: string }) => error.stdout ?? error.message,
    );
    return tests.map((test) => {
      const verdict = (new RegExp(`^--- (PASS|FAIL|SKIP): ${test} `, "m").exec(output)?.[1] ?? "FAIL") as Verdict;
      const printed =
        verdict === "FAIL"
          ? (/^ {4}\S+_test\.go:\d+: .*$/m.exec(output.slice(output.indexOf(`=== RUN   ${test}\n`)))?.[0].trim() ?? "")
          : "";
      return { test, verdict, said: printed };
    });
  }
}
