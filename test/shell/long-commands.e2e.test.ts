/** Progress and Ctrl-C. The inputs are named pipes, so a command is still running however fast the computer is. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { open } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { serveEndlessArchive } from "../../core/lab/testing/endless-archive.ts";
import { CTRL_C, hasScript, PseudoTerminal } from "../drills/pseudo-terminal.ts";
import { TWO_SITES } from "../../renderer/testing/lab-states.ts";
import { missing, needs, start } from "./quorum-lab.ts";

describe.skipIf(missing.length > 0 || !hasScript)(`a long command${needs}`, { timeout: 240_000 }, () => {
  let base: string;
  let input: string;
  beforeEach(() => {
    base = mkdtempSync(join(tmpdir(), "quorum-long-"));
    input = join(base, "input");
  });
  afterEach(() => rmSync(base, { recursive: true, force: true }));

  it("lab open shows its progress on a terminal, and erases it after Ctrl-C", async () => {
    const served = serveEndlessArchive(input);
    const terminal = new PseudoTerminal(["lab", "open", input, "--labs", join(base, "labs")]);
    await terminal.sees(/\rUnpacking \d+% \(Ctrl-C cancels\)/);
    terminal.type(CTRL_C);
    await terminal.sees(/\r\x1b\[Kquorum-lab: interrupted; nothing was changed/);
    expect((await terminal.exit()).status).toBe(130);
    expect(readdirSync(join(base, "labs"))).toEqual([]);
    await served;
  });

  it.each([
    ["replay", ["replay"], "-o", readFileSync(TWO_SITES)],
    ["drill overview", ["drill", "overview"], "--report", '{"version": 2, "learner": "Ana", "attempts": []}'],
  ])("%s writes no file after Ctrl-C", async (_, command, option, content) => {
    execFileSync("mkfifo", [input]);
    const { child, finished } = start([...command, input, option, join(base, "output.html")]);
    const pipe = await open(input, "w");
    child.kill("SIGINT");
    await pipe.writeFile(content).finally(() => pipe.close());
    expect(await finished).toEqual({ code: 130, out: "", err: "" });
    expect(readdirSync(base)).toEqual(["input"]);
  });

  it("Ctrl-C ends a command that only prints, in the middle of its synchronous work", async () => {
    execFileSync("mkfifo", [input]);
    const { child, stop } = start(["drill", "overview", input]);
    await using _pipe = await open(input, "w");
    await stop("SIGINT");
    expect(child.signalCode).toBe("SIGINT");
  });

  it("drill run shows that it grades, and removes its lab after Ctrl-C", async () => {
    // A failing check is repeated for longer than a quick task takes.
    const terminal = new PseudoTerminal(["drill", "run", "first-key", "--solution", "/dev/null"]);
    await terminal.sees(/\rGrading \(Ctrl-C cancels\)/);
    terminal.type(CTRL_C);
    await terminal.exit();
    expect(readdirSync(terminal.temporary)).toEqual([]);
  });
});
