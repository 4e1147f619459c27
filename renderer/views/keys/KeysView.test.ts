// @vitest-environment happy-dom
/** The Keys view. */
import { expect, test } from "vitest";
import { NO_VIEWS } from "../../../core/contract/recording/state.ts";
import { etcdLab, NOW } from "../../testing/lab-states.ts";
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

test("in rewind, names the revision of the listed keys, although the members had not reported it yet", async () => {
  const lab = etcdLab();
  const { state } = lab.snapshot();
  const revision = Math.max(...state.members.map(({ raft }) => raft!.revision)) + 1;
  const key = { key: btoa("a"), createRevision: revision, modRevision: revision, version: 1, lease: "", valueBytes: 1 };
  const page = { keys: [key], more: false, count: 1, revision: 0, recordedRevision: revision };
  const ui = await Ui.mount(KeysView, lab);
  ui.app.lab.past = { state, at: NOW, answers: undefined, views: NO_VIEWS, keys: () => Promise.resolve(page) };
  await ui.advance(500);
  expect(ui.text("keys-at")).toBe(`at revision ${revision}`);
});
