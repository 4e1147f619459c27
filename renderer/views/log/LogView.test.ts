// @vitest-environment happy-dom
/** The Log view. */
import { expect, test } from "vitest";
import { etcdLabWithout } from "../../testing/lab-states.ts";
import { Ui } from "../../testing/ui.ts";
import LogView from "./LogView.svelte";

test("an entry that a killed member missed is stored on two of three members", async () => {
  const ui = await Ui.mount(LogView, await etcdLabWithout(["m3"]));
  expect(ui.text("log")).toContain("1,182 entries, showing from 1,001");
  expect(ui.text("log")).toMatch(/1,182 2 put \/shop\/carts\/6 \d+ B 2 of 3/);
  expect(ui.text("log")).toMatch(/1,180 2 delete \/shop\/carts\/1 250 B 3 of 3/);
});
