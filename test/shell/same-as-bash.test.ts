/**
 * Checks that the corpus scripts have the same output, exit code and files in the lab's shell as in bash with the
 * system's tools, except for those listed in `corpus/differences.ts`.
 *
 * - `BASH_DIFFERENCES=show`: also fails for the listed scripts, which shows how they differ.
 * - `BASH_DIFFERENCES=write`: regenerates the list.
 */
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { openssl } from "../../core/userland/tools/openssl/index.ts";
import { smallWorld } from "../../core/userland/testing/small-world.ts";
import { difference, hasBash, inBash, inLab, missingPrograms } from "./corpus/both-shells.ts";
import { type Difference, differences } from "./corpus/differences.ts";
import { type Snippet, snippets } from "./corpus/snippets.ts";

const mode = process.env.BASH_DIFFERENCES;
const known = (snippet: Snippet): Difference | undefined =>
  differences.find(({ topic, title }) => topic === snippet.topic && title === snippet.title);

describe.skipIf(!hasBash)(`the same as in bash${hasBash ? "" : " (skipped: no bash)"}`, () => {
  const world = smallWorld({ openssl });
  const differing = new Map<Snippet, boolean>();
  afterAll(() => {
    world.remove();
    const equal = [...differing.values()].filter((differs) => !differs).length;
    process.stdout.write(
      `corpus: ${differing.size} of ${snippets.length} scripts compared with bash: ${equal} equal, ${differences.length} listed as different\n`,
    );
    if (mode === "write")
      writeList(snippets.filter((snippet) => differing.get(snippet) ?? known(snippet) !== undefined));
  });

  for (const snippet of snippets) {
    const lacks = missingPrograms(snippet.script);
    const needs = lacks.length === 0 ? "" : ` (skipped: no ${lacks.join(", ")})`;
    // Concurrent, because many scripts spend their time waiting.
    const test = lacks.length > 0 ? it.skip : it.concurrent;
    test(`${snippet.topic}: ${snippet.title}${needs}`, async () => {
      const [real, ours] = await Promise.all([inBash(snippet.script), inLab(world, snippet.script)]);
      const found = difference(real, ours);
      differing.set(snippet, found !== "");
      if (mode === "write") return;
      if (known(snippet) !== undefined && mode !== "show")
        expect(found, "no longer differs: remove it from corpus/differences.ts").not.toBe("");
      else if (found !== "") throw new Error(`\n${snippet.script}\n${found}`);
    });
  }
});

function writeList(differing: readonly Snippet[]): void {
  const file = join(import.meta.dirname, "corpus/differences.ts");
  const lines = differing.map((snippet) => {
    const { topic, title } = snippet;
    const { reason } = known(snippet) ?? { reason: "open" };
    return `  ${JSON.stringify({ topic, title, reason } satisfies Difference)},\n`;
  });
  const before = readFileSync(file, "utf8").split(/^export const differences.*/m)[0]!;
  writeFileSync(file, `${before}export const differences: readonly Difference[] = [\n${lines.join("")}];\n`);
  execFileSync("npm", ["run", "format", "--", file]);
}
