/**
 * The welcome page with real members, from a one-member lab that holds user data, and the ways into and out of a
 * lesson. The restore drill runs only with WELCOME=all. Screenshots go to test/screens.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Page } from "playwright-core";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { LessonLibrary } from "../../core/lessons/library.ts";
import { violationsInThemes } from "./axe.ts";
import { chromiumPath } from "./browser.ts";
import { LessonPlayer } from "./lesson-player.ts";
import { isInElectron, ProgramWindow, programIsBuilt } from "./program-window.ts";

const PATIENCE = { timeout: 120_000 };
const everyOffer = process.env["WELCOME"] === "all";
const lessons = new LessonLibrary(resolve("resources/lessons"));

describe.skipIf(chromiumPath === undefined || !programIsBuilt)(
  "a first visit in Chromium (apt-get install chromium; npm run build)",
  { timeout: 300_000 },
  () => {
    let window: ProgramWindow;
    let page: Page;

    beforeEach(async () => {
      window = await ProgramWindow.open(PATIENCE.timeout);
      ({ page } = window);
      await shows("sentence", "1 of 1 member serving.");
    }, 120_000);
    afterEach((context) => window?.closeAfter(context), 60_000);

    const click = (id: string): Promise<void> => page.getByTestId(id).click();
    const shows = (id: string, words: string | RegExp): Promise<void> =>
      page.getByTestId(id).getByText(words).first().waitFor();
    const focused = (id: string): Promise<void> =>
      page.locator(`[data-testid=${id}]:focus:not([aria-disabled=true])`).waitFor({ state: "attached" });
    const library = (): string[] => readdirSync(join(window.base, "labs"));

    async function look(name: string): Promise<void> {
      expect(await violationsInThemes(page)).toEqual([]);
      for (const colorScheme of ["dark", "light"] as const) {
        await page.emulateMedia({ colorScheme });
        const path = resolve(`test/screens/welcome-${name}-1280-${colorScheme}.png`);
        await page.screenshot({ path, animations: "disabled" });
      }
    }

    /** Pastes the line, because typing it would take longer than the rest of the test. */
    async function type(line: string, host = "m1"): Promise<void> {
      await focused(`terminal-input-${host}`);
      await page.evaluate(`{
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", ${JSON.stringify(line)});
      document.activeElement.dispatchEvent(new ClipboardEvent("paste", { clipboardData }));
    }`);
      await page.keyboard.press("Enter");
    }

    async function backHome(): Promise<void> {
      await shows("lab-menu", /^lab$/);
      await shows("sentence", "m1 is leader in term 2");
      expect(library()).toEqual([]);
    }

    /** The welcome page has five options and does not take the focus; the terminal's suggested commands work. */
    async function writeKey(): Promise<void> {
      await shows("terminal", "Try etcdctl put hello world, etcdctl member list or help.");
      await expect
        .poll(() => page.getByTestId("welcome").locator("li b").allInnerTexts())
        .toEqual([
          "Watch Kubernetes run a pod",
          "Learn the control plane",
          "Learn etcd",
          "Practice a restore",
          "Inspect your own backup",
        ]);
      expect(await page.evaluate("document.activeElement.tagName")).toBe("BODY");
      await look("page");
      await click("terminal-tab-m1");
      await type("etcdctl put hello world && etcdctl member list");
      await shows("terminal", "started, m1");
    }

    /** A lesson accepts the learner's own command, survives a reload and a rewind, and can be restarted and left. */
    async function takeLesson(): Promise<void> {
      const player = new LessonPlayer(page, lessons.read("replication"));
      await page.keyboard.press("F1");
      await page.keyboard.type("welcome page\n");
      await focused("offer-cluster");
      await page.getByTestId("offer-replication").press("Enter");
      await player.playStep(0);
      await player.press("lesson-next");
      await player.reach(1, "predict");
      expect(await page.getByTestId("lesson-act").count()).toBe(0);
      await player.press("lesson-choice-0");
      await player.reach(1, "act");
      await page.reload();
      await player.reach(1, "act");
      await shows("lesson", "It rejects it");
      await look("lesson");

      await click("view-learn");
      await shows("learn-next", "You are at step 2 of");
      expect(await page.locator("[data-pane]:not(nav)").count()).toBe(0);
      await page.reload();
      await page.getByRole("button", { name: /^Back to lesson 1: / }).click();
      await page.getByRole("region", { name: "Lesson", exact: true }).waitFor();
      await click("view-learn");
      await click("learn-start");
      // The prediction is still made, so the lesson was not rebuilt.
      await player.reach(1, "act");

      await page.keyboard.press("r");
      await shows("lesson", "Not available while rewound");
      await click("go-live");
      const [, follower] = /terminal of (m\d)/.exec(await page.getByTestId("lesson").innerText())!;
      await click(`terminal-tab-${follower}`);
      await type("etcdctl put hello there", follower);
      await player.reach(1, "done");
      await shows("lesson-result", "Not what you predicted");
      await page
        .getByText(/^Entry \d+$/)
        .first()
        .waitFor();

      await player.press("lesson-back");
      await player.reach(0, "done");
      await page.getByTestId("cluster").waitFor();
      await player.press("lesson-next");
      await player.reach(1, "done");
      await page.getByTestId("log").waitFor();

      const rebuilt = page.getByTestId("lesson-rebuilt");
      expect(await rebuilt.count()).toBe(0);
      // Resume is disabled until the lesson has been left, because the reload would cut it off.
      await window.reloading(async () => {
        // The desktop app has no WebSocket on which the request could be held back.
        if (isInElectron) return player.press("lesson-leave");
        const disabled = await page.evaluate(`(async () => {
          const find = (id) => document.querySelector("[data-testid=" + id + "]");
          const { send } = WebSocket.prototype;
          let release;
          WebSocket.prototype.send = function (data) {
            if (String(data).includes("lessons.leave")) release = () => send.call(this, data);
            else send.call(this, data);
          };
          find("lesson-leave").click();
          find("view-learn").click();
          while (find("learn-start") === null) await new Promise(requestAnimationFrame);
          release();
          return find("learn-start").disabled;
        })()`);
        expect(disabled).toBe(true);
      });
      await click("view-cluster");
      await shows("lab-menu", /^lab$/);
      await page.keyboard.press("F1");
      await page.keyboard.type("resume lesson replication");
      await page.getByRole("option", { name: /^Resume lesson 1/ }).click();
      await rebuilt.waitFor();
      await look("rebuilt");
      await player.press("lesson-back");
      await rebuilt.waitFor({ state: "detached" });

      await player.restart();
      await player.reach(0, "done");
      expect(library()).toHaveLength(1);
      await player.press("lesson-leave");
      await backHome();
      await page.getByTestId("cluster").waitFor();
    }

    /** The last option opens Your cluster, and the welcome page returns with the lab's views. */
    async function openYourCluster(): Promise<void> {
      await click("offer-backups");
      await focused("backup-choose");
      await page.getByTestId("welcome").waitFor({ state: "detached" });
      await click("view-cluster");
      await page.getByTestId("welcome").waitFor();
      expect(library()).toEqual([]);
    }

    /** The user's own lab is unchanged. */
    async function readKey(): Promise<void> {
      await click("terminal-tab-m1");
      await type("clear; etcdctl get hello -w fields | grep -e Value -e '\"Revision'");
      await shows("terminal", '"Revision" : 2');
      await shows("terminal", '"Value" : "world"');
    }

    test("a visitor writes a key, takes a lesson and opens Your cluster, and their own lab is unchanged", async () => {
      await writeKey();
      await takeLesson();
      await openYourCluster();
      await readKey();
    });

    test("two key presses lead from a failed kubectl to running pods, and then into the Kubernetes track", async () => {
      await click("terminal-tab-m1");
      await type("kubectl get pods");
      await shows("terminal", "lab: this lab has no Kubernetes");
      const startedAt = Date.now();
      await window.reloading(() => page.getByTestId("offer-cluster").press("Enter"));
      await focused("first-deployment-go");
      await page.keyboard.press("Enter");
      await shows("terminal", "deployment.apps/web created");
      await shows("stored", "3 of 3");
      process.stdout.write(`the pods ran ${Date.now() - startedAt} ms after the first key press\n`);
      for (const host of ["m4", "m5"])
        await page.locator(`[data-testid=pod][title*=" on ${host} runs"]`).first().waitFor();
      await shows("terminal", "kubectl create deployment web --image=nginx --replicas=3");
      await look("deployment");
      expect(library()).toEqual(["kubernetes"]);

      await click("lab-menu");
      await page.getByRole("menuitem", { name: /^(Switch to )?lab$/ }).waitFor();
      await page.keyboard.press("Escape");
      await window.reloading(() => click("first-deployment-go"));
      await shows("lesson", "Lesson 10: From kubectl apply to a running pod");
      await click("view-learn");
      await shows("step-lesson-request-path", "Lesson 14");
    });

    test("the welcome page leads to the Learn page", async () => {
      await click("welcome-learn");
      await page.getByRole("region", { name: "Learn", exact: true }).waitFor();
      await click("view-cluster");
    });

    test("closing the welcome page is remembered, and the menu reopens it", async () => {
      await click("welcome-close");
      await page.getByTestId("welcome").waitFor({ state: "detached" });
      await expect
        .poll(() => readFileSync(join(window.base, "data/quorum-lab/window.json"), "utf8"), PATIENCE)
        .toContain('"welcome":false');
      await click("lab-menu");
      await page.getByRole("menuitem", { name: "Welcome page" }).click();
      await focused("offer-cluster");
    });

    test.runIf(everyOffer)(
      "the restore drill is passed; meanwhile the welcome page's options are disabled [nightly: welcome]",
      async () => {
        await click("offer-restore");
        await shows("drill-pane", "Restore a single-member cluster");
        // The terminal takes the focus when its code has loaded.
        await focused("terminal-input-m1");
        await click("welcome-open");
        await shows("welcome", "A drill is open.");
        await page.locator("[data-testid=offer-cluster][aria-disabled=true]:focus").waitFor();
        await page.keyboard.press("Escape");
        await click("terminal-tab-m1");
        await type("systemctl stop kube-apiserver");
        await type(
          "etcdutl snapshot restore nightly.db --data-dir /var/lib/etcd-restored; sed -i 's|^data-dir:.*|data-dir: /var/lib/etcd-restored|' /etc/etcd/etcd.conf.yml; systemctl restart etcd; systemctl start kube-apiserver",
        );
        await page.locator("[data-testid=check-stopped][data-passed=true]").waitFor();
        await shows("drill-pane", "7 of 7");
        await click("drill-finish");
        await shows("debrief", /^Passed/);
        await click("drill-leave");
        await window.reloading(() => click("drill-leave-go"));
        await click("view-cluster");
        await backHome();
      },
    );

    test.runIf(everyOffer)("the last page of a lesson starts its drill [nightly: welcome]", async () => {
      const player = new LessonPlayer(page, lessons.read("replication"));
      await player.start();
      await player.play();
      await page.locator("[data-testid=lesson-drill].recommended").waitFor();
      await player.press("lesson-drill");
      await shows("drill-pane", "Read, write and delete keys");
      expect(library()).toEqual([]);
    });
  },
);
