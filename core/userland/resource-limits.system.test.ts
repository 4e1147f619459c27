/** The programs of all hosts share the lab's thread, memory and disk: no command may monopolize any of them. */
import { afterAll, describe, expect, it } from "vitest";
import { pause } from "../base/platform/pause.ts";
import { openssl } from "./tools/openssl/index.ts";
import { ShellSession } from "./shell-session.ts";
import { CapturingTerminal } from "./terminal.ts";
import { TerminalSession } from "./terminal-session.ts";
import { runLines, smallWorld } from "./testing/small-world.ts";

const world = smallWorld({ openssl });
const host = world.host("m1")!;
afterAll(() => world.remove());

/**
 * Sends Ctrl-C from a timer, which fires only if the command yields to the event loop.
 * @param due when to interrupt; by default, soon
 */
async function interrupted(
  line: string,
  due = (): Promise<unknown> => new Promise((resolve) => setTimeout(resolve, 40)),
): Promise<{ code: number; out: string; err: string }> {
  const terminal = new CapturingTerminal();
  const session = new ShellSession({ world, host, terminal, interactive: false });
  const end = new AbortController();
  const running = session.run(line, end.signal);
  await due();
  end.abort("SIGINT");
  const code = await running;
  await session.close();
  return { code, out: terminal.stdout.toString(), err: terminal.stderr.toString() };
}

describe("Ctrl-C stops a command silently, without a result for partial input", () => {
  const readers = [
    "wc",
    "md5sum",
    "cksum",
    "tail -1",
    "grep x",
    "sed -n '$p'",
    "strings",
    "cmp - /dev/zero",
    "read x",
    "mapfile x",
  ];
  const writers = ["cat", "tr a b", "od -v", "xxd", "hexdump -Cv", "gzip", "base64", "head -n -1"];
  it.each([
    ...readers.map((reader) => `${reader} </dev/zero`),
    ...writers.map((writer) => `${writer} </dev/zero >/dev/null`),
    "sha256sum /dev/zero",
    "grep -q 'not in it' /dev/urandom",
    "x=$(yes)",
    "seq inf >/dev/null",
    "shuf -r -i 1-9 >/dev/null",
    "factor 1000000000000000000000000000057",
    "bc <<<'while (1) {}'",
    "openssl rand 2000000000 >/dev/null",
    ": {1..1000}{1..1000}",
  ])("%s", async (line) => {
    expect(await interrupted(line)).toEqual({ code: 130, out: "", err: "" });
  });

  // repeated, because the signal may arrive during either a read or a write
  it.each(["dd if=/dev/zero bs=1", "dd </dev/zero bs=1", "yes | dd bs=1"])(
    "%s reports its progress",
    { repeats: 9 },
    async (copy) => {
      const { code, err } = await interrupted(`${copy} of=begun`, () =>
        runLines(world, "until [ -s begun ]; do sleep 0.01; done; rm begun"),
      );
      expect([code, err]).toEqual([
        130,
        expect.stringMatching(/^\d+\+0 records in\n\d+\+0 records out\n\d+ bytes \(.*\) copied, /),
      ]);
    },
  );

  it.each(["sort -o kept </dev/zero", "sed -i 1d kept", "gzip kept"])("%s leaves the file unchanged", async (line) => {
    await runLines(world, "yes before | head -n 9999 >kept; truncate -s 400M kept");
    expect((await interrupted(line)).code).toBe(130);
    expect((await runLines(world, "stat -c %s kept; head -1 kept; rm kept*")).out).toBe("419430400\nbefore\n");
  });
});

it("a shell exits even if a job ignores SIGTERM, and gives jobs time to clean up", { timeout: 20_000 }, async () => {
  const job = (action: string, name: string): string =>
    `bash -c 'trap "${action}" TERM; touch ${name}; while :; do sleep 0.02; done' &`;
  await runLines(
    world,
    job(":", "deaf"),
    job("sleep 0.2; echo done >tidied; exit", "tidy"),
    "until [ -e deaf -a -e tidy ]; do sleep 0.01; done",
  );
  expect((await runLines(world, "cat tidied; ps aux | grep -c '[t]ouch deaf'")).out).toBe("done\n0\n");
});

describe("unbounded resource use is rejected", () => {
  const [memory, fork, nested] = [
    /xmalloc: cannot allocate memory/,
    /fork: Resource temporarily unavailable/,
    /maximum eval and source nesting level/,
  ];
  it.each([
    ["echo {1..100000000}", memory],
    ["echo {1..2000}{1..2000}", memory],
    ["printf '%1000000000s'", memory],
    ["f() { (f); }; f", fork],
    ["echo ./again >again; chmod +x again; ./again", fork],
    ["echo '. ./itself' >itself; . ./itself", nested],
    ["bc <<<'9^9^9'", /limited to 100000 digits/],
  ])("%s", async (line, complaint) => {
    const { out, err } = await runLines(world, line, "echo next");
    expect([out, err]).toEqual(["next\n", expect.stringMatching(complaint)]);
  });

  // other systems may allocate a file's full length immediately
  it.runIf(process.platform === "linux").each([
    ["yes >>full", "yes: write error"],
    ["yes | tee -a full >/dev/null", "tee: full"],
    ["dd if=/dev/zero of=full bs=1M seek=8192 status=none", "dd: error writing 'full'"],
    ["printf '%5000000s' >>full", "bash: printf: write error"],
  ])("%s stops before the user's disk is full", async (line, who) => {
    expect(await runLines(world, "truncate -s 8G full", line, "echo $?; rm full")).toMatchObject({
      out: "1\n",
      err: `${who}: No space left on device\n`,
    });
  });

  it("lets a loop start more jobs than may run at a time", async () => {
    const ran = await runLines(world, "for i in {1..1100}; do { sleep 2; echo $(echo x); } & done | wc -l");
    expect(ran).toEqual({ code: 0, out: "1100\n", err: "" });
  });

  it.each([
    ["grep -P '(a+)+b'", "grep: (standard input)", "2"],
    [String.raw`sed -E 's/(a*)*\1b//'`, "sed", "1"],
  ])("%s gives up instead of retrying forever", async (line, who, code) => {
    const ran = await runLines(world, `echo ${"a".repeat(60)} | ${line}; echo $?`);
    expect(ran).toMatchObject({
      out: `${code}\n`,
      err: `${who}: exceeded the backtracking limit: the expression can be read in too many ways\n`,
    });
  });

  it("avoids exponential pattern backtracking, and samples a range without generating it", async () => {
    const { out } = await runLines(
      world,
      `[[ ${"a".repeat(60)} =~ (a+)+b ]]; echo $?`,
      "shuf -i 1000000000-9999999999 -n 1",
    );
    expect(out).toMatch(/^1\n\d{10}\n$/);
  });
});

it.each(["yes", "awk 'BEGIN { while (1) print }'", "echo | sed ':a;p;ba'", "bc <<<'while (1) 1'"])(
  "a terminal limits the output of %s to what the UI can draw",
  async (line) => {
    let size = 0;
    const session = new TerminalSession({
      world,
      host,
      columns: 80,
      rows: 24,
      onOutput: (data) => (size += data.length),
      onEnd: () => undefined,
    });
    session.start();
    const began = performance.now();
    session.write(`${line}\r`);
    await expect.poll(() => size).toBeGreaterThan(10_000);
    await pause(300, new AbortController().signal);
    // a slower computer only writes less; a fast one may write for one turn before backpressure applies
    expect(size).toBeLessThan(200 * (performance.now() - began) + 1_200_000);
    await session.close();
  },
);
