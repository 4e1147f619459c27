/** Rejects nonstandard words that have an established term in the etcd and Kubernetes documentation. */
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";

const root = join(import.meta.dirname, "../..");
const isCheckout = existsSync(join(root, ".git"));

/** Each pattern, and the term to use instead. */
const ANYWHERE = {
  "mend(s|ed|ing)?": "fix, repair, heal",
  "befall(s|en)?|befell": "affect",
  anew: "again",
  "lies? (in|beside)": "is in, is stored in",
  pretended: "simulated",
  "mail room": "step queue",
};
const IN_DOCS = {
  "folders?": "directory",
  "(?<!certificate )authorit(y|ies)": "CA",
  rights: "permissions",
  "pass(es|ed) over": "skips, ignores",
  "at work": "in production",
  "is well": "is healthy",
};
const IN_NAMES = {
  "folders?": "directory",
  rights: "permissions",
  "desks?|doors?|carriers?|watchman|eyes|seat|appetite|strangers": "a noun that says what it does",
  ground: "base",
  "judges?|judged|judgement": "checker, validate",
  news: "events",
  standing: "status",
  "scenes?": "scenario",
  "tells?|told": "report",
};
/** Released keys and stored values, which cannot change. */
const RELEASED =
  /(stale|uncounted)-rights|mendedAt|"mended"|\bmended(?=:| and fixed)|quorum-lab\/pretended|\{\{folder\}\}|`folder`|\bfolder:|id: folder|cause: \[.*\]|\{\{if cause: .*\}\}/g;

/** `stepQueue`, `step-queue` and `STEP_QUEUE` all become "step queue". */
const toWords = (text: string): string =>
  text
    .replace(/([a-z])([A-Z])/g, "$1 $2")
    .replace(/[-_]/g, " ")
    .toLowerCase();

function violations(rules: Record<string, string>, place: string, text: string): string[] {
  const words = toWords(text.replace(RELEASED, ""));
  return Object.entries(rules).flatMap(([pattern, term]) =>
    [...words.matchAll(new RegExp(`\\b(${pattern})\\b`, "g"))].map(([found]) => `${place}: "${found}" (use: ${term})`),
  );
}

it("finds a word in every spelling, and not inside another word", () => {
  expect(violations(ANYWHERE, "a", "mendOf, PRETENDED_PODS, mail-room; recommended, applies in")).toHaveLength(3);
});

describe.skipIf(!isCheckout)("standard terms (needs a git checkout)", () => {
  const files = (
    isCheckout ? execFileSync("git", ["ls-files"], { cwd: root, encoding: "utf8" }).split("\n") : []
  ).filter((file) => file !== "" && file !== "test/repository/language.test.ts" && existsSync(join(root, file)));
  const matching = (pattern: RegExp) =>
    files.filter((file) => pattern.test(file)).map((file) => [file, readFileSync(join(root, file), "utf8")] as const);

  it("in all source, tests, drills and docs", () => {
    const texts = matching(/\.(ts|mjs|cjs|js|svelte|css|md|ya?ml|sh)$|^\.ci\//);
    expect(texts.flatMap(([file, text]) => violations(ANYWHERE, file, text))).toEqual([]);
  });

  it("in docs and drills", () => {
    const texts = matching(/\.md$|^resources\/drills\/.*\.yaml$/);
    expect(texts.flatMap(([file, text]) => violations(IN_DOCS, file, text))).toEqual([]);
  });

  it("in file names and exported names", () => {
    const exported = matching(/\.(ts|mjs)$/).flatMap(([file, text]) =>
      [...text.matchAll(/^export (?:abstract |async )?(?:class|interface|type|function\*?|const) (\w+)/gm)].flatMap(
        ([, name]) => violations(IN_NAMES, file, name!),
      ),
    );
    expect([...files.flatMap((file) => violations(IN_NAMES, file, file)), ...exported]).toEqual([]);
  });
});
