/**
 * Runs several hundred short programs in the system's awk and in ours, and compares output, exit code and created
 * files.
 */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { awk } from "../../core/userland/tools/awk/index.ts";
import { type AwkCase, FIELD_CASES, FILES } from "./awk-cases.ts";
import { LANGUAGE_CASES } from "./awk-language-cases.ts";
import { SCRIPT_CASES } from "./awk-script-cases.ts";
import { runInDirectory } from "./run-in-directory.ts";
import { outcomeOf } from "../peers/harness/run.ts";

const ENV = { LC_ALL: "C.UTF-8", TZ: "UTC", PATH: process.env.PATH ?? "" };
const missing = spawnSync("awk", ["BEGIN { exit }"]).error !== undefined;

const GAWK = process.env["PEER_GAWK"] ?? "gawk";
const hasGawk = spawnSync(GAWK, ["BEGIN { exit }"]).error === undefined;

interface Result {
  readonly out: string;
  readonly code: number | null;
  readonly files: Readonly<Record<string, string>>;
}

async function* typed(text: string): AsyncGenerator<Buffer> {
  if (text !== "") yield await Promise.resolve(Buffer.from(text));
}

describe.skipIf(missing)(`awk matches the system's awk${missing ? ", which is not installed" : ""}`, () => {
  const base = mkdtempSync(join(tmpdir(), "quorum-lab-awk-"));
  afterAll(() => rmSync(base, { recursive: true, force: true }));

  /** Runs in a fresh directory, and adds the created files to the result. */
  async function inDirectory(
    run: (directory: string) => Promise<{ readonly out: string; readonly code: number | null }>,
  ): Promise<Result> {
    const directory = join(base, "here");
    mkdirSync(directory);
    for (const [name, text] of Object.entries(FILES)) writeFileSync(join(directory, name), text);
    const result = await run(directory);
    const made = readdirSync(directory).filter((name) => !(name in FILES));
    const files = Object.fromEntries(made.map((name) => [name, readFileSync(join(directory, name), "latin1")]));
    rmSync(directory, { recursive: true });
    return { ...result, files };
  }

  const theirs = ({ words, input = "" }: AwkCase, program = "awk"): Promise<Result> =>
    inDirectory(async (cwd) => {
      const { stdout, code } = await outcomeOf(program, words, { cwd, env: ENV, input });
      return { out: stdout, code };
    });
  const ours = ({ words, input = "" }: AwkCase): Promise<Result> =>
    inDirectory(async (directory) => {
      const { out, code } = await runInDirectory(awk, words, { directory, env: ENV, stdin: typed(input) });
      return { out: out.toString(), code };
    });

  const cases = [...FIELD_CASES, ...LANGUAGE_CASES, ...SCRIPT_CASES];
  it.skipIf(!hasGawk)("the expected output matches gawk where mawk differs (needs gawk, or PEER_GAWK)", async () => {
    for (const one of cases)
      if (one.right !== undefined && one.right.why !== "undefined")
        expect.soft((await theirs(one, GAWK)).out, one.words.join(" ")).toBe(one.right.out);
  });

  for (const one of cases) {
    const { words, input, right } = one;
    const name = `${words.join(" ")}${input === undefined ? "" : ` < ${JSON.stringify(input)}`}`
      .replaceAll("\n", "\\n")
      .slice(0, 200);
    it(right === undefined ? name : `${name} (${right.why})`, async () => {
      const expected = right === undefined ? await theirs(one) : { out: right.out, code: 0, files: {} };
      expect(await ours(one)).toEqual(expected);
    });
  }
});
