// @vitest-environment happy-dom
/** The short menu of etcd's box. */
import { expect, test } from "vitest";
import { etcdLab } from "../testing/lab-states.ts";
import { Ui } from "../testing/ui.ts";
import { etcdActions } from "./control-plane.ts";

test("each action says whether it affects etcd or its host, and the last action opens the full menu", async () => {
  const ui = await Ui.open("cluster", etcdLab());
  const opened = async (): Promise<string[]> => {
    ui.app.screen.openMenu({ x: 0, y: 0, label: "etcd on m2", actions: etcdActions(ui.app, "m2"), returnTo: null });
    await ui.advance();
    return ui.names("[role=menuitem]");
  };
  expect(await opened()).toEqual([
    "Stop etcd on m2",
    "Kill etcd on m2",
    "Pause etcd on m2",
    "Isolate host m2 I",
    "Power off host m2",
    "Show details of etcd on m2",
    "All actions...",
  ]);
  await ui.click("Kill etcd on m2");
  await ui.advance(500);
  expect((await opened())[0]).toBe("Start etcd on m2");
  await ui.click("All actions...");
  expect(ui.names("[role=menuitem]")).toContain("Open a terminal on m2");
});
