/** A lab of real etcd in the UI: from the new-lab dialog to its members' state and the faults that are disabled. */
import { expect, onTestFinished, test } from "vitest";
import { isBuilt, needsRelease, newestOf } from "../peers/real-etcd/releases.ts";
import { chromiumPath } from "./browser.ts";
import { ProgramWindow, programIsBuilt } from "./program-window.ts";

const release = newestOf("3.5");

test.skipIf(chromiumPath === undefined || !programIsBuilt || !isBuilt(release))(
  `the UI creates and shows a lab of real etcd (needs Chromium and a build; ${needsRelease(release)})`,
  { timeout: 180_000 },
  async () => {
    const window = await ProgramWindow.open(60_000);
    onTestFinished(() => window.close(), 60_000);
    const { page } = window;
    await page.getByTestId("sentence").getByText("1 of 1 member serving.").waitFor();
    await page.getByTestId("lab-menu").click();
    await page.getByRole("menuitem", { name: "New lab..." }).click();
    await page.getByTestId("lab-name").fill("Real");
    await page.getByTestId("lab-real").check();
    await page.getByTestId("lab-real-directory").fill(window.base);
    await page.getByTestId("lab-create").click();
    await page.getByText("has no etcd, etcdctl, etcdutl").waitFor();
    await page.getByTestId("lab-real-directory").fill(release.directory);
    await page.getByTestId("lab-create").click();
    await page.getByTestId("lab-go").click();

    await page.getByTestId("sentence").getByText("3 of 3 members serving.").waitFor();
    await page.getByTestId("real-etcd-legend").waitFor();
    expect(await page.getByTestId("step").isDisabled()).toBe(true);
    expect(await page.getByTestId("step").getAttribute("title")).toContain("this needs the built-in etcd");
    expect(await page.getByTestId("pace").isDisabled()).toBe(true);
  },
);
