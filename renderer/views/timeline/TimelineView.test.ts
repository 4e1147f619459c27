// @vitest-environment happy-dom
/** The Timeline view. */
import { expect, test } from "vitest";
import { etcdLab } from "../../testing/lab-states.ts";
import { Ui } from "../../testing/ui.ts";
import TimelineView from "./TimelineView.svelte";

test("lists the newest event first, and filters by member", async () => {
  const ui = await Ui.mount(TimelineView, etcdLab());
  expect(ui.text()).toMatch(/12 events.* m1 was elected leader in term 2 .* m2 was elected leader in term 1 /);
  await ui.click("m2");
  expect(ui.text()).toContain("m2 was elected leader in term 1");
  expect(ui.text()).not.toContain("was elected leader in term 2");
});
