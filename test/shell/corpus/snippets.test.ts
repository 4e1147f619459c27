import { expect, it } from "vitest";
import { differences } from "./differences.ts";
import { snippets } from "./snippets.ts";

it("the corpus has no title twice, and lists no snippet that is not there", () => {
  const names = snippets.map(({ topic, title }) => `${topic}: ${title}`);
  expect(names.filter((name, at) => names.indexOf(name) !== at)).toEqual([]);
  expect(differences.filter(({ topic, title }) => !names.includes(`${topic}: ${title}`))).toEqual([]);
});
