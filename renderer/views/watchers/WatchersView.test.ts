// @vitest-environment happy-dom
/** The Watchers view. */
import { expect, test } from "vitest";
import { etcdLab } from "../../testing/lab-states.ts";
import { Ui } from "../../testing/ui.ts";
import WatchersView from "./WatchersView.svelte";

test("shows how far each watcher is behind, and when each lease expires", async () => {
  const lab = etcdLab();
  const ui = await Ui.mount(WatchersView, lab);
  lab.step(10);
  await ui.advance();
  expect(ui.text()).toMatch(/etcdctl\/3\.6 .* 46 behind m1 kube-apiserver \S+ \/registry\/\* now 107 212 synced/);
  expect(ui.text()).toContain("41 s 694d8e2a11f00c01 60 s 2 keys /registry/leases/kube-node-lease/m1");
});
