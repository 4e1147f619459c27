/** Drives `exam`, `drill run` and `sh` through a real pseudo-terminal. */
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { CTRL_C, hasScript, PROMPT, PseudoTerminal, STRAY_KEYS } from "./pseudo-terminal.ts";
import { program } from "./verify-solution.ts";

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
  "checks.yaml": "- id: done\n  name: The key is set\n  key: {key: done, value: 'yes'}\n",
  "setup.sh": "touch /root/waiting\nuntil [ -s /root/waiting ]; do sleep 0.05; done\ngrep -q succeed /root/waiting\n",
  "reference.sh": "etcdctl put done yes\n",
  "wrong-1.sh":
    "# title: Any value will do.\n# fails: done because /no/\n# costs: The key is wrong.\netcdctl put done no\n",
};
const IGNORED = /Input is ignored while no shell is open/;

/** Waits until a drill's setup is running. @returns a function that lets it end */
async function duringSetup({ temporary }: PseudoTerminal): Promise<(outcome: "succeed" | "fail") => void> {
  const find = (): string | undefined =>
    readdirSync(temporary)
      .map((lab) => join(temporary, lab, "hosts/m1/root/waiting"))
      .find((file) => existsSync(file));
  await expect.poll(find, { timeout: 150_000 }).toBeDefined();
  return (outcome) => writeFileSync(find()!, outcome);
}

async function openShell(terminal: PseudoTerminal): Promise<void> {
  (await duringSetup(terminal))("succeed");
  await terminal.sees(PROMPT);
}

describe.skipIf(!existsSync(program) || !hasScript)("in a terminal (npm run build; util-linux's script)", () => {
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
    const data = mkdtempSync(join(tmpdir(), "quorum-pty-data-"));
    onTestFinished(() => rmSync(data, { recursive: true }));
    const terminal = new PseudoTerminal(["exam", "--drills", drills, "--tasks", "2", "--seed", "1"], { data });
    for (const task of [1, 2]) {
      await terminal.sees(new RegExp(`Task ${task} of 2`));
      await openShell(terminal);
      mkdirSync(join(data, "quorum-lab", "drills.json"), { recursive: true });
      terminal.type("etcdctl put done yes; drill finish\r");
      await terminal.sees(/drills\.json cannot be written/);
    }
    expect(await terminal.exit()).toEqual({ status: 1, unread: "" });
    expect(terminal.output).toContain("Passed: 100%");
  });

  it("Ctrl-C ends an exam while its next task is being prepared", async () => {
    const terminal = exam();
    await openShell(terminal);
    terminal.type("exit\r");
    await terminal.sees(/Task 2 of 3/);
    await duringSetup(terminal);
    terminal.type(CTRL_C + STRAY_KEYS);
    expect(await terminal.exit()).toEqual({ status: 130, unread: "" });
    expect(terminal.output).not.toMatch(/setup\.sh|Task 3/);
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
