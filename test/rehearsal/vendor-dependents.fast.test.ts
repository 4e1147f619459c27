/** What the runbook says to pause first. */
import { marked } from "marked";
import { expect, it } from "vitest";
import type { Dependent } from "../../core/contract/rehearsal/state.ts";
import { pauseFirst } from "../../core/recovery/runbook/markdown/dependents.ts";
import { ODD_NAME } from "./runbook-harness/inputs.ts";

const textOf = (...dependents: Dependent[]): string => pauseFirst(dependents).join("\n\n");

it("says nothing without dependents", () => {
  expect(pauseFirst([])).toEqual([]);
});

it("pauses Patroni again after a restore, without its REST API, before it starts", () => {
  const text = textOf({ kind: "patroni", name: "pg", namespace: "/service/" });
  expect(text).toMatch(/`\/service\/pg`[^]*pause --wait pg`[^]*-s pause=true pg`[^]*resume --wait pg`[^]*already down/);
  expect(text).not.toContain("Cluster API");
});

it("stays short for many Clusters, and names none of them in a command", () => {
  const text = textOf(
    ...Array.from({ length: 200 }, (_, at): Dependent => ({ kind: "cluster-api", name: `c${at}`, namespace: "fleet" })),
  );
  expect(text).toContain("and 195 more");
  expect(text).toContain(`-n fleet NAME --type=merge -p '{"spec":{"paused":true}}'`);
  expect(text.split("\n").length).toBeLessThan(12);
});

it.each(["patroni", "cluster-api"] as const)("takes no name of %s for markup or an option", (kind) => {
  const tags = (name: string): unknown =>
    marked.parse(textOf({ kind, name, namespace: name }), { async: false }).match(/<[^>]*>/g);
  expect(tags(ODD_NAME)).toEqual(tags("a"));
  expect(textOf({ kind, name: "--all", namespace: "a" })).not.toContain(" --all");
});
