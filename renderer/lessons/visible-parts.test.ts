/** Which parts of the screen a lesson's page shows, tested without a browser. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { LESSON_PARTS } from "../../core/contract/lessons/parts.ts";
import type { LessonDisplay, LessonPage, LessonStepView } from "../../core/contract/lessons/state.ts";
import { asksForHeal, visibleParts } from "./visible-parts.ts";

const step = (display: LessonDisplay, phase: LessonStepView["phase"] = "act"): LessonPage =>
  ({ kind: "step", phase, display }) as LessonStepView;
const bare = visibleParts([step({ show: [] })], false)!;
const added = (pages: readonly LessonPage[], differs = false): string[] =>
  [...visibleParts(pages, differs)!].filter((part) => !bare.has(part)).sort();

test("a step without `show` hides nothing", () => {
  expect(visibleParts([step({ show: [] }), step({})], false)).toBeNull();
});

test("no view is left empty", () => {
  expect([...bare]).toEqual(["watcher-list", "lease-list", "command-stages"]);
  expect([...visibleParts([step({ show: ["lease-list", "command-writes"] })], false)!]).toEqual([
    "lease-list",
    "command-writes",
  ]);
});

test.each<[LessonDisplay, string[]]>([
  [{ highlight: ["kill-m2", "way", "entry-list"] }, ["entry-list", "entry-trace", "member-buttons"]],
  [{ highlight: ["lease-kube-scheduler", "reconciliation"] }, ["leases", "watch-queue"]],
  [{ highlight: ["fire-m1"] }, ["step-queue", "step-timers"]],
  [{ highlight: ["kubernetes-strip", "stop-etcd"] }, ["server-status"]],
  [{ tab: "disk", choose: ["snap/db", "Pages"] }, ["database-internals"]],
  [{ tab: "disk", choose: ["snap/db"] }, []],
])("what a step points to is not hidden: %j", (display, parts) => {
  expect(added([step({ show: [], ...display })])).toEqual(parts);
});

test("the screen stays as it is until the next step appears", () => {
  expect(added([step({ show: ["terms"] }), step({}, "preparing")])).toEqual(["terms"]);
});

test("a difference brings the controls that repair it", () => {
  expect(added([step({ show: [] })], true)).toEqual(["component-buttons", "heal", "member-buttons", "toolbar"]);
});

test.each<[Partial<LessonStepView>, boolean]>([
  [{ text: "All members are healthy." }, false],
  [{ display: { show: ["heal"] } }, true],
  [{ display: { highlight: ["heal"] } }, true],
  [{ instruction: "Click **Heal**." }, true],
  [{ pending: "Press **H**." }, true],
  [{ difference: "m2 is down." }, true],
])("a step gets Heal only if it asks for it: %j", (page, asks) => {
  expect(asksForHeal({ ...step({}), difference: "", ...page } as LessonPage)).toBe(asks);
});

test("every part is documented", () => {
  const manual = readFileSync("resources/lessons/README.md", "utf8");
  expect(LESSON_PARTS.filter((part) => !manual.includes(`| \`${part}\` |`))).toEqual([]);
});
