// @vitest-environment happy-dom
/** The Snapshots view. */
import { expect, test } from "vitest";
import { etcdLab } from "../../testing/lab-states.ts";
import { Ui } from "../../testing/ui.ts";
import SnapshotsView from "./SnapshotsView.svelte";

test("tells a valid snapshot from a corrupt one, and offers only valid ones for comparison", async () => {
  const ui = await Ui.mount(SnapshotsView, etcdLab());
  expect(ui.text()).toContain("m1 /root/snapshot.db 98 102 1.2 MB 9c1f04ab valid");
  expect(ui.text()).toContain("m2 /opt/cut-short.db 614 kB corrupt");
  expect(ui.names("option")).toContain("m1 /root/snapshot.db");
  expect(ui.names("option")).not.toContain("m2 /opt/cut-short.db");
});
