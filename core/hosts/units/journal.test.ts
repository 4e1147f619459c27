import { appendFileSync, existsSync, mkdtempSync, renameSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { Journal } from "./journal.ts";

it.skipIf(!existsSync("/dev/full"))("a full disk loses only the lines that found no space (Linux)", async () => {
  const directory = mkdtempSync(join(tmpdir(), "quorum-journal-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const file = join(directory, "m1.jsonl");
  const journal = new Journal(file, nodeClock);
  const log = (text: string): void => {
    journal.add("etcd", 1, text);
    journal.flush();
  };
  const texts = async (one: Journal): Promise<string[]> => (await one.read()).map(({ text }) => text);
  log("before");
  appendFileSync(file, '{"at":1,"unit":"etcd","te');
  renameSync(file, `${file}.aside`);
  symlinkSync("/dev/full", file);
  log("during");
  renameSync(`${file}.aside`, file);
  log("after");
  expect([journal.failedWrites, await texts(journal)]).toEqual([1, ["before", "during", "after"]]);
  expect(await texts(new Journal(file, nodeClock))).toEqual(["before", "after"]);
});
