/**
 * Runs the same commands with real etcdctl 3.4 and with ours as 3.6, against a real member and one of ours. stdout,
 * stderr and exit code must match, except for IDs and times. Where 3.6 changed the output, the expected text is what
 * real 3.6 printed.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { scenario } from "../scenario.ts";
import { MemberProcess } from "./harness/member-process.ts";
import { freePorts } from "./harness/ports.ts";
import { ALIKE, type Line, masked, ours, theirs } from "./etcdctl-lines.ts";
import type { ProgramOutcome } from "./program-run.ts";
import { hasRealEtcd, type RealEtcd, startRealEtcd, WHERE_FROM } from "./rpc-real-etcd.ts";

/** Output recorded from real 3.6.14, where 3.4 differs: standard error after the log lines, and the exit code. */
const NEWER: readonly (readonly [line: Line, code: number, stdout: string, stderr: string])[] = [
  // 3.4 prints the error twice
  [
    "gett a",
    1,
    "",
    'Error: unknown command "gett" for "etcdctl"\n\nDid you mean this?\n\tget\n\nRun \'etcdctl --help\' for usage.\n',
  ],
  ["get a --count-only", 128, "", "Error: --count-only is only for `--write-out=fields`\n"],
  [
    "get a --count-only --keys-only",
    128,
    "",
    "Error: `--keys-only` and `--count-only` cannot be set at the same time, choose one\n",
  ],
  ["get a --min-mod-rev 5 --max-mod-rev 3", 4, "", "Error: getMinModRev(=5) > getMaxModRev(=3)\n"],
  ["member list --consistency x", 4, "", 'Error: unknown consistency flag "x"\n'],
  ["downgrade validate", 128, "", "Error: TARGET_VERSION not provided\n"],
  ["downgrade validate a b", 128, "", "Error: too many arguments\n"],
  ["watch a b --prefix", 128, "", "Error: `range_end` and `--prefix` are mutually exclusive\n"],
  ["completion", 1, "HELP", "Error: accepts 1 arg(s), received 0\n\n"],
  ["completion tcsh", 1, "HELP", 'Error: invalid argument "tcsh" for "etcdctl completion"\n\n'],
  ["get a --bogus", 1, "HELP", "Error: unknown flag: --bogus\n\n"],
  [
    "get a --rev x",
    1,
    "HELP",
    'Error: invalid argument "x" for "--rev" flag: strconv.ParseInt: parsing "x": invalid syntax\n\n',
  ],
  ["lease bogus", 0, "HELP", ""],
  ["help bogus", 0, "HELP", "Unknown help topic [`bogus`]\n"],
  ["snapshot save a b", 128, "", "Error: snapshot save expects one argument <filename>\n"],
  ["version", 0, "etcdctl version: 3.6.14\nAPI version: 3.6\n", ""],
  [
    { line: "watch -i", stdin: "foo\n\nwatch\n" },
    3,
    "",
    "Invalid command foo (only support watch)\nInvalid command:  (watch and progress supported)\nInvalid command watch (command type or key is not provided)\nError: error reading watch request line: EOF\n",
  ],
  [{ line: "watch -i", stdin: "watch --bogus\n" }, 128, "", "Error: unknown flag: --bogus\n"],
];

describe.skipIf(!hasRealEtcd)(`etcdctl prints what real etcdctl prints (${WHERE_FROM})`, () => {
  const directory = mkdtempSync(join(tmpdir(), "etcdctl-"));
  const real: RealEtcd[] = [];
  const members: MemberProcess[] = [];

  beforeAll(async () => {
    real.push(await startRealEtcd(), await startRealEtcd());
    for (const name of ["m1", "m2"]) {
      const [clientPort, peerPort] = (await freePorts(2)) as [number, number];
      const member = new MemberProcess({ name, directory, clientPort, peerPort });
      await member.start(`${name}=${member.peerUrl}`, "new");
      await member.ready();
      members.push(member);
    }
  });
  afterAll(async () => {
    await Promise.all([...real, ...members].map((one) => one.stop()));
    rmSync(directory, { recursive: true, force: true });
  });

  scenario("against a real member", 180_000, (step) => {
    for (const [title, lines] of Object.entries(ALIKE))
      step(title, async () => {
        for (const line of lines)
          expect({ line, ...masked(await ours(real[1]!.url, line)) }).toEqual({
            line,
            ...masked(await theirs(real[0]!.url, line)),
          });
      });
  });

  scenario("against our member", 180_000, (step) => {
    for (const [title, lines] of Object.entries(ALIKE))
      step(title, async () => {
        const settle = (outcome: ProgramOutcome): ProgramOutcome => ({
          ...masked(outcome),
          stdout: masked(outcome).stdout.replaceAll(/\bm[12]\b/g, "NAME"),
        });
        for (const line of lines)
          expect({ line, ...settle(await ours(members[1]!.clientUrl, line)) }).toEqual({
            line,
            ...settle(await theirs(members[0]!.clientUrl, line)),
          });
      });
  });

  it.each(NEWER)("matches 3.6: %o", async (line, code, stdout, stderr) => {
    const outcome = masked(await ours(members[0]!.clientUrl, line));
    expect({
      code: outcome.code,
      stdout: stdout === "HELP" && outcome.stdout.startsWith("NAME:") ? "HELP" : outcome.stdout,
      stderr: outcome.stderr,
    }).toEqual({
      code,
      stdout,
      stderr,
    });
  });
});
