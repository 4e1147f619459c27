/** A learner's attempts and exams in the UI, with real labs, before and after the app is killed. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { examCode } from "../../core/contract/drills/exam-code.ts";
import { start } from "../shell/quorum-lab.ts";
import { violationsInThemes } from "./axe.ts";
import { chromiumPath, launchChromium, REDUCED_MOTION } from "./browser.ts";
import { addressOf } from "./program-address.ts";
import { programIsBuilt } from "./program-window.ts";

test.skipIf(chromiumPath === undefined || !programIsBuilt)(
  "a debrief and an interrupted exam open after a kill (apt-get install chromium; npm run build)",
  { timeout: 400_000 },
  async () => {
    const base = mkdtempSync(join(tmpdir(), "quorum-drill-results-"));
    onTestFinished(() => rmSync(base, { recursive: true, force: true, maxRetries: 10 }));
    const browser = await launchChromium();
    onTestFinished(() => browser.close());
    const page: Page = await browser.newPage({ ...REDUCED_MOTION, viewport: { width: 1280, height: 800 } });
    page.setDefaultTimeout(120_000);
    const part = (id: string) => page.getByTestId(id);
    const reloading = (id: string) => Promise.all([page.waitForEvent("load"), part(id).press("Enter")]);
    const launch = async (): Promise<ReturnType<typeof start>> => {
      const env = { ...process.env, XDG_DATA_HOME: join(base, "data"), HOME: base, TMPDIR: base };
      const app = start(["--no-open", "--members", "1", "--lab", join(base, "first")], { env });
      onTestFinished(() => app.stop("SIGINT"));
      await page.goto(await addressOf(app.child));
      await part("view-drills").click();
      return app;
    };
    const type = async (line: string, output: RegExp): Promise<void> => {
      await part("terminal").getByText("root@m1").first().waitFor();
      await part("terminal-input-m1").focus();
      await page.keyboard.type(`${line}\n`);
      await part("terminal").getByText(output).first().waitFor();
    };

    const app = await launch();
    await part("drill-cluster-id-mismatch").click();
    await page.getByText("9 checks").waitFor();
    await part("drill-start").click();
    await part("drill-pane")
      .getByRole("heading", { name: /of 9 passing; 2 run when you finish/ })
      .waitFor();
    expect(await part("check-reboot").innerText()).not.toMatch(/m\d/);
    await type("etcdctl put db-password hunter22; echo exit-$?", /exit-\d/);
    await part("drill-reveal").click();
    await part("drill-give-up").click();
    await part("drill-leave-go").press("Enter");
    const failed = await part("debrief-failed").innerText();
    expect(failed).toMatch(/^Failed: .+\s+Required: All three hosts report the original cluster ID/);

    // The finished drill is still open.
    await part("view-learn").click();
    await page.getByRole("radio", { name: /CKA/ }).click();
    await part("learn-exam").getByRole("button").click();
    await page.getByLabel("Code or seed").fill(examCode({ tasks: 2, level: 1, topic: "", seed: 9 }));
    await reloading("exam-draw");
    await part("exam-begin-first-key").click();
    await type("etcdctl put mine 1; echo exit-$?", /exit-\d/);
    await part("terminal-input-m1").focus();
    await page.keyboard.type("drill finish\n");
    const record = join(base, "data/quorum-lab/drills.json");
    await part("exam")
      .getByText(/^(grading\.\.\.|submitted)$/)
      .waitFor();
    await app.stop("SIGKILL");
    expect(readFileSync(record, "utf8")).not.toContain("etcdctl");

    await launch();
    await part("results-show").press("Enter");
    await part("results")
      .getByRole("button", { name: /cluster ID mismatch/ })
      .press("Enter");
    expect(await part("debrief-failed").innerText()).toBe(failed);
    expect(await part("debrief-typed").innerText()).toContain("etcdctl put db-password ********;");
    await part("debrief").getByText("the cause was revealed: minus 5 points").waitFor();
    await part("result-back").press("Enter");
    await part("results")
      .getByRole("button", { name: /Exam .*interrupted/ })
      .waitFor();
    expect(await violationsInThemes(page)).toEqual([]);
    await part("results")
      .getByRole("button", { name: /Exam .*interrupted/ })
      .press("Enter");
    await part("exam-interrupted").waitFor();
    await part("exam-debrief-first-key").press("Enter");
    await part("debrief-typed").getByText("etcdctl put mine 1").waitFor();
  },
);
