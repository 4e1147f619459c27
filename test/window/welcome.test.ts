/**
 * The welcome page with real members: runs each tour to completion, from a one-member lab that holds user data. Each
 * tour starts a lab, so some run only with WELCOME=all. Screenshots go to test/screens. WELCOME=looks also takes
 * screenshots of every step at two sizes and checks it with axe.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { violationsInThemes } from "./axe.ts";
import { chromiumPath } from "./browser.ts";
import { ProgramWindow, programIsBuilt } from "./program-window.ts";

const PATIENCE = { timeout: 60_000 };
const everyLook = process.env["WELCOME"] === "looks";
const everyOffer = everyLook || process.env["WELCOME"] === "all";
const SIZES = [...(everyLook ? [{ width: 1920, height: 1080 }] : []), { width: 1280, height: 800 }];

describe.skipIf(chromiumPath === undefined || !programIsBuilt)(
  "a first visit in Chromium (apt-get install chromium; npm run build)",
  { timeout: 300_000 },
  () => {
    let window: ProgramWindow;
    let page: Page;

    beforeAll(async () => {
      window = await ProgramWindow.open(PATIENCE.timeout);
      ({ page } = window);
    }, 120_000);
    afterAll(() => window?.close(), 60_000);
    beforeEach((context) => window.pictureOnFailure(context));

    const click = (id: string): Promise<void> => page.getByTestId(id).click();
    const shows = (id: string, words: string | RegExp): Promise<void> =>
      page.getByTestId(id).getByText(words).first().waitFor();
    const focused = (id: string): Promise<void> =>
      page.locator(`[data-testid=${id}]:focus:not([aria-disabled=true])`).waitFor({ state: "attached" });
    const library = (): string[] => readdirSync(join(window.base, "labs"));

    async function look(name: string): Promise<void> {
      for (const size of SIZES) {
        await page.setViewportSize(size);
        expect(await violationsInThemes(page)).toEqual([]);
        for (const colorScheme of ["dark", "light"] as const) {
          await page.emulateMedia({ colorScheme });
          await page.screenshot({
            path: resolve(`test/screens/welcome-${name}-${size.width}-${colorScheme}.png`),
            animations: "disabled",
          });
        }
      }
    }

    /** Waits until this step is current, its button is enabled, and its pointer is shown. */
    async function step(title: string): Promise<void> {
      const due = page.locator("[aria-current=step]", { has: page.getByRole("heading", { name: title }) });
      await due.locator("[aria-disabled=false]").waitFor();
      await due.getByTestId("tour-pointer").waitFor();
      if (everyLook) await look(title.toLowerCase().replace(/\W+/g, "-"));
    }

    async function enter(id = "tour-go"): Promise<void> {
      await focused(id);
      await page.keyboard.press("Enter");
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

    async function haveTyped(host = "m1"): Promise<void> {
      await click("tour-go");
      await enter(`terminal-input-${host}`);
    }

    async function backHome(): Promise<void> {
      await shows("lab-menu", /^lab$/);
      await shows("sentence", "m1 is leader in term 2");
      expect(library()).toEqual([]);
    }

    test("the welcome page has five options and does not take the focus; the terminal's suggested commands work", async () => {
      await shows("sentence", "1 of 1 member serving.");
      await shows("terminal", "Try etcdctl put hello world, etcdctl member list or help.");
      await expect
        .poll(() => page.getByTestId("welcome").locator("li b").allInnerTexts())
        .toEqual([
          "Watch a leader election",
          "Write your first keys",
          "Practice a restore",
          "Start a Kubernetes control plane",
          "Inspect your own backup",
        ]);
      expect(await page.evaluate("document.activeElement.tagName")).toBe("BODY");
      await look("page");
      await click("terminal-tab-m1");
      await type("etcdctl put hello world && etcdctl member list");
      await shows("terminal", "started, m1");
    });

    test("the leader election tour, by keyboard", async () => {
      await page.keyboard.press("F1");
      await page.keyboard.type("tours\n");
      await enter("offer-leader");
      await step("Three members, one leader");
      await enter();
      await step("Kill the leader");
      const first = (await page.getByTestId("tour-go").innerText()).replace("Kill ", "");
      await expect.poll(() => page.getByTestId(`member-${first}`).getAttribute("data-role")).toBe("leader");
      const pointedAt = `{
        const { x, y, width, height } = document.querySelector("[data-testid=tour-pointer]").getBoundingClientRect();
        document.elementFromPoint(x + width / 2, y + height / 2).closest("[data-testid]").dataset.testid;
      }`;
      await expect.poll(() => page.evaluate(pointedAt), PATIENCE).toBe(`kill-${first}`);
      await look("tour");
      await enter();
      await step("The others elect a leader");
      await shows("sentence", "2 of 3 members serving.");
      await shows("tour", new RegExp(`(?!${first})m\\d won`));
      for (const title of [
        "See why it happened",
        "Two of three are enough",
        "Bring the old leader back",
        "Nothing was lost",
      ]) {
        await enter();
        await step(title);
      }
      await shows("sentence", "3 of 3 members serving.");
      await enter();
      await backHome();
    });

    test.runIf(everyOffer)(
      "WELCOME=all: the keys tour accepts the user's own values, survives a reload and a rewind, and can be restarted and left",
      async () => {
        await click("offer-keys");
        await step("Write a key");
        await shows("sentence", "3 of 3 members serving.");
        await type("etcdctl put hello red");
        await step("Change it");
        await page.keyboard.type("et");
        await haveTyped();
        await step("Read it on another host");
        await page.reload();
        await step("Read it on another host");
        await click("rewind");
        await shows("tour", "Not available while rewound");
        await click("go-live");
        await haveTyped("m2");
        await step("View its history, then delete it");
        await shows("key-history", "red");
        await haveTyped("m2");
        await step("It is all in the Raft log");
        await click("tour-again");
        await step("Write a key");
        await click("tour-leave");
        await backHome();
      },
    );

    test("the last option opens the Backups view, and the welcome page returns with the lab's views", async () => {
      await click("offer-backups");
      await focused("backup-choose");
      await page.getByTestId("welcome").waitFor({ state: "detached" });
      await click("view-cluster");
      await page.getByTestId("welcome").waitFor();
      expect(library()).toEqual([]);
    });

    test("the stored progress of a tour that no longer exists is ignored", async () => {
      const progress = { tour: "snapshot", step: 1, host: "", back: { lab: "", view: "cluster", dockOpen: true } };
      const lab = await page.evaluate<string>(`sessionStorage.getItem("quorum-lab.lab").split(" ").at(-1)`);
      const stored = JSON.stringify(JSON.stringify({ ...progress, lab }));
      await page.evaluate(`sessionStorage.setItem("quorum-lab.tour" + location.hash, ${stored})`);
      await page.reload();
      await page.getByTestId("welcome").waitFor();
    });

    test("the user's own lab is unchanged", async () => {
      await click("terminal-tab-m1");
      await type("clear; etcdctl get hello -w fields | grep -e Value -e '\"Revision'");
      await shows("terminal", '"Revision" : 2');
      await shows("terminal", '"Value" : "world"');
    });

    test("closing the welcome page is remembered, and the menu reopens it", async () => {
      await click("welcome-close");
      await page.getByTestId("welcome").waitFor({ state: "detached" });
      await expect
        .poll(() => readFileSync(join(window.base, "data/quorum-lab/window.json"), "utf8"), PATIENCE)
        .toContain('"welcome":false');
      await click("lab-menu");
      await page.getByRole("menuitem", { name: "Welcome page and tours" }).click();
      await focused("offer-leader");
    });

    test.runIf(everyOffer)(
      "WELCOME=all: the Kubernetes tour starts a control plane in a lab that is kept",
      async () => {
        await click("offer-kubernetes");
        await step("A control plane starts");
        await shows("terminal", "Try kubectl get pods -A, crictl ps or help.");
        await click("tour-go");
        await step("Create a Deployment");
        await haveTyped();
        await step("An object is a key");
        await shows("object-yaml", "kind: Deployment");
        await haveTyped();
        await step("Follow the command");
        await shows("command-list", "kubectl scale");
        await click("tour-go");
        await step("The lab is yours");
        await click("tour-go");
        await page.locator("[data-pane=drill]").waitFor({ state: "detached" });
        expect(library()).toEqual(["kubernetes"]);
      },
    );

    test.runIf(everyOffer)(
      "WELCOME=all: the restore drill is passed; meanwhile the welcome page's options are disabled",
      async () => {
        await click("welcome-open");
        await click("offer-restore");
        await shows("drill-pane", "Restore a single-member cluster");
        await click("welcome-open");
        await shows("welcome", "A drill is open.");
        await page.locator("[data-testid=offer-leader][aria-disabled=true]:focus").waitFor();
        if (everyLook) await look("in-a-drill");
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
      },
    );
  },
);
