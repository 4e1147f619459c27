// @vitest-environment happy-dom
/** The Internals view. */
import { expect, test } from "vitest";
import { etcdLab } from "../../testing/lab-states.ts";
import { Ui } from "../../testing/ui.ts";
import MembersView from "./MembersView.svelte";

test("shows the metrics of one member, and the files of another", async () => {
  const ui = await Ui.mount(MembersView, etcdLab());
  expect(ui.text("members")).toMatch(/^m1 leader .* WAL fsync [\d.]+ ms .* database 1\.3 MB in use 1\.1 MB/);
  await ui.click("m2");
  await ui.click("Disk");
  expect(ui.text("members")).toMatch(/^m2 follower .*\.wal/);
});
