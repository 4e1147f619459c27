/** Tools that read a locked database wait for the lock, as etcd's own tools do. */
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { openBackend } from "../etcd/backend/open-backend.ts";
import type { Backend } from "../etcd/backend/backend.ts";
import { plainAddressBook } from "../base/platform/address-book.ts";
import { nodeClock } from "../base/platform/node/clock.ts";
import { nodeDisk } from "../base/platform/node/disk.ts";
import { bbolt } from "./bbolt/index.ts";
import { auger } from "./auger/index.ts";
import { etcdDumpDb } from "./etcd-dump/database.ts";
import { etcdutl } from "./etcdutl/index.ts";
import type { Program } from "./program.ts";

/** A tool that does not wait is done by then. */
const A_WHILE_MS = 300;

let directory: string;
let path: string;
let holder: Backend;
beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), "quorum-waiting-"));
  mkdirSync(join(directory, "member", "snap"), { recursive: true });
  path = join(directory, "member", "snap", "db");
  holder = await openBackend(nodeDisk, nodeClock, path);
  await holder.commit();
});
afterEach(async () => {
  await holder.close();
  rmSync(directory, { recursive: true, force: true });
});

/** @returns the program's output and exit code, once it has exited */
function run(
  program: Program,
  argv: readonly string[],
  signal: AbortSignal = new AbortController().signal,
): Promise<{ code: number; text: string }> {
  let text = "";
  const out = { write: (data: Buffer | string): void => void (text += data.toString()), isTerminal: false };
  const stdin = (async function* (): AsyncGenerator<Buffer> {})();
  return program({
    argv,
    env: {},
    cwd: directory,
    stdin,
    stdinIsTerminal: false,
    setEcho: () => undefined,
    stdout: out,
    stderr: out,
    path: (name) => name,
    addressBook: plainAddressBook,
    signal,
  }).then((code) => ({ code, text }));
}

const aWhile = (): Promise<"waits"> => new Promise((resolve) => setTimeout(resolve, A_WHILE_MS, "waits"));

it.each<[string, Program, readonly string[]]>([
  ["etcdutl hashkv", etcdutl, ["hashkv"]],
  ["etcdutl snapshot status", etcdutl, ["snapshot", "status"]],
  ["etcd-dump-db hash", etcdDumpDb, ["hash"]],
  ["bbolt check", bbolt, ["check"]],
  ["auger extract", auger, ["extract", "-f"]],
])("%s waits for the database lock, and exits silently when interrupted", async (_name, program, words) => {
  const interrupt = new AbortController();
  const given = run(program, [...words, path], interrupt.signal);
  const patient = run(program, [...words, path]);
  expect(await Promise.race([given, patient, aWhile()])).toBe("waits");
  interrupt.abort("SIGINT");
  expect(await given).toEqual({ code: 130, text: "" });
  await holder.close();
  expect((await patient).code).toBe(0);
});

it("etcdutl waits no longer than --timeout", async () => {
  for (const argv of [
    ["hashkv", path],
    ["snapshot", "status", path],
    ["defrag", "--data-dir", directory],
    ["migrate", "--data-dir", directory, "--target-version=3.5"],
  ]) {
    const { code, text } = await run(etcdutl, [...argv, "--timeout=1ms"]);
    expect(text).toContain(`failed to open database ${path}: timeout`);
    expect(code).toBe(1);
  }
});

it("etcd-dump-db waits no longer than its timeout", async () => {
  expect(await run(etcdDumpDb, ["list-bucket", path, "--timeout=150ms"])).toEqual({
    code: 1,
    text: expect.stringMatching(/^[\d/]{10} [\d:]{8} failed to open bolt DB timeout\n$/) as string,
  });
  expect((await run(etcdDumpDb, ["list-bucket", path, "--timeout=soon"])).text).toContain(
    'Error: invalid argument "soon" for "--timeout" flag: time: invalid duration "soon"\nUsage:',
  );
});
