/** Usage errors and completion of `quorum-lab`, as built. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join, resolve } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { canUseSets } from "./stored-set.ts";

describe.skipIf(!canUseSets)("the command line (Linux; npm run build)", { timeout: 120_000 }, () => {
  let home: string;

  function run(program: string, args: readonly string[], input = "") {
    const PATH = `${resolve("dist/bin")}${delimiter}${process.env["PATH"]}`;
    const env = { PATH, HOME: home, TERM: "dumb" };
    const { status, stdout, stderr } = spawnSync(program, args, { cwd: home, env, input, encoding: "utf8" });
    return { status, stdout, stderr };
  }

  beforeAll(() => {
    home = mkdtempSync(join(tmpdir(), "quorum-lab-completion-"));
    writeFileSync(join(home, "my snapshot.db"), "");
    writeFileSync(join(home, "output.txt"), "");
    mkdirSync(join(home, "outside"));
  });
  afterAll(() => rmSync(home, { recursive: true, force: true }));

  it("rejects an option of another command, and exits with 2", () => {
    expect(run("quorum-lab", ["lab", "list", "--json", "--seed", "x"])).toEqual({
      status: 2,
      stdout: "",
      stderr: expect.stringMatching(/^quorum-lab: lab list has no option --seed/),
    });
  });

  it("prints a usage error in three lines, and exits with 2", () => {
    expect(run("quorum-lab", ["drill", "list", "--jsno"])).toEqual({
      status: 2,
      stdout: "",
      stderr: `quorum-lab: Unknown option '--jsno'\nDid you mean "--json"?\nRun "quorum-lab help drill list" for usage.\n`,
    });
  });

  it("completes commands, options, values, names and paths in an interactive bash", () => {
    expect(run("quorum-lab", ["lab", "create", "demo", "--labs", "library"]).status).toBe(0);
    const cases = [
      ["bac\treh\t", "backup rehearse"],
      ["help lab cr\t", "help lab create"],
      ["lab create a --temp\tlea\t", "lab create a --template learner"],
      ["exam --topic=sec\t", "exam --topic=security"],
      ["--seed 1 drill run lost-q\t", "--seed 1 drill run lost-quorum"],
      ["--labs library --lab d\t", "--labs library --lab demo"],
      ["backup check my\t", "backup check my snapshot.db"],
      ["lab list --labs out\t", "lab list --labs outside/"],
      ["drill list --po\t", "drill list --po"],
      ["lab create out\t", "lab create out"],
    ];
    // Ctrl-A moves to the start of the line, so that bash prints the completed line instead of running it.
    const keys = cases.map(([typed]) => `quorum-lab ${typed}\x01echo \n`).join("");
    const { stdout } = run("bash", ["--norc", "-i"], `eval "$(quorum-lab completion bash)"\n${keys}`);
    expect(stdout.trimEnd().split("\n")).toEqual(cases.map(([, completed]) => `quorum-lab ${completed}`));
  });
});
