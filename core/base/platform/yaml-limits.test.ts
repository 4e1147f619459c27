import { expect, it } from "vitest";
import { yamlLimitProblem } from "./yaml-limits.ts";

it.each<[string, number, (count: number) => string]>([
  ["is nested more than 64 levels deep", 64, (count) => `${"[".repeat(count)}a${"]".repeat(count)}`],
  ["is nested more than 64 levels deep", 64, (count) => `${"- ".repeat(count)}a`],
  ["has more than 100 YAML aliases", 100, (count) => `- &a |\n *b\n${"- *a\n".repeat(count)}`],
  ["has more than 20000 YAML tokens", 9999, (count) => "- a\n".repeat(count + 1)],
])("YAML is refused if it %s (%#)", (problem, most, text) => {
  expect(yamlLimitProblem(text(most))).toBe("");
  expect(yamlLimitProblem(text(most + 1))).toBe(problem);
});
