/** Drives `exam`, `drill run` and `sh` through a real pseudo-terminal. */
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { type Progress, readProgress } from "../../core/drills/progress.ts";
import { QUORUM_LAB, quorumLabSync } from "../shell/quorum-lab.ts";
import { CTRL_C, hasScript, PROMPT, PseudoTerminal, STRAY_KEYS } from "./pseudo-terminal.ts";

/** One host keeps it cheap. Its setup waits for the test, so that typing during the setup is no race. */
const DRILL = {
  "drill.md": `---
title: Write a key
level: 1
topic: set-up
minutes: 30
needs: {hosts: 1, members: 1}
writes: 0
---
## Why
To test the terminal.

## Task
Set the key \`done\` to \`yes\`.

## Hints
1. Use etcdctl.

## Debrief
That is all.

## Links
- https://etcd.io/docs/
`,
  "checks.yaml": `- id: done
  name: The key is set
  key: {key: done, value: 'yes'}
- id: released
  name: The test does not hold back the grading
  command: {host: m1, run: "while [ -e /root/hold ]; do sleep 0.05; done"}
`,
  "setup.sh": "touch /root/waiting\nuntil [ -s /root/waiting ]; do sleep 0.05; done\ngrep -q succeed /root/waiting\n",
  "reference.sh": "etcdctl put done yes\n",
  "wrong-1.sh":
    "# title: Any value will do.\n# fails: done because /no/\n# costs: The key is wrong.\netcdctl put done no\n",
};
const END_EXAM = /End the exam\?[^]*?Type y or n: /;
const IGNORED = /Input is ignored while no shell is open/;

/** Waits until a drill's setup is running. @returns a function that lets it end */
async function duringSetup({ temporary }: PseudoTerminal): Promise<(outcome: "succeed" | "fail") => void> {
  const find = (): string | undefined =>
    readdirSync(temporary)
      .map((lab) => join(temporary, lab, "hosts/m1/root/waiting"))
      .find((file) => statSync(file, { throwIfNoEntry: false })?.size === 0);
  await expect.poll(find, { timeout: 150_000 }).toBeDefined();
  return (outcome) => writeFileSync(find()!, outcome);
}

/** Submits a solved task whose final checks wait. @returns a function that lets them end */
async function submitAndHold(terminal: PseudoTerminal): Promise<() => void> {
  terminal.type("etcdctl put done yes; touch /root/hold; drill finish\r");
  await terminal.sees(/Submitted\./);
  const files = readdirSync(terminal.temporary).map((lab) => join(terminal.temporary, lab, "hosts/m1/root/hold"));
  const hold = files.find((file) => existsSync(file))!;
  return () => rmSync(hold);
}

async function openShell(terminal: PseudoTerminal): Promise<void> {
  (await duringSetup(terminal))("succeed");
  await terminal.sees(PROMPT);
}

describe.skipIf(!existsSync(QUORUM_LAB) || !hasScript)("in a terminal (npm run build; util-linux's script)", () => {
  let drills: string;
  beforeAll(() => {
    drills = mkdtempSync(join(tmpdir(), "quorum-pty-drills-"));
    for (const name of ["one", "two", "three"]) {
      mkdirSync(join(drills, name));
      for (const [file, text] of Object.entries(DRILL)) writeFileSync(join(drills, name, file), text);
    }
  });
  afterAll(() => rmSync(drills, { recursive: true }));
  const exam = (): PseudoTerminal => new PseudoTerminal(["exam", "--drills", drills, "--tasks", "3", "--seed", "1"]);
  const recordedExam = (): { terminal: PseudoTerminal; data: string; progress: () => Progress } => {
    const data = mkdtempSync(join(tmpdir(), "quorum-pty-data-"));
    onTestFinished(() => rmSync(data, { recursive: true }));
    const terminal = new PseudoTerminal(["exam", "--drills", drills, "--tasks", "2", "--seed", "1"], { data });
    return { terminal, data, progress: () => readProgress(join(data, "quorum-lab", "drills.json"), "") };
  };
  const drill = (): PseudoTerminal => new PseudoTerminal(["drill", "run", "one", "--drills", drills]);
  const sh = (...args: string[]): PseudoTerminal => new PseudoTerminal(["sh", "--members", "1", ...args]);

  it("an exam accepts input and Ctrl-C in each of three tasks, and drops what is typed between them", async () => {
    const terminal = exam();
    for (const task of [1, 2, 3]) {
      await terminal.sees(new RegExp(`Task ${task} of 3`));
      const endSetup = await duringSetup(terminal);
      terminal.type(STRAY_KEYS);
      await terminal.sees(IGNORED);
      endSetup("succeed");
      await terminal.sees(PROMPT);
      terminal.type("etcdctl put done yes && cat\r");
      await terminal.sees(/OK\r/);
      terminal.type(CTRL_C);
      await terminal.sees(PROMPT);
      terminal.type("drill finish\r");
    }
    await terminal.sees(/Passed: 100%/);
    expect(await terminal.exit()).toEqual({ status: 0, unread: "" });
    expect(terminal.output).not.toContain("stray");
  });

  it("an exam goes on, and shows its result, if the learner's record cannot be written", async () => {
    const { terminal, data } = recordedExam();
    for (const task of [1, 2]) {
      await terminal.sees(new RegExp(`Task ${task} of 2`));
      await openShell(terminal);
      mkdirSync(join(data, "quorum-lab", "drills.json"), { recursive: true });
      terminal.type("etcdctl put done yes; drill finish\r");
    }
    // Once for each task, and once for the exam.
    await terminal.sees(/(?:drills\.json cannot be written[^]*){2}drills\.json cannot be written/);
    expect(await terminal.exit()).toEqual({ status: 1, unread: "" });
    expect(terminal.output).toContain("Passed: 100%");
  });

  it("an exam opens the next task while one is graded, and goes on if Ctrl-C is not confirmed", async () => {
    const { terminal, progress } = recordedExam();
    await openShell(terminal);
    const releaseFirst = await submitAndHold(terminal);
    await terminal.sees(/Task 2 of 2[^]*Set up the scenario\.\.\./);
    const endSetup = await duringSetup(terminal);
    terminal.type(CTRL_C);
    await terminal.sees(END_EXAM);
    endSetup("succeed");
    terminal.type(`${CTRL_C}stay\r`);
    await terminal.sees(PROMPT);
    expect(progress().attempts).toEqual([]);
    releaseFirst();
    await expect.poll(() => progress().attempts).toMatchObject([{ points: 100 }]);

    const releaseSecond = await submitAndHold(terminal);
    await terminal.sees(/Waiting for the final checks/);
    // The second task is not graded, but its check has passed.
    const interrupted = [{ interrupted: true, tasks: [{ points: 100 }, { points: 100 }] }];
    await expect.poll(() => progress().exams).toMatchObject(interrupted);
    terminal.type(CTRL_C);
    await terminal.sees(/Stop the final checks\?[^]*?Type y or n: /);
    terminal.type("y\r");
    await terminal.sees(/y\r/);
    releaseSecond();
    expect(await terminal.exit()).toEqual({ status: 130, unread: "" });
    expect(progress()).toMatchObject({ exams: interrupted, attempts: [{ points: 100 }] });
  });

  it("a submitted task and its commands are stored before the exam is over, without their secrets", async () => {
    const { terminal, data, progress } = recordedExam();
    await openShell(terminal);
    terminal.type("etcdctl put done yes; etcdctl put db-password hunter22\r");
    await terminal.sees(/OK[^]*OK/);
    terminal.type("drill finish\r");
    await terminal.sees(/Task 2 of 2/);
    await expect.poll(() => progress().attempts).toHaveLength(1);
    // This is all that a killed process leaves.
    const results = async (...id: string[]): Promise<string> => {
      const other = new PseudoTerminal(["drill", "results", ...id, "--drills", drills], { data });
      expect((await other.exit()).status).toBe(0);
      return other.output;
    };
    const [, id] = /([0-9a-f]{10}) .*50% +exam \S+ \(interrupted\)/.exec(await results())!;
    expect(await results(id!)).toMatch(/The exam was interrupted[^]*put db-password \*{8}/);
    await openShell(terminal);
    terminal.type("drill finish\r");
    await terminal.exit();
    expect(await results()).not.toContain("interrupted");
  });

  it("Ctrl-C between tasks ends an exam if that is confirmed, and its results so far are kept", async () => {
    const { terminal, data } = recordedExam();
    const [, code] = await terminal.sees(/code (\S+)\)/);
    await openShell(terminal);
    terminal.type("etcdctl put done yes; exit\r");
    await terminal.sees(/Task 2 of 2/);
    await duringSetup(terminal);
    terminal.type(CTRL_C + STRAY_KEYS);
    await terminal.sees(END_EXAM);
    terminal.type(`y\r${STRAY_KEYS}`);
    await terminal.sees(/100 of 100[^]* 0 of 100[^]*not started[^]*Not passed: 50%/);
    expect(await terminal.exit()).toEqual({ status: 130, unread: "" });
    expect(terminal.output).not.toMatch(/setup\.sh/);
    const env = { ...process.env, XDG_DATA_HOME: data };
    expect(quorumLabSync(["drill", "progress"], { env }).stdout).toMatch(
      new RegExp(`Exams[^]*${code}[^]*50 \\(not passed\\)`),
    );
  });

  it("Ctrl-C ends an exam at once before its first task, and nothing is recorded", async () => {
    const { terminal, progress } = recordedExam();
    await duringSetup(terminal);
    terminal.type(CTRL_C + STRAY_KEYS);
    expect(await terminal.exit()).toEqual({ status: 130, unread: "" });
    expect(terminal.output).not.toMatch(/setup\.sh|Task 2|End the exam/);
    expect(progress().exams).toBeUndefined();
  });

  it("a drill survives Ctrl-C, and what follows drill finish does not reach the user's shell", async () => {
    const terminal = drill();
    await openShell(terminal);
    terminal.type(`never run${CTRL_C}etcdctl put done yes\r`);
    await terminal.sees(/OK\r/);
    await terminal.sees(PROMPT);
    terminal.type(`drill finish\r${STRAY_KEYS}`);
    expect(await terminal.exit()).toEqual({ status: 0, unread: "" });
  });

  it.each(["SIGTERM", "SIGHUP"] as const)("%s at a drill's prompt restores the terminal", async (signal) => {
    const terminal = drill();
    await openShell(terminal);
    terminal.type(STRAY_KEYS);
    await terminal.sees(/stray line\r/);
    terminal.kill(signal);
    expect(await terminal.exit()).toEqual({ status: 130, unread: "" });
  });

  it("a drill whose setup fails leaves no input for the user's shell", async () => {
    const terminal = drill();
    const endSetup = await duringSetup(terminal);
    terminal.type(STRAY_KEYS);
    await terminal.sees(IGNORED);
    endSetup("fail");
    await terminal.sees(/setup\.sh exited with code 1/);
    expect(await terminal.exit()).toEqual({ status: 1, unread: "" });
  });

  it("closing the terminal removes a drill's lab", async () => {
    const terminal = drill();
    await openShell(terminal);
    expect(readdirSync(terminal.temporary)).not.toEqual([]);
    await terminal.hangUp();
  });

  it("sh discards the input that its script did not read", async () => {
    const terminal = sh("-c", 'read -r word; echo "got $word"; exit 3');
    terminal.type(`first\r${`${"x".repeat(99)}\r`.repeat(100)}${STRAY_KEYS}`);
    await terminal.sees(/got first/);
    expect(await terminal.exit()).toEqual({ status: 3, unread: "" });
  });

  it("sh discards unread input when it is terminated", async () => {
    const terminal = sh("-c", "echo started; sleep 1000");
    await terminal.sees(/started/);
    terminal.type(STRAY_KEYS);
    await terminal.sees(/stray rest/);
    terminal.kill("SIGTERM");
    expect((await terminal.exit()).unread).toBe("");
  });

  it("sh - runs a typed script, and discards what follows Ctrl-D", async () => {
    const terminal = sh("-");
    terminal.type(`cat; exit 4\r\x04${STRAY_KEYS}`);
    expect(await terminal.exit()).toEqual({ status: 4, unread: "" });
  });

  it("sh as a background job exits, and leaves the input to the user's shell", async () => {
    const terminal = new PseudoTerminal(["sh", join(drills, "missing.sh")], { background: true });
    terminal.type("mine");
    expect(await terminal.exit()).toEqual({ status: 1, unread: "mine" });
  });
});
