// @vitest-environment happy-dom
/** An error in one part of the window. */
import { expect, onTestFinished, test, vi } from "vitest";
import { etcdLab } from "../testing/lab-states.ts";
import { Ui } from "../testing/ui.ts";
import { text } from "../text/index.ts";

const MESSAGE = "Could not show this part of the UI The lab is not affected. Error: broken Try again";

/** Makes a component throw when it reads one of its texts. @returns a function that repairs it */
function breakText<T extends object>(texts: T, name: keyof T): () => void {
  const spy = vi.spyOn(texts as Record<keyof T, string>, name as never, "get").mockImplementation(() => {
    throw new Error("broken");
  });
  onTestFinished(() => spy.mockRestore());
  return () => spy.mockRestore();
}

const takeErrors = (ui: Ui): string[] => ui.errors.splice(0).map(String);

test("a view that fails is replaced by a message, and the rest of the window keeps working", async () => {
  const lab = etcdLab();
  const ui = await Ui.openMainWindow(lab);
  breakText(text.timeline, "filter");
  await ui.click(/^Timeline/);
  expect(ui.text("failed-part")).toBe(MESSAGE);
  expect(takeErrors(ui)).toEqual(["Error: broken"]);
  await lab.execute("member.kill", { host: "m3" });
  await ui.advance(500);
  expect(ui.text("sentence")).toContain("2 of 3 members serving.");
  await ui.click(/^Log/);
  expect(ui.text("log")).toContain("entries");
  expect(ui.names("[data-testid=failed-part]")).toEqual([]);
});

test("Try again reports the error again, or shows the view and leaves the focus there", async () => {
  const ui = await Ui.openMainWindow(etcdLab());
  const repair = breakText(text.timeline, "filter");
  await ui.click(/^Timeline/);
  await ui.click("Try again");
  expect([ui.text("failed-part"), takeErrors(ui).length]).toEqual([MESSAGE, 2]);
  repair();
  await ui.click("Try again");
  expect(ui.text("timeline")).toContain("m1 was elected leader in term 2");
  expect(document.activeElement?.tagName).toBe("MAIN");
});

test("going to another view and back tries again", async () => {
  const ui = await Ui.openMainWindow(etcdLab());
  const repair = breakText(text.timeline, "filter");
  await ui.click(/^Timeline/);
  expect(takeErrors(ui)).toEqual(["Error: broken"]);
  repair();
  await ui.click(/^Log/);
  await ui.click(/^Timeline/);
  expect(ui.text("timeline")).toContain("m1 was elected leader in term 2");
});

test("a panel of the inspector that fails leaves the view, and another selection is shown", async () => {
  const ui = await Ui.openMainWindow(etcdLab());
  breakText(text.keys, "loading");
  ui.app.screen.selection = { kind: "key", key: btoa("/shop/name") };
  await ui.advance();
  expect([ui.text("details"), takeErrors(ui)]).toEqual([MESSAGE, ["Error: broken"]]);
  expect(ui.names("[data-testid^=node-]")).toHaveLength(3);
  ui.app.screen.selection = { kind: "member", host: "m2" };
  await ui.advance();
  expect(ui.text("details")).toMatch(/^m2/);
});

test("a dialog that fails can be closed", async () => {
  const ui = await Ui.openMainWindow(etcdLab());
  breakText(text.flip, "title");
  ui.app.screen.dialog = { kind: "flip", host: "m1" };
  await ui.advance();
  expect(ui.text("failed-part")).toBe("The lab is not affected. Error: broken Try again");
  expect(takeErrors(ui)).toEqual(["Error: broken"]);
  await ui.click("Close");
  expect([ui.app.screen.dialog, ui.names("dialog")]).toEqual([null, []]);
});
