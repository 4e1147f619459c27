/** `terminal.type`, with which a button types a command. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { beforeEach, expect, test } from "vitest";
import { nodeClock } from "../base/platform/node/clock.ts";
import type { Args } from "../contract/commands.ts";
import { createLab, type Lab } from "./lab.ts";
import { fakeMembers } from "./testing/fake-members.ts";

const PATIENCE = { timeout: 30_000 };
let lab: Lab;
let id: string;

beforeEach(async () => {
  const directory = mkdtempSync(join(tmpdir(), "quorum-lab-terminals-"));
  lab = await createLab({
    ...{ directory, name: "test", members: 2, version: "0", clock: nodeClock },
    ...{ spawnMember: fakeMembers().spawn, etcdProgram: "/nowhere/etcd", programs: {} },
  });
  ({ id } = (await lab.execute("terminal.open", { host: "m1", columns: 200, rows: 24 })) as { id: string });
  return async () => {
    await lab.close("discard");
    rmSync(directory, { recursive: true, force: true });
  };
});

const shown = (): string => stripVTControlCharacters(lab.terminals.attach(id, 200, 24)).replaceAll("\r", "");
const type = (line: string, more: Partial<Args<"terminal.type">> = {}): Promise<unknown> =>
  lab.execute("terminal.type", { id, line, mode: "await", interrupt: false, ...more });

async function enter(data: string, output: string): Promise<void> {
  lab.terminals.input(id, data);
  await expect.poll(shown, PATIENCE).toContain(output);
}

test("reports the exit code of the command", async () => {
  expect(await type("echo $((6 * 7))")).toEqual({ outcome: "typed", code: 0 });
  expect(shown()).toContain("\n42\n");
  expect(await type("(exit 3)")).toEqual({ outcome: "typed", code: 3 });
});

test("proposes a line without running it, even if it has a line break", async () => {
  expect(await type("touch proposed\r", { mode: "propose" })).toEqual({ outcome: "typed" });
  expect(await type("test -e proposed")).toEqual({ outcome: "typed", code: 1 });
});

test.each([
  ["half a line", "touch unwanted; ", "touch unwanted;"],
  ["a line with the cursor at its start", "touch unwanted\x01", "touch unwanted"],
  ["an open quote", "touch unwanted; echo 'a\r", "> "],
  ["a search of the history", "\x12unwanted", "reverse-i-search"],
])("cancels %s", async (_, data, output) => {
  await enter(data, output);
  expect(await type("test ! -e unwanted")).toEqual({ outcome: "typed", code: 0 });
});

test("types nothing into a running command, and stops it only on request", PATIENCE, async () => {
  const line = "echo $((6 * 7)); cat";
  await enter(`${line}\r`, "42");
  expect(await type("touch early")).toEqual({ outcome: "running", line });
  expect(shown()).not.toContain("early");
  expect(await type("test ! -e early", { interrupt: true })).toEqual({ outcome: "typed", code: 0 });
});

test("never types into an editor, and never stops it", async () => {
  await enter("vi notes\r", '"notes"');
  expect(await type("dd", { interrupt: true })).toEqual({ outcome: "full-screen", line: "vi notes" });
});

test("types nothing on another host", async () => {
  await enter("ssh m2\r", "root@m2:");
  expect(await type("hostname", { interrupt: true })).toEqual({ outcome: "other-host", host: "m2" });
});

test("of two lines that are sent at once, the second does not become the input of the first", PATIENCE, async () => {
  expect(await Promise.all([type("cat", { mode: "run" }), type("cat", { mode: "run" })])).toEqual([
    { outcome: "typed" },
    { outcome: "running", line: "cat" },
  ]);
});
