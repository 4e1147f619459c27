/** The self-test's verdicts and its report, without a real member. */
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { homedir, hostname, tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { nodeClock } from "../base/platform/node/clock.ts";
import { reportText } from "../contract/self-test/text.ts";
import type { SpawnMember } from "../lab/index.ts";
import { explain } from "./causes.ts";
import { judgeSpace, judgeSyncs } from "./disk.ts";
import { judgeMemory } from "./memory.ts";
import { withoutPersonalData } from "./personal-data.ts";
import { SelfTest } from "./self-test.ts";

describe("personal data", () => {
  const data = {
    paths: [
      ["<home>", "C:\\Users\\Zoë K"],
      ["<labs>", "C:\\Users\\Zoë K\\acme"],
    ],
    names: [
      ["<user>", "ed"],
      ["<user>", "home"],
      ["<host>", "eds-mac.local"],
    ],
  } as const;

  it.each([
    ["open 'C:\\Users\\Zoë K\\acme\\x'", "open '<labs>\\x'"],
    ['{"path":"c:\\\\users\\\\zoë k\\\\x"}', '{"path":"<home>\\\\x"}'],
    ["file:///C:/Users/Zo%C3%AB%20K/x", "file:///<home>/x"],
    ["C:/Users/Zoe\u0308 K/x", "<home>/x"],
    ["failed for Ed on eds-mac.local in /mnt/ed_2", "failed for <user> on <host> in /mnt/<user>_2"],
  ])("is removed from %s", (text, expected) => expect(withoutPersonalData(text, data)).toBe(expected));
});

describe("verdicts", () => {
  it("judges a Mac by its total memory, and other systems by their free memory", () => {
    const busy = { totalMemoryBytes: 8e9, freeMemoryBytes: 1e8 };
    expect(judgeMemory(busy, "darwin").status).toBe("passed");
    expect(judgeMemory(busy, "win32").status).toBe("failed");
    expect(judgeMemory({ ...busy, totalMemoryBytes: 4e8 }, "darwin").status).toBe("failed");
  });

  it("mentions a slow disk, and fails a disk that is too slow", () => {
    const judge = (ms: number) => judgeSyncs({ fsyncMedianMs: ms, fsyncSlowestMs: 900 }, "");
    expect(judge(2)).toEqual({ status: "passed", detail: "fsync takes 2 ms (median), and at most 900 ms." });
    expect(judge(80).detail).toContain("Labs will be slow");
    expect(judge(600).status).toBe("failed");
  });

  it("fails a full disk, and says so if the free space is unknown", () => {
    expect(judgeSpace(5e6, "").status).toBe("failed");
    expect(judgeSpace(130e6, "")).toMatchObject({ status: "passed", detail: expect.stringContaining("only 130 MB") });
    expect(judgeSpace(undefined, "").detail).toContain("does not report the free space");
  });

  it.each([
    ["etcd exited with code 1: listen tcp 127.0.2.1:2380: bind: address already in use", "The ports are taken"],
    ["etcd exited with code 1: write wal: no space left on device", "The disk is full"],
    ["listen EACCES: permission denied 127.0.0.1", "Connections on the loopback address are blocked"],
    ["spawn <runtime>/node EACCES", "A program of Quorum Lab is missing or blocked"],
    ["spawn <runtime>/node EAGAIN", "The limit on open files or processes is too low"],
    ["timed out after 180 s, waiting for a leader.", "The computer is too slow or too busy"],
    ["something else", "Unexpected error"],
  ])("finds the cause of %s", (message, cause) => expect(explain(message, "").detail).toMatch(new RegExp(`^${cause}`)));
});

it("reports why a member exited, without personal data, and removes its lab", async () => {
  const base = mkdtempSync(join(tmpdir(), "quorum-private-"));
  onTestFinished(() => rmSync(base, { recursive: true, force: true }));
  const spawnMember: SpawnMember = ({ cwd }) => ({
    pid: undefined,
    send: () => undefined,
    onWord: () => undefined,
    onOutput: (listener) =>
      queueMicrotask(() =>
        listener(
          Buffer.from(`Error: Cannot find module '${homedir()}/x' on ${hostname()} in ${cwd}\n\nNode.js\n`),
          "err",
        ),
      ),
    onExit: (listener) => void setImmediate(() => listener(1, null)),
    kill: () => false,
  });
  const lab = { version: "1", clock: nodeClock, spawnMember, etcdProgram: join(base, "dist/bin/etcd") };
  const options = { ...lab, commit: "", library: join(base, "absent/labs"), otherBlocks: () => new Set([1]) };
  const report = await new SelfTest(options, new AbortController().signal).run();
  const text = reportText(report);
  expect(text).toMatch(/FAILED +Start three members +A program .* missing .*'<home>\/x' on <host> in <labs>/);
  expect(text).not.toContain("quorum-private");
  expect(report.result).toBe("failed");
  expect(readdirSync(base)).toEqual([]);
});
