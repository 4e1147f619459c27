/** The glossary's content and search, and docs/reference/glossary.md. Run this file with `-u` to regenerate the page. */
import { join } from "node:path";
import { expect, it } from "vitest";
import { GLOSSARY, GLOSSARY_IDS, GLOSSARY_TOPICS, searchGlossary } from "../../core/contract/glossary/terms.ts";

const entries = Object.values(GLOSSARY);

it("docs/reference/glossary.md matches the glossary in the UI", async () => {
  const sections = GLOSSARY_TOPICS.map((topic) => {
    const rows = entries
      .filter((entry) => entry.topic === topic)
      .map(({ name, definition, aliases }) => `| **${name}** | ${definition} | ${aliases.join(", ")} |`);
    return [`## ${topic}`, "", "| Term | Definition | Related |", "| --- | --- | --- |", ...rows].join("\n");
  });
  const page = [
    "# Glossary",
    "> **Generated.** Edit `core/contract/glossary/terms.ts`, and run `npm test -- test/repository/glossary.test.ts -u`.",
    "In the UI, a label with a dotted underline shows its definition on hover or keyboard focus; Escape closes it. To look\n" +
      "up a term, type it in the command palette (Ctrl K), or choose Help > Glossary in the desktop app.",
    ...sections,
  ].join("\n\n");
  await expect(`${page}\n`).toMatchFileSnapshot(join(import.meta.dirname, "../../docs/reference/glossary.md"));
});

it("defines each term in one or two sentences, with balanced backticks", () => {
  for (const { name, definition } of entries) {
    expect(definition, name).toMatch(/^[A-Z][^|]*\.$/);
    expect(definition.split(". ").length, name).toBeLessThanOrEqual(2);
    expect(definition.split("`").length % 2, name).toBe(1);
  }
});

it("finds each term first by its name and by each of its aliases", () => {
  for (const id of GLOSSARY_IDS)
    for (const name of [GLOSSARY[id].name, ...GLOSSARY[id].aliases])
      expect(searchGlossary(name, "names")[0], name).toBe(id);
});

it("ignores case and punctuation, and searches definitions only on request", () => {
  expect(searchGlossary(" PRE vote ", "names")).toEqual(["pre-vote"]);
  expect(searchGlossary("--data-dir", "names")).toEqual(["data-directory"]);
  expect(searchGlossary("2380", "names")).toEqual([]);
  expect(searchGlossary("2380", "definitions")).toEqual(["peer-url"]);
  expect(searchGlossary("", "names")).toEqual(GLOSSARY_IDS);
  expect(searchGlossary("(.*[", "definitions")).toEqual([]);
});
