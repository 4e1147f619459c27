/** Tests awk on endless input: when it flushes output, and how it is interrupted. */
import { tmpdir } from "node:os";
import { setTimeout as pause } from "node:timers/promises";
import { expect, it } from "vitest";
import { awk } from "../../core/userland/tools/awk/index.ts";
import { Pipe } from "../../core/userland/tools/awk/pipe.ts";
import { type Outcome, runInDirectory } from "./run-in-directory.ts";

const ENV = { PATH: process.env.PATH ?? "", LC_ALL: "C.UTF-8" };

interface Running {
  readonly stdin: Pipe;
  readonly stop: AbortController;
  readonly done: Promise<Outcome>;
  /** The output so far. */
  shown(): string;
}

function start(...words: string[]): Running {
  const [stdin, stop] = [new Pipe(), new AbortController()];
  let text = "";
  const done = runInDirectory(awk, words, {
    directory: tmpdir(),
    env: ENV,
    stdin,
    signal: stop.signal,
    onOutput: (data) => (text += data.toString()),
  });
  return { stdin, stop, done, shown: () => text };
}

it("prints each line as it arrives, and flushes buffered output when the input pauses", async () => {
  const flushing = start("/PUT/ { getline key; print key; fflush() }");
  flushing.stdin.write("PUT\nfoo\nbar\n");
  await expect.poll(flushing.shown).toBe("foo\n");
  flushing.stdin.write("DELETE\nfoo\nPUT\n");
  flushing.stdin.write("baz\n");
  await expect.poll(flushing.shown).toBe("foo\nbaz\n");
  flushing.stdin.end();
  expect((await flushing.done).code).toBe(0);

  const plain = start("{ print NR, $0 }");
  plain.stdin.write("a\nb");
  await expect.poll(plain.shown).toBe("1 a\n");
  plain.stdin.end();
  expect((await plain.done).out.toString()).toBe("1 a\n2 b\n");
});

it("exits on Ctrl-C while it waits, loops or runs a command", async () => {
  for (const program of [
    "{ print } END { print 1 }",
    "BEGIN { printf 0; while (1) n++ }",
    "function f() { for (;;) n++ } BEGIN { f() }",
    'BEGIN { system("sleep 5") }',
  ]) {
    const running = start(program);
    running.stdin.write("0");
    await pause(30);
    running.stop.abort("SIGINT");
    expect((await running.done).code, program).toBe(130);
    running.stdin.end();
  }
});

it("recurses deeper than the JavaScript stack allows", async () => {
  const { out } = await start("function depth(n) { return n == 0 ? 0 : 1 + depth(n - 1) } BEGIN { print depth(30000) }")
    .done;
  expect(out.toString()).toBe("30000\n");
});

it("passes invalid UTF-8 through, and builds characters from bytes", async () => {
  const running = start('{ $1 = $1; printf "%c%c\\n", 195, 169 } 1');
  const bytes = Buffer.from([0xff, 0x20, 0xc3, 0xa9, 0x80, 0x0a]);
  running.stdin.write(bytes);
  running.stdin.end();
  expect((await running.done).out).toEqual(Buffer.concat([Buffer.from("é\n"), bytes]));
});

it("does not wait for a command whose output is no longer read", async () => {
  const { out } = await start('BEGIN { "yes" | getline x; print x, close("yes"); "yes" | getline; print }').done;
  expect(out.toString()).toBe("y 141\ny\n");
});

it("prints mawk's error messages", async () => {
  const say = async (...words: string[]): Promise<string> => (await start(...words).done).err;
  expect(await say("{ print }", "nofile")).toBe("awk: cannot open nofile (No such file or directory)\n");
  expect(await say('BEGIN { print > "/no/x" }')).toBe(
    'awk: cannot open "/no/x" for output (No such file or directory)\n',
  );
  expect(await say("BEGIN { print )")).toBe("awk: line 1: syntax error at or near )\n");
  expect(await say("BEGIN { f() }")).toBe("awk: line 1: function f never defined\n");
  expect(await say("-x")).toBe("awk: not an option: -x\n");
});
