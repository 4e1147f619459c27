/**
 * Conformance test of core/etcd/raft: replays the data-driven test files of etcd's Raft library, one test per file, and
 * compares the output byte for byte. The files come from the Go module cache, which `npm run real-etcd` fills, or from
 * the directory that QUORUM_RAFT_TESTDATA names.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { ConfChangeScript } from "./conf-change-script.ts";
import { parseCases, type Case } from "./data-driven.ts";
import { InteractionGroup } from "./interaction.ts";
import { runQuorumStep } from "./quorum-script.ts";

const MODULE = join(
  process.env["GOMODCACHE"] ?? join(process.env["GOPATH"] ?? join(homedir(), "go"), "pkg/mod"),
  "go.etcd.io/raft/v3@v3.7.0",
);
const COPY = process.env["QUORUM_RAFT_TESTDATA"];

interface Player {
  run(step: Case): string;
}

/** The interpreter for each directory, and the number of files and cases that the directory has upstream. */
const DIRECTORIES: ReadonlyArray<{ name: string; module: string; files: number; cases: number; player: () => Player }> =
  [
    { name: "interaction", module: "testdata", files: 28, cases: 558, player: () => new InteractionGroup() },
    { name: "quorum", module: "quorum/testdata", files: 4, cases: 127, player: () => ({ run: runQuorumStep }) },
    { name: "confchange", module: "confchange/testdata", files: 9, cases: 58, player: () => new ConfChangeScript() },
  ];

for (const { name, module, files, cases, player } of DIRECTORIES) {
  const directory = [...(COPY === undefined ? [] : [join(COPY, name)]), join(MODULE, module)].find(existsSync);
  if (directory === undefined) {
    test.skip(`etcd raft's ${name} files (${cases} cases): npm run real-etcd, or QUORUM_RAFT_TESTDATA`, () =>
      undefined);
    continue;
  }
  describe(`etcd raft's ${name} files`, () => {
    const parsed = readdirSync(directory)
      .filter((file) => file.endsWith(".txt"))
      .sort()
      .map((file) => parseCases(`${name}/${file}`, readFileSync(join(directory, file), "utf8")));

    test("has every upstream file and case", () => {
      expect({ files: parsed.length, cases: parsed.flat().length }).toEqual({ files, cases });
    });

    for (const steps of parsed) {
      // The cases of a file share state, so they are one test.
      test(steps[0]!.file, () => {
        const played = player();
        for (const step of steps) {
          const printed = played.run(step);
          const actual = printed === "" || printed.endsWith("\n") ? printed : `${printed}\n`;
          expect(actual, `${step.file}:${step.line}: ${step.directive}`).toBe(step.expected);
        }
      });
    }
  });
}
