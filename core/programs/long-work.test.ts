/** Tools that walk a whole database yield to the lab's other work, and stop on Ctrl-C. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it, onTestFinished, vi } from "vitest";
import { fixtureBytes, TestBackups } from "../recovery/backup/testing/backups.ts";
import { plainAddressBook } from "../base/platform/address-book.ts";
import { nextTurn } from "../base/platform/next-turn.ts";
import { auger } from "./auger/index.ts";
import { bbolt } from "./bbolt/index.ts";
import { etcdDumpDb } from "./etcd-dump/database.ts";
import { etcdutl } from "./etcdutl/index.ts";
import { runSteps, sortedInSteps } from "./long-work.ts";
import type { Program, ProgramIo } from "./program.ts";

const backups = new TestBackups();
const file = backups.fixture("plain");
afterAll(() => backups.close());

/** @param given replaces parts of the program's environment */
async function run(
  program: Program,
  line: string,
  given: Partial<ProgramIo>,
): Promise<{ code: number; stdout: string }> {
  let stdout = "";
  const code = await program({
    argv: line.split(" ").map((word) => (word === "DB" ? file : word)),
    env: {},
    cwd: backups.directory,
    stdin: (async function* (): AsyncGenerator<Buffer> {})(),
    stdinIsTerminal: false,
    stdout: { write: (data) => void (stdout += data.toString()), isTerminal: false },
    stderr: { write: () => undefined, isTerminal: false },
    path: (name) => (name === file ? name : join(backups.directory, name)),
    addressBook: plainAddressBook,
    signal: new AbortController().signal,
    ...given,
  });
  return { code, stdout };
}

/** Presses Ctrl-C when the program logs a message. */
function interruptedAt(message: string): Partial<ProgramIo> {
  const interrupt = new AbortController();
  const write = (data: Buffer | string): void => void (data.includes(message) && interrupt.abort("SIGINT"));
  return { signal: interrupt.signal, stderr: { write, isTerminal: false } };
}

it.each<[string, Program]>([
  ["analyze -f DB", auger],
  ["checksum -f DB", auger],
  ["extract -f DB", auger],
  ["extract -f DB -k /registry/namespaces/default", auger],
  ["snapshot status DB", etcdutl],
  ["check DB", bbolt],
  ["stats DB", bbolt],
  ["inspect DB", bbolt],
  ["hash DB", etcdDumpDb],
  ["scan-keys DB 99999999", etcdDumpDb],
])("%s pauses whenever its time slice is used up, and stops there on Ctrl-C", async (line, program) => {
  // Each read of this clock uses up a time slice.
  let now = performance.now();
  const clock = vi.spyOn(performance, "now").mockImplementation(() => (now += 1000));
  onTestFinished(() => nextTurn().then(() => clock.mockRestore()));
  const interrupt = new AbortController();
  let pauses = 0;
  const heed = (): Promise<void> => Promise.resolve(void (++pauses === 100 && interrupt.abort("SIGINT")));
  const job = { heed, onStop: () => () => undefined, continued: () => undefined, detach: () => undefined };
  expect(await run(program, line, { job, signal: interrupt.signal })).toEqual({ code: 130, stdout: "" });
  expect(pauses).toBe(100);
});

it("an interrupted restore leaves no WAL, so no member can start from it", async () => {
  const { code } = await run(etcdutl, "snapshot restore DB --data-dir restored", interruptedAt("restoring snapshot"));
  expect(code).toBe(130);
  expect(readdirSync(join(backups.directory, "restored/member"))).toEqual(["snap"]);
});

it("an interrupted defragmentation leaves the database as it was, and unlocked", async () => {
  const snap = join(backups.directory, "data/member/snap");
  mkdirSync(snap, { recursive: true });
  writeFileSync(join(snap, "db"), fixtureBytes("plain").subarray(0, -32));
  const hash = await run(etcdutl, "hashkv data/member/snap/db", {});
  const { length } = readFileSync(join(snap, "db"));
  expect((await run(etcdutl, "defrag --data-dir data", interruptedAt("defragmenting"))).code).toBe(130);
  expect([readdirSync(snap), readFileSync(join(snap, "db")).length]).toEqual([["db"], length]);
  expect(await run(etcdutl, "hashkv data/member/snap/db", {})).toEqual({ code: 0, stdout: hash.stdout });
});

it("sorting in steps gives the order of a stable sort", async () => {
  const items = Array.from({ length: 9001 }, (_, at) => ({ at, rank: (at * 7919) % 101 }));
  const byRank = (a: { rank: number }, b: { rank: number }): number => a.rank - b.rank;
  expect(await runSteps(undefined, sortedInSteps(items, byRank))).toEqual(items.toSorted(byRank));
});
