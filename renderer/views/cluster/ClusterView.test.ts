// @vitest-environment happy-dom
/** The picture of the etcd cluster, and the status bar above it. */
import { expect, test } from "vitest";
import { etcdLab, etcdLabWithout, TWO_SITES } from "../../testing/lab-states.ts";
import { Ui } from "../../testing/ui.ts";
import ClusterView from "./ClusterView.svelte";

const members = (ui: Ui): string[] => ui.names("[data-testid^=node-]");

test("a healthy cluster has one leader, and no broken link", async () => {
  const ui = await Ui.open("cluster", etcdLab());
  expect(ui.text("sentence")).toBe("3 of 3 members serving. m1 is leader in term 2. Tolerates 1 more failure.");
  expect(members(ui)).toEqual(["m1, term 2, leader", "m2, term 2, follower", "m3, term 2, follower"]);
  expect(ui.text("member-m2")).toContain("role follower commit 1,180 applied 1,180");
  expect(ui.names(".link.led")).toEqual(["m1, m2", "m1, m3"]);
  expect(ui.names(".link.cut, .link.down")).toEqual([]);
});

test("a partition cuts the links between its sides, until it is healed", async () => {
  const lab = etcdLab(4);
  await lab.execute("fault.partition", { side: ["m3", "m4"] });
  const ui = await Ui.open("cluster", lab);
  expect(ui.names(".link.cut")).toEqual(["m1, m3", "m1, m4", "m2, m3", "m2, m4"]);
  await ui.click(/^Heal/);
  expect(ui.names(".link.cut")).toEqual([]);
});

test("in a recording, the member of an isolated zone has no leader", async () => {
  const ui = await Ui.mount(ClusterView, etcdLab());
  await ui.showRecording(TWO_SITES, 28_000);
  await ui.click("etcd ring");
  expect(members(ui)).toEqual(["m1, term 2, leader", "m2, term 2, follower", "m3, term 2, pre-candidate, no leader"]);
  expect(ui.names(".link.cut")).toEqual(["m1, m3", "m2, m3"]);
});

test("a member that is killed with its button is down, and falls behind", async () => {
  const lab = etcdLab();
  const ui = await Ui.open("cluster", lab);
  await ui.click("Kill m3");
  lab.step(15);
  await ui.advance();
  expect(ui.text("sentence")).toMatch(/^2 of 3 members serving\..* One more failure loses quorum\.$/);
  expect(members(ui)).toEqual(["m1, term 2, leader", "m2, term 2, follower", "m3, killed"]);
  expect(ui.text("member-m3")).toContain("behind 2 entries");
  expect(ui.names(".link.down")).toEqual(["m1, m3", "m2, m3"]);
});

test("without quorum there is no leader, and the status bar says what stops", async () => {
  const ui = await Ui.open("cluster", await etcdLabWithout(["m2", "m3"]));
  expect(ui.text("sentence")).toBe(
    "Quorum lost: 1 of 3 members running. Writes and linearizable reads need 2 members.",
  );
  expect(members(ui)).toEqual(["m1, term 2, pre-candidate, no leader", "m2, killed", "m3, killed"]);
});

test("a write is seen on its way to each follower and back, and then disappears", async () => {
  const lab = etcdLab();
  const ui = await Ui.mount(ClusterView, lab);
  lab.write("/shop/carts/1", "{}");
  lab.step();
  await ui.advance();
  expect(ui.names(".flights > *")).toEqual(["append 1181", "ok 1181", "append 1181", "ok 1181"]);
  await ui.advance(1000);
  expect(ui.names(".flights > *")).toEqual([]);
});
