/** A directory with a user's data directory (`data`) and other files (`files`), and the built program working on it. */
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { QUORUM_LAB, quorumLab } from "../shell/quorum-lab.ts";

/** A command of quorum-lab, with its expected result. */
export interface Step {
  readonly args: readonly string[];
  readonly input?: string;
  /** its exit code; by default 0 */
  readonly exits?: number;
  /** texts that its standard output must contain */
  readonly prints?: readonly string[];
}

/** Elsewhere, the program ignores XDG_DATA_HOME, and would change the user's own data. */
export const canUseSets = process.platform === "linux" && existsSync(QUORUM_LAB);

const COMMAND_MS = 600_000;

export class StoredSet {
  readonly directory = mkdtempSync(join(tmpdir(), "quorum-released-"));

  /** @param archive unpacked into the directory; without it, the set is empty */
  constructor(archive?: string) {
    if (archive === undefined) mkdirSync(this.path("files"));
    else execFileSync("tar", ["-xzf", archive, "-C", this.directory, "--strip-components=1"]);
  }

  path(name: string): string {
    return join(this.directory, name);
  }

  text(name: string): string {
    return readFileSync(this.path(name), "utf8");
  }

  /** Runs quorum-lab in `files`. @param data the data directory, relative to the set */
  run(
    args: readonly string[],
    { input = "", data = "data" } = {},
  ): Promise<{ code: number | null; stdout: string; stderr: string }> {
    return quorumLab(args, {
      cwd: this.path("files"),
      env: { ...process.env, XDG_DATA_HOME: this.path(data), QUORUM_LAB_KUBECTL: "own" },
      input,
      limitMs: COMMAND_MS,
    });
  }

  /** @returns its standard output @throws Error if it fails, or does not print what it must */
  async perform({ args, input = "", exits = 0, prints = [] }: Step): Promise<string> {
    const { code, stdout, stderr } = await this.run(args, { input });
    const absent = prints.find((text) => !stdout.includes(text));
    if (code === exits && absent === undefined) return stdout;
    const problem = code === exits ? `did not print ${JSON.stringify(absent)}` : `exited with ${code}`;
    throw new Error(`quorum-lab ${args.join(" ")}: ${problem}\n${stdout}${stderr}`);
  }

  /** Performs a command line whose arguments have no spaces. */
  output(line: string): Promise<string> {
    return this.perform({ args: line.split(" ") });
  }

  async json(line: string): Promise<unknown> {
    return JSON.parse(await this.output(line));
  }

  /** Adds a class file to an empty data directory. @returns the output of `class list --json` */
  async classesAfterAdding(file: string): Promise<unknown> {
    const data = `data-for-${file}`;
    const { code, stderr } = await this.run(["class", "add", file], { data });
    if (code !== 0) throw new Error(stderr);
    return JSON.parse((await this.run(["class", "list", "--json"], { data })).stdout);
  }

  remove(): void {
    rmSync(this.directory, { recursive: true, force: true });
  }
}

/** Runs the checks of a set on a copy of it. @returns how many there were @throws Error at the first that fails */
export async function checkSet(archive: string): Promise<number> {
  const set = new StoredSet(archive);
  try {
    const checks = JSON.parse(set.text("checks.json")) as readonly Step[];
    for (const check of checks) await set.perform(check);
    return checks.length;
  } finally {
    set.remove();
  }
}
