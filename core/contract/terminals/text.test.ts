import { expect, test } from "vitest";
import { TypedCommands } from "./text.ts";
import { type Turn, typedSession } from "../testing/typed-session.ts";

async function commandsOf(...turns: Turn[]): Promise<string[]> {
  const commands = new TypedCommands([{ id: "t1", host: "m2" }]);
  for (const data of await typedSession(turns)) commands.take(1, { type: "terminal.output", id: "t1", data });
  return commands.since(0).map(({ host, text }) => `${host} ${text}`);
}

test("a command is read as it was run, after its corrections", async () => {
  expect(await commandsOf(["kubectl get nodez\x7fs", "m1\n"], ["get pods\x01kubectl ", ""])).toEqual([
    "m2 kubectl get nodes",
    "m2 kubectl get pods",
  ]);
});

test("a command that fills its row exactly, or has several lines, is named by its first line", async () => {
  const full = "x".repeat(49);
  expect(await commandsOf([full, ""], ["cat <<EOF\na\nEOF", "a\n"])).toEqual([`m2 ${full}`, "m2 cat <<EOF"]);
});

test("a line that is cancelled or not yet entered is no command", async () => {
  expect(await commandsOf(["rm -rf /\x03"], ["ls", ""], ["etcd"])).toEqual(["m2 ls"]);
});

test("a character that reorders text is marked", async () => {
  expect(await commandsOf(["echo \u202eab", ""])).toEqual(["m2 echo \ufffdab"]);
});
