/** Checks that the corpus and its list of known differences are consistent. */
import { expect, it } from "vitest";
import { differences } from "./differences.ts";
import { snippets } from "./snippets.ts";

it("the corpus has no duplicate titles, and every listed difference names an existing snippet", () => {
  const names = snippets.map(({ topic, title }) => `${topic}: ${title}`);
  expect(names.filter((name, at) => names.indexOf(name) !== at)).toEqual([]);
  expect(differences.filter(({ topic, title }) => !names.includes(`${topic}: ${title}`))).toEqual([]);
});
