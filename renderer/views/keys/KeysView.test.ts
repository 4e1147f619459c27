// @vitest-environment happy-dom
/** The Keys view. */
import { expect, test } from "vitest";
import { etcdLab } from "../../testing/lab-states.ts";
import { Ui } from "../../testing/ui.ts";
import KeysView from "./KeysView.svelte";

test("lists the keys with their size, version and revision, and narrows them to a prefix", async () => {
  const lab = etcdLab();
  lab.write("/shop/carts/1", "{}");
  lab.step();
  const ui = await Ui.mount(KeysView, lab);
  expect(ui.text("key-list")).toContain("/registry/configmaps/shop/cart 75 B 3 102");
  await ui.click("/shop/");
  await ui.advance(500);
  expect(ui.text("key-list")).toContain("carts/");
  expect(ui.text("key-list")).not.toContain("/registry/");
});
