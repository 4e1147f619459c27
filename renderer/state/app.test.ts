// @vitest-environment happy-dom
/** The lifetime of the stores. */
import { expect, test } from "vitest";
import { etcdLab } from "../testing/lab-states.ts";
import { Ui } from "../testing/ui.ts";
import { KubernetesStore } from "../views/kubernetes/store.svelte.ts";

test("a feature's store keeps updating after the view that created it has closed", async () => {
  const ui = await Ui.openMainWindow(etcdLab());
  await ui.click(/^Watchers/);
  const kubernetes = ui.app.feature(KubernetesStore);
  expect(kubernetes.total).toBe(0);
  await ui.click(/^Log/);
  Object.assign(kubernetes, { resources: [{ count: 7 }] });
  expect(kubernetes.total).toBe(7);
});

test("an error in a derived value of a feature's store reaches the boundary of the view that reads it", async () => {
  const ui = await Ui.openMainWindow(etcdLab());
  await ui.click(/^Watchers/);
  const kubernetes = ui.app.feature(KubernetesStore);
  // This tab reads the resources only through their total.
  kubernetes.tab = "audit";
  await ui.click(/^Kubernetes/);
  Object.assign(kubernetes, { status: "ready", resources: [{ count: 7 }] });
  await ui.advance();
  expect(ui.text("kubernetes")).toContain("7 objects");
  Object.assign(kubernetes, { resources: null });
  await ui.advance();
  expect(ui.text("failed-part")).toContain("TypeError");
  expect(ui.errors.splice(0)).toHaveLength(1);
});
