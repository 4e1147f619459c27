/**
 * The drill UI with real members, with one drill of each flavor: hints, live checks, debrief, export and results. The
 * kubeadm drill also covers the Kubernetes view. These drills are minimal; test/drills tests the built-in ones.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { examCode } from "../../core/contract/drills/exam-code.ts";
import { violationsInThemes } from "./axe.ts";
import { chromiumPath } from "./browser.ts";
import { ProgramWindow, programIsBuilt } from "./program-window.ts";

/** Long enough that an exam does not run out of time on a slow computer. */
const MINUTES = 20;
const TEXT = (front: string, task: string): string => `---
${front}
minutes: ${MINUTES}
needs: {hosts: 1, members: 1}
---
## Why
To be **short**.
## Task
${task}
## Hints
1. Type \`first\`.
2. Type \`second\`.
## Cause
Nobody had done it.
## Debrief
It was short.
## Links
- https://etcd.io/docs/v3.6/
`;
const WRONG = "# title: to do nothing\n# fails: done because /./\n# costs: nothing\ntrue\n";

const DRILLS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "one-key": {
    "drill.md": TEXT(
      "title: One key\nlevel: 1\ntopic: troubleshooting\nwrites: 20\nvars:\n  value: {word: 6}",
      "| key | value |\n|---|---|\n| `color` | `{{value}}` |",
    ),
    "checks.yaml": '- id: done\n  name: The key has its value\n  key: {key: color, value: "{{value}}"}\n',
    "reference.sh": "# Write the key.\netcdctl put color {{value}}\n",
    "wrong-1.sh": WRONG,
  },
  "one-scale": {
    "drill.md": TEXT("title: One scale\nlevel: 2\nflavour: kubeadm\nwrites: 0", "Scale the Deployment `shop` to 2."),
    "setup.sh": "kubectl create deployment shop --image=nginx > /dev/null\n",
    "checks.yaml":
      '- id: done\n  name: Two pods are wanted\n  object: {host: m1, kind: deployment, name: shop, path: spec.replicas, is: "2"}\n',
    "reference.sh": "kubectl scale deployment shop --replicas=2\n",
    "wrong-1.sh": WRONG,
  },
};

describe.skipIf(chromiumPath === undefined || !programIsBuilt)(
  "drills in Chromium (apt-get install chromium; npm run build)",
  { timeout: 400_000 },
  () => {
    let window: ProgramWindow;
    let page: Page;

    beforeEach(async () => {
      window = await ProgramWindow.open(180_000, (base) => {
        for (const [name, files] of Object.entries(DRILLS)) {
          mkdirSync(join(base, "drills", name), { recursive: true });
          for (const [file, text] of Object.entries(files)) writeFileSync(join(base, "drills", name, file), text);
        }
        return ["--drills", join(base, "drills")];
      });
      ({ page } = window);
      await page.getByTestId("view-drills").click();
      await page.getByTestId("drills-list").waitFor();
    }, 120_000);
    afterEach((context) => window?.closeAfter(context), 60_000);

    const violations = (): Promise<string[]> => violationsInThemes(page);
    const focused = (id: string): Promise<void> =>
      page.locator(`[data-testid="${id}"]:focus`).waitFor({ state: "attached" });
    const terminalShows = (text: string | RegExp): Promise<void> =>
      page.getByTestId("terminal").getByText(text).first().waitFor();
    const state = (id: string, name: string, value: string) =>
      page.locator(`[data-testid="${id}"][data-${name}="${value}"]`);
    const press = async (...keys: string[]): Promise<void> => {
      for (const key of keys) await page.keyboard.press(key);
    };
    /** Every control that a student needs must be within a few Tab presses. */
    const tabTo = async (id: string): Promise<void> => {
      await page.getByTestId(id).waitFor();
      for (let stops = 0; stops < 10; stops++) {
        if ((await page.evaluate("document.activeElement.dataset.testid")) === id) return;
        await press("Tab");
      }
      throw new Error(`ten stops do not lead to ${id}`);
    };
    const toPane = async (pane: "drill" | "terminals" | "exam"): Promise<void> => {
      // In the terminals' pane, F6 focuses the prompt.
      const focused = `(document.activeElement.closest("[data-pane=terminals]") ?? document.activeElement).dataset.pane`;
      for (let panes = 0; panes < 7 && (await page.evaluate(focused)) !== pane; panes++) await press("F6");
    };
    const type = async (line: string): Promise<void> => {
      await toPane("terminals");
      await tabTo("terminal-input-m1");
      await page.keyboard.type(`${line}\n`);
      await press("F6");
    };

    async function begin(name: string, seed: string): Promise<void> {
      // after a switch from another lab the view is rendered again, which loses the focus
      const inView = (): Promise<boolean> => page.evaluate("document.activeElement.closest('main') !== null");
      for (let tries = 0; tries === 0 || (tries < 5 && !(await inView())); tries++) {
        await press("9");
        await page.getByTestId("drills-list").waitFor();
      }
      // the list is a single tab stop, on the student's next drill
      await tabTo((await page.getByTestId("drills-list").locator("[tabindex='0']").getAttribute("data-testid"))!);
      await press(name === "one-key" ? "Home" : "End", "Enter");
      await tabTo("drill-start");
      if (seed !== "") {
        await press("Tab", "Enter", "Tab");
        await page.keyboard.type(seed);
      }
      await press("Enter");
      await page.getByTestId("drill-pane").waitFor();
      await page.getByTestId("drill-figures").waitFor();
      // the terminal takes the focus when its code has loaded
      await focused("terminal-input-m1");
    }

    /** Takes a hint, sees the check pass live, and exports a debrief with RPO and RTO. */
    async function pass(): Promise<void> {
      expect(await violations()).toEqual([]);
      await begin("one-key", "7");
      const pane = page.getByTestId("drill-pane");
      await pane.getByText("seed 7").waitFor();
      const value = await pane.locator("td").nth(1).innerText();
      await state("check-done", "passed", "false").waitFor();
      await page.keyboard.type("fault list; echo columns=$(tput cols)\n");
      await terminalShows("not available while the drill hides its faults");
      await terminalShows(/columns=\d+/);
      const [, columns] = /columns=(\d+)/.exec(await page.getByTestId("terminal").innerText())!;
      expect(Number(columns)).toBeGreaterThanOrEqual(80);
      const rows = (): Promise<number> => page.locator(".xterm-rows > div").count();
      await expect.poll(rows, { timeout: 60_000 }).toBeGreaterThanOrEqual(24);
      await press("F2");
      await page.getByTestId("faults-hidden").waitFor();
      // the user's own dock height applies again
      await expect.poll(rows, { timeout: 60_000 }).toBeLessThan(24);
      expect(await violations()).toEqual([]);
      await press("F2");
      await page.getByTestId("faults-hidden").waitFor({ state: "detached" });
      await focused("terminal-input-m1");
      await page.getByTestId("view-learn").click();
      await page.getByTestId("learn").waitFor();
      expect(await page.locator("[data-pane]:not(nav), [data-testid=sentence]").count()).toBe(0);
      await page.getByRole("button", { name: "Back to: One key" }).click();
      await focused("terminal-input-m1");
      await terminalShows(/columns=\d+/);
      await page.getByTestId("sentence").waitFor();
      await pane.getByRole("button", { name: "Move the drill pane right" }).click();
      expect(await page.evaluate("getComputedStyle(document.querySelector('[data-pane=drill]')).textAlign")).toBe(
        "start",
      );
      await toPane("drill");
      await tabTo("drill-hint");
      await press("Enter");
      await page.getByTestId("drill-hints").getByText("Type first.").waitFor();
      expect(await violations()).toEqual([]);
      await type(`etcdctl put color ${value}`);
      await state("check-done", "passed", "true").first().waitFor();
      await toPane("drill");
      await tabTo("drill-finish");
      await press("Enter");
      const debrief = page.getByTestId("debrief");
      await debrief.getByText("Passed: 95 of 100 points").waitFor();
      await debrief.getByText("No acknowledged write was lost.").waitFor();
      await debrief.getByText("Nobody had done it.").waitFor();
      await page.getByTestId("debrief-solution").getByText("Write the key.").waitFor();
      await page.getByTestId("debrief-typed").getByText(`etcdctl put color ${value}`).waitFor();
      await debrief.getByRole("button", { name: "Next drill: One scale" }).waitFor();
      await page.getByTestId("debrief-timeline").getByText(`etcdctl put color ${value}`).waitFor();
      expect(await violations()).toEqual([]);
      for (const [format, expected] of [
        ["markdown", "## Worked solution\n\nWrite the key."],
        ["html", "<!doctype html>"],
        ["json", '"points": 95'],
      ] as const) {
        const text = await window.saved(() => page.getByTestId(`export-${format}`).click());
        expect(text.toLowerCase()).toContain(expected.toLowerCase());
      }
      await page.getByTestId("drill-leave").click();
      await page.getByTestId("drill-leave-ask").getByText("The debrief stays under Your results.").waitFor();
      await window.reloading(() => page.getByTestId("drill-leave-go").click());
      await page.getByTestId("drill-one-key").getByText("95 points").waitFor();
    }

    /** Revealing the cause costs a hint, and giving up shows the solution and counts as an attempt. */
    async function giveUp(): Promise<void> {
      await begin("one-key", "8");
      await page.getByTestId("view-learn").click();
      await page.getByTestId("learn-start").click();
      await page.getByText("a drill is still open").first().waitFor();
      await page.getByRole("button", { name: "Start drill: One scale" }).click();
      await page.getByText('The drill "One key" is still open.').first().waitFor();
      await toPane("drill");
      await tabTo("drill-reveal");
      await press("Enter");
      await page.getByTestId("drill-cause").getByText("Nobody had done it.").waitFor();
      await tabTo("drill-give-up");
      await press("Enter");
      await tabTo("drill-leave-go");
      await press("Enter");
      const debrief = page.getByTestId("debrief");
      await debrief.getByText("You gave up.").waitFor();
      expect(await page.getByTestId("debrief-failed").innerText()).toMatch(
        /^Failed: .*color.*\s+Required: The key has its value$/,
      );
      await debrief.getByText("the cause was revealed: minus 5 points").waitFor();
      await page.getByTestId("debrief-solution").getByText("Write the key.").waitFor();
      expect(await violations()).toEqual([]);
      await page.getByTestId("drill-leave").click();
      await window.reloading(() => page.getByTestId("drill-leave-go").click());
      await page.getByTestId("drill-one-key").click();
      await page.getByText("2 attempts").waitFor();
    }

    test("on systemd: a drill is passed with a hint, and given up in a second attempt", async () => {
      await pass();
      await giveUp();
    });

    test("on kubeadm: traces kubectl scale through the control plane, and passes the drill", async () => {
      await begin("one-scale", "");
      await type("kubectl label deployment shop seen=before");
      await page.getByTestId("terminal").getByText("deployment.apps/shop labeled").first().waitFor();
      await press("8");
      await page.getByTestId("resource-deployments").waitFor();
      await press("Tab", "Tab", "Home");
      const at = (): Promise<string> => page.evaluate("document.activeElement.dataset.testid");
      await expect.poll(at).toBe("resource-apiregistration.k8s.io/apiservices");
      for (let row = 0; row < 30 && (await at()) !== "resource-deployments"; row++) {
        const before = await at();
        await press("ArrowDown");
        await expect.poll(at).not.toBe(before);
      }
      await press("Enter");
      await page.getByTestId("object-list").getByRole("option", { name: /^shop/ }).waitFor();
      await tabTo("object-list");
      await press("ArrowDown", "Enter");
      await page.getByTestId("object-yaml").getByText("name: shop").waitFor();
      await page.getByTestId("object-detail").getByText("/registry/deployments/default/shop").waitFor();
      const [version, revision] = await page.getByTestId("object-revision").locator("b").allInnerTexts();
      expect(version).toMatch(/^\d+$/);
      expect(revision).toBe(version);
      expect(await violations()).toEqual([]);
      await press("8", "Tab", "ArrowRight");
      await expect.poll(() => page.getByRole("radio", { name: "Commands" }).getAttribute("aria-checked")).toBe("true");
      // this command ran before the view was opened
      await page.getByTestId("journey").getByText("kubectl label").waitFor();
      await type("kubectl scale deployment shop --replicas=2");
      await page.getByTestId("journey").getByText("kubectl scale").waitFor();
      await state("stop-again", "state", "reached").waitFor();
      await page.getByRole("button", { name: "Details", exact: true }).press("Enter");
      await page.getByTestId("stage-storage").getByText("/registry/deployments/default/shop").waitFor();
      await page
        .getByTestId("followed-tree")
        .getByText(/^pods\/shop-/)
        .first()
        .waitFor();
      expect(await violations()).toEqual([]);
      await page.getByTestId("scheduling-links").getByRole("button").first().press("Enter");
      await page.getByTestId("scheduling").getByText("Bound to m1").waitFor();
      await page.getByRole("radio", { name: "Scheduling" }).press("ArrowLeft");
      await page.getByTestId("owner-tree").getByText("Deployment", { exact: true }).waitFor();
      await page.getByRole("radio", { name: "Commands" }).click();
      await type(
        "kubectl create deployment gone --image=nginx && kubectl rollout status deployment gone && kubectl delete deployment gone",
      );
      await page.getByTestId("delete-tree").getByText("garbage collector deleted it").first().waitFor();
      await page.getByTestId("delete-tree").getByText("kubelet removed it").waitFor();
      await page
        .getByTestId("followed-tree")
        .getByText(/^replicasets\/gone-/)
        .first()
        .waitFor();
      expect(await violations()).toEqual([]);
      await press("8", "Tab", "ArrowRight");
      await page.getByTestId("revisions").getByText("serving").waitFor();
      await page.getByTestId("component-watches").locator("summary").first().waitFor();
      expect(await violations()).toEqual([]);
      // finishing before the check passes would ask for confirmation
      await state("check-done", "passed", "true").first().waitFor();
      await page.getByTestId("drill-finish").click();
      await page.getByText("Passed, 100 of 100 points").waitFor();
      await page.getByTestId("view-drills").click();
      await page.getByTestId("debrief").getByText("longest Kubernetes API outage").waitFor();
      expect(await page.getByTestId("debrief").getByRole("heading", { name: "RPO" }).count()).toBe(0);
      await page.getByTestId("debrief").getByText("Misconception: to do nothing").waitFor();
      await page.getByTestId("drill-leave").click();
      await window.reloading(() => page.getByTestId("drill-leave-go").click());
      await page.getByTestId("drill-one-scale").getByText("100 points").waitFor();
    });

    test("an exam from a code: a flagged task is resumed as it was left, and each task has a debrief", async () => {
      const code = examCode({ tasks: 2, level: 2, topic: "", seed: 9 });
      await page.getByTestId("exam-wish").click();
      await page.getByText("2 drills to choose from.").waitFor();
      await page.getByLabel("Kubernetes only").check();
      await page.getByText("1 drill to choose from.").waitFor();
      await page.getByLabel("Code or seed").fill(code.slice(1));
      await page.getByText("This is not a valid exam code").waitFor();
      expect(await violations()).toEqual([]);
      await page.getByLabel("Code or seed").fill(code.toLowerCase());
      await press("Enter");
      await page
        .getByTestId("exam")
        .getByText(`${MINUTES * 2}:00 left`)
        .waitFor();
      expect(await page.getByTestId("exam-code").innerText()).toBe(code);
      await page.getByTestId("exam-begin-one-key").click();
      const value = await page.getByTestId("drill-pane").locator("td").nth(1).innerText();
      await focused("terminal-input-m1");
      await page.keyboard.type(`answer=${value}; drill check\n`);
      await terminalShows("check is not available in an exam");
      for (const id of ["drill-hint", "drill-reveal", "check-done", "view-cluster", "top", "drill-cluster"])
        expect(await page.getByTestId(id).count(), id).toBe(0);
      expect(await violations()).toEqual([]);
      await toPane("exam");
      await tabTo("exam-flag-one-key");
      await press("Enter");
      await tabTo("exam-tasks");
      await window.reloading(() => press("Enter"));
      await page.getByTestId("exam").getByRole("button", { name: "Flag: One key", pressed: true }).waitFor();
      expect(await violations()).toEqual([]);
      await page.getByRole("button", { name: "Resume: One key" }).press("Enter");
      await terminalShows("check is not available in an exam");
      await focused("terminal-input-m1");
      await page.keyboard.type("etcdctl put color $answer && echo stored-$?\n");
      await terminalShows("stored-0");
      await page.getByTestId("drill-finish").click();
      await window.reloading(() => page.getByTestId("drill-finish").click());
      await page.getByTestId("exam").getByText("submitted", { exact: true }).waitFor();
      await page.getByTestId("exam-hand-in").click();
      await page.getByText("1 task would get no points.").waitFor();
      await page.getByTestId("exam-hand-in").click();
      await page.getByTestId("exam-result").getByText("Not passed: 33%").waitFor();
      expect(await violations()).toEqual([]);
      expect(await window.saved(() => page.getByTestId("export-html").click())).toContain("<h2>Task 2: One scale</h2>");
      await page.getByTestId("exam-debrief-one-scale").press("Enter");
      await page.getByTestId("debrief-solution").getByText("kubectl scale deployment shop").waitFor();
      expect(await violations()).toEqual([]);
      await tabTo("exam-back");
      await press("Enter");
      await page.getByTestId("exam-close").click();
      await page.getByTestId("drills-list").waitFor();
    });
  },
);
