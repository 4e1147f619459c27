/** A view that throws while it renders. */
import { expect, onTestFinished, test, vi } from "vitest";
import { browserForWindow, RecordedWindow } from "./recorded-window.ts";

test("a view's error is a page error, and the keyboard reaches the terminal and Try again", async () => {
  const browser = await browserForWindow();
  onTestFinished(() => browser.close());
  const opened = await RecordedWindow.open(browser);
  onTestFinished(() => opened.close());
  const { page, lab, errors } = opened;
  const execute = lab.execute.bind(lab);
  const broken = vi
    .spyOn(lab, "execute")
    .mockImplementation(async (name, args) => (name === "disk.files" ? { files: null } : execute(name, args)));

  await opened.palette("m1 disk");
  await page.getByRole("alert").getByText("Could not show this part of the UI").waitFor();
  await expect.poll(() => errors).toEqual([expect.stringContaining("Cannot read properties of null")]);
  errors.length = 0;
  expect(await opened.violations()).toEqual([]);

  await page.locator(".xterm-helper-textarea").first().focus();
  await page.keyboard.type("etcdctl endpoint status\n");
  await page.locator(".xterm-rows").first().getByText("3.6.14, true").first().waitFor();

  broken.mockRestore();
  while ((await page.locator("main:focus").count()) === 0) await page.keyboard.press("F6");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await page.getByTestId("disk-files").waitFor();
  expect(await page.locator("main:focus").count()).toBe(1);
});
