/** Drives `backup rehearse` by hand through a real pseudo-terminal. */
import { expect, it, onTestFinished } from "vitest";
import { TestBackups } from "../../core/recovery/backup/testing/backups.ts";
import { CTRL_C, hasScript, PROMPT, PseudoTerminal, STRAY_KEYS } from "../drills/pseudo-terminal.ts";
import { userSnapshot } from "./user-cluster.ts";

async function rehearse(): Promise<PseudoTerminal> {
  const files = new TestBackups();
  onTestFinished(() => files.close());
  return new PseudoTerminal(["backup", "rehearse", await userSnapshot(files, ["cp1"], [])]);
}

it.skipIf(!hasScript)("a rehearsal by hand survives Ctrl-C, and leaves no input for the user's shell", async () => {
  const terminal = await rehearse();
  await terminal.sees(PROMPT);
  terminal.type("echo $((6 * 7)); cat\r");
  await terminal.sees(/42\r/);
  terminal.type(CTRL_C);
  await terminal.sees(PROMPT);
  terminal.type(`drill finish\r${STRAY_KEYS}`);
  await terminal.sees(/: not passed, \d+ points/);
  expect(await terminal.exit()).toEqual({ status: 1, unread: "" });
});

it.skipIf(!hasScript)("Ctrl-C ends a rehearsal while its lab is being prepared", async () => {
  const terminal = await rehearse();
  await terminal.sees(/preparing the lab/);
  terminal.type(CTRL_C + STRAY_KEYS);
  expect(await terminal.exit()).toEqual({ status: 130, unread: "" });
});
