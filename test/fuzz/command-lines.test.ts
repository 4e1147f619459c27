/**
 * Runs every host command with random arguments. The command must succeed or print its own error, never a JavaScript
 * error or a path on the local computer, and Ctrl-C must interrupt it. Its background work must not throw, which vitest
 * would report.
 */
import { expect, it } from "vitest";
import { type Random, seededRandom } from "../../core/base/platform/random.ts";
import { builtins } from "../../core/userland/shell/builtins/index.ts";
import { labPrograms } from "../../core/userland/programs.ts";
import { ShellSession } from "../../core/userland/shell-session.ts";
import { CapturingTerminal } from "../../core/userland/terminal.ts";
import { runLines, type SmallWorld, smallWorld } from "../../core/userland/testing/small-world.ts";
import { snippets } from "../shell/corpus/snippets.ts";
import { CASES, FUZZ_TIMEOUT_MS, SEED } from "./mutate.ts";
import { findLeakedLine, refuseConnections, refuseListeners } from "./on-a-host.ts";

/** Command lines per command. */
const LINES = Math.ceil(CASES / 500);
const CTRL_C_MS = 60;
/** A command that has not exited by then is assumed to hang, even on a busy machine. */
const END_MS = 20_000;

const FILES = `mkdir -p /root/folder/inner; cd /root; printf 'b 2\\na 1\\n\\nc:3' | tee text > folder/file; : > empty; printf '\\0\\377\\376\\n' > binary
echo '{"a":[1,null]}' > json; ln -sf nowhere dangling; ln -sf loop loop; gzip -c text > text.gz; tar cf folder.tar folder`;
const PATHS =
  "text empty binary json folder folder/ text/ text/x dangling loop text.gz folder.tar new new/deep /dev/null /dev/stdin - .".split(
    " ",
  );
const NUMBERS = "0 1 2 -1 +1 1.5 1e9 0x10 08 65536 4294967296 99999999999999999999 1K 1,2 2-1 1:2".split(" ");
const ODD = [
  "",
  " ",
  "--",
  "=",
  "a=b",
  ",",
  ":",
  "%",
  "%s%",
  "\\",
  "[",
  "(",
  "*",
  "{}",
  ";",
  "$",
  "é😀",
  "a\nb",
  "a".repeat(300),
];
const NAMES = ["root", "m2", "etcd", "m2:text", "__proto__", "constructor"];
const LETTERS = [..."abcdefghijklmnopqrstuvwxyzACDFLNRST0"].map((letter) => `-${letter}`);

/** etcdctl is compared with the real one in other tests, and would make DNS queries. */
const { etcdctl: _etcdctl, ...programs } = labPrograms;

async function commandNames(): Promise<string[]> {
  const world = smallWorld(programs);
  const { out } = await runLines(world, "ls /usr/bin");
  world.remove();
  return [...new Set([...out.trim().split("\n"), ...builtins.keys()])];
}

refuseConnections();
refuseListeners();

/** @returns all output */
async function typed(world: SmallWorld, line: string): Promise<string> {
  const terminal = new CapturingTerminal();
  const session = new ShellSession({ world, host: world.host("m1")!, terminal, interactive: false });
  const ctrlC = new AbortController();
  const timers = [setTimeout(() => ctrlC.abort("SIGINT"), CTRL_C_MS)];
  const endless = new Promise((_, reject) =>
    timers.push(setTimeout(() => reject(new Error("Ctrl-C does not end it")), END_MS)),
  );
  try {
    await Promise.race([session.run(line, ctrlC.signal).finally(() => session.close()), endless]);
    return terminal.stderr.toString("utf8", 0, 10_000) + terminal.stdout.toString("utf8", 0, 10_000);
  } finally {
    timers.forEach(clearTimeout);
  }
}

function lineOf(name: string, help: string, random: Random): string {
  const pick = (words: readonly string[]): string => words[random.below(words.length)]!;
  const options = help.match(/(?<![\w-])--?[a-zA-Z][\w-]*/g) ?? LETTERS;
  const verbs = help.match(/(?<=^ +|[|{[])[a-z][a-z-]+/gm) ?? NAMES;
  const value = (): string => pick([PATHS, PATHS, NUMBERS, ODD, NAMES, verbs][random.below(6)]!);
  const kinds = [
    value,
    value,
    value,
    () => pick(options),
    () => pick(options),
    () => pick(LETTERS),
    () => pick(options).replace(/^--.*/, "$&=") + value(),
  ];
  const words = Array.from({ length: random.below(5) }, () => kinds[random.below(kinds.length)]!());
  if (random.below(2) === 0 && verbs !== NAMES) words.unshift(pick(verbs));
  return `${[name, ...words.map((word) => `'${word}'`)].join(" ")} < ${pick(["text", "binary", "json", "empty"])}`;
}

/** Replaces one word of a working script, so that programs get past option parsing. */
function slipped(script: string, random: Random): string {
  const words = [...script.matchAll(/[\w./+%]+/g)];
  const { 0: word, index } = words[random.below(words.length)]!;
  const from = [PATHS, NUMBERS, NUMBERS, ODD, NAMES][random.below(5)]!;
  return script.slice(0, index) + from[random.below(from.length)]! + script.slice(index + word.length);
}

/** Runs the lines on one host. @returns the lines with invalid output, each with that output */
async function wronglyAnswered(linesFor: (world: SmallWorld) => AsyncIterable<string>): Promise<string[]> {
  const world = smallWorld(programs);
  const problems: string[] = [];
  try {
    for await (const line of linesFor(world)) {
      const wrong = await typed(world, line).then((output) => findLeakedLine(output, world.directory), String);
      // ignore these words if the script itself contains them
      if (wrong !== undefined && !/undefined|NaN/.test(line)) problems.push(`${line}  =>  ${wrong}`);
    }
  } finally {
    world.remove();
  }
  return problems;
}

it.each(await commandNames())("%s", { timeout: FUZZ_TIMEOUT_MS }, async (name) => {
  const random = seededRandom([...name].reduce((seed, letter) => (seed * 31 + letter.charCodeAt(0)) % 2 ** 32, SEED));
  const problems = await wronglyAnswered(async function* (world) {
    const help = (await runLines(world, `${name} --help 2>&1 </dev/null`)).out;
    for (let count = 0; count < LINES; count++) {
      // the fuzzed commands delete and corrupt these files
      if (count % 10 === 0) await runLines(world, FILES);
      yield lineOf(name, help, random);
    }
  });
  expect(problems).toEqual([]);
});

it("corpus scripts with one mutated argument", { timeout: FUZZ_TIMEOUT_MS }, async () => {
  const random = seededRandom(SEED);
  const problems = await wronglyAnswered(async function* (world) {
    for (let count = 0; count < CASES / 10; count++) {
      await runLines(world, `mkdir -p /work${count}`);
      yield `cd /work${count}\n${slipped(snippets[random.below(snippets.length)]!.script, random)}`;
    }
  });
  expect(problems).toEqual([]);
});
