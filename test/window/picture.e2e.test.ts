/** The picture of the control plane in a live kubeadm lab with one host, operated with the keyboard. */
import { join } from "node:path";
import type { Locator, Page } from "playwright-core";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { quorumLabSync } from "../shell/quorum-lab.ts";
import { violationsInThemes } from "./axe.ts";
import { chromiumPath } from "./browser.ts";
import { programIsBuilt, ProgramWindow } from "./program-window.ts";

describe.skipIf(chromiumPath === undefined || !programIsBuilt)(
  "the picture of the control plane (apt-get install chromium; npm run build)",
  { timeout: 240_000 },
  () => {
    let window: ProgramWindow;
    let page: Page;

    beforeEach(async () => {
      window = await ProgramWindow.open(180_000, (base) => {
        const shape = ["--template", "kubeadm", "--members", "1"];
        expect(quorumLabSync(["lab", "create", "kube", ...shape, "--labs", join(base, "labs")]).status).toBe(0);
        return ["--lab", "kube"];
      });
      ({ page } = window);
      await page.getByTestId("welcome-close").click();
      // It is the first view of a Kubernetes lab.
      await page.getByTestId("control-plane").waitFor();
      for (const name of ["m1: controller manager, leader", "m1: scheduler, leader", "m1: kubelet, running"])
        await box(name).waitFor();
    }, 240_000);
    afterEach((context) => window?.closeAfter(context), 60_000);

    const box = (name: string): Locator => page.getByRole("button", { name, exact: true });
    const focused = (id: string): Promise<void> => page.locator(`[data-testid="${id}"]:focus`).waitFor();
    const press = async (...keys: string[]): Promise<void> => {
      for (const key of keys) await page.keyboard.press(key);
    };
    const palette = async (words: string): Promise<void> => {
      await press("F1");
      await page.keyboard.type(words);
      await press("Enter");
    };

    /** Other events can come first, and the list renders only the rows in view. */
    async function selectHeldEvent(text: RegExp): Promise<void> {
      const list = page.getByTestId("held-events");
      await list.getByRole("option").first().waitFor();
      const next = async (): Promise<string> => {
        await list.press("ArrowDown");
        return list.getByRole("option", { selected: true }).innerText();
      };
      await expect.poll(next, { timeout: 180_000 }).toMatch(text);
    }

    test("has the observed connections and Leases; E shows etcd's ring", async () => {
      await page
        .getByTestId("lease-kube-scheduler")
        .filter({ hasText: /held by\s*m1\s*\d+ s/ })
        .waitFor();
      await page.getByTestId("lease-m1").getByText(/\d+ s/).waitFor();
      for (const link of [
        "m1-kube-scheduler m1-kube-apiserver",
        "m1-kubelet m1-kube-apiserver",
        "m1-kube-apiserver m1-etcd",
      ])
        await page.locator(`[data-link="${link}"]`).waitFor({ state: "attached" });
      expect(await page.locator("[data-link$=etcd]").count()).toBe(1);
      expect(await violationsInThemes(page)).toEqual([]);
      await page.getByTestId("component-clients").focus();
      await press("e");
      await page.getByTestId("node-m1").waitFor();
      await press("e");
      await page.getByTestId("component-clients").waitFor();
    });

    test("step mode holds an event, and shows who woke, what it compared and what it wrote", async () => {
      // A new leader lists the objects before it watches them, and step mode holds only the events of a watch.
      await page.getByTestId("terminal-input-m1").focus();
      await page.keyboard.type("until kubectl -n kube-system rollout status deploy/coredns; do sleep 1; done\n");
      await page.locator(".xterm-rows").getByText("successfully rolled out").waitFor();
      await palette("step mode for controllers");
      await page.getByTestId("watch-queue").waitFor();
      await page.getByTestId("terminal-input-m1").focus();
      await page.keyboard.type("kubectl create deployment web --image=nginx\n");
      await page
        .getByTestId("latest-traffic")
        .getByText(/create deployments web, from clients to API server on m1/)
        .waitFor({ state: "attached" });
      await selectHeldEvent(/^ADDED\s+Deployment\s+web\b/);
      await press("Enter");
      const reaction = page.getByTestId("reconciliation");
      await reaction.getByRole("heading", { name: "deployment-controller woke for Deployment web" }).first().waitFor();
      await reaction
        .getByText(/desired/)
        .first()
        .waitFor();
      await reaction
        .getByText(/create ReplicaSet web-/)
        .first()
        .waitFor();
      await page.getByTestId("woke").waitFor();
      await selectHeldEvent(/^ADDED\s+ReplicaSet\s+web-/);
      expect(await violationsInThemes(page)).toEqual([]);
      await page.getByTestId("deliver-next").press("Enter");
      await reaction.getByText("ADDED Deployment web reached").waitFor({ state: "detached" });
      const nextChange = async (): Promise<string[]> => {
        await page.locator("[data-testid=next-change][aria-disabled=false]").press("Enter");
        await reaction.and(page.locator("[aria-busy=false]")).waitFor();
        return page.getByTestId("step-change").allInnerTexts();
      };
      await expect
        .poll(nextChange, { timeout: 180_000 })
        .toEqual([expect.stringMatching(/^The scheduler on m1 bound Pod web-\S+ to node m1\.$/)]);
      await page.getByTestId("step-controllers").press("Enter");
      await page.getByTestId("watch-queue").waitFor({ state: "detached" });
    });

    test("a component is isolated and paused, and rewind shows that without allowing a change", async () => {
      await page.getByTestId("component-clients").focus();
      await press("ArrowLeft");
      await focused("component-m1-kubelet");
      await press("i");
      await box("m1: kubelet, isolated").waitFor();
      await press("i");
      await box("m1: kubelet, running").waitFor();
      await press("Enter");
      await page.getByRole("menuitem", { name: "Pause the kubelet on m1" }).press("Enter");
      await box("m1: kubelet, paused").waitFor();

      const then = page.getByTestId("then");
      await press("r");
      await then.waitFor();
      await page.getByTestId("scrub").press("Home");
      await box("m1: kubelet, paused").waitFor({ state: "detached" });
      // The countdown runs by the rewound time, so the first Lease has not expired.
      const nextSecond = async (): Promise<string[]> => {
        // A step beyond the end returns to the present.
        await page.getByTestId("scrub").press((await then.count()) > 0 ? "ArrowRight" : "Home");
        return (await then.count()) > 0 ? page.getByTestId("lease-kube-scheduler").allInnerTexts() : [];
      };
      await expect.poll(nextSecond, { timeout: 180_000 }).toEqual([expect.stringMatching(/\d+ s/)]);
      await page.getByTestId("component-m1-kube-scheduler").press("Enter");
      await page.getByRole("menuitem", { name: "Pause the scheduler on m1", disabled: true }).waitFor();
      expect(await page.getByRole("menuitem", { disabled: false }).count()).toBe(0);
      await press("Escape", "r");
      await box("m1: kubelet, paused").waitFor();
      await palette("resume the kubelet");
      await box("m1: kubelet, running").waitFor();
    });

    test("Heal starts what was stopped in the picture, but not what was stopped in a terminal", async () => {
      await palette("stop the api server on m1");
      await page.getByTestId("sentence").getByText("No API server is running.").waitFor();
      await page.getByTestId("terminal-input-m1").focus();
      await page.keyboard.type("mv /etc/kubernetes/manifests/kube-scheduler.yaml /etc/kubernetes\n");
      await box("m1: scheduler, stopped").waitFor();
      await palette("stop the kubelet on m1");
      await page.getByTestId("heal").filter({ hasText: "Heal 2 faults" }).click();
      await box("m1: API server, running").waitFor();
      await page.getByTestId("heal").waitFor({ state: "detached" });
      await box("m1: scheduler, stopped").waitFor();
    });

    test('"What does this survive?" keeps its prediction while a row is tried, and shows the observation', async () => {
      const cell = (id: string, outcome: string): Promise<void> =>
        page.getByTestId("survival-host-m1").locator(`[data-testid="${id}"][data-outcome="${outcome}"]`).waitFor();
      const answer = page.getByTestId("survival-answer");
      await palette("what does this survive");
      await answer.getByText("Writes stop if any one host is lost.").waitFor();
      await cell("predicted-api", "stops");
      await box("Power off m1").press("Enter");
      for (const column of ["writes", "reads", "api"]) await cell(`observed-${column}`, "stops");
      expect(await answer.innerText()).toBe("Writes stop if any one host is lost.");
      await focused("survival-try-host-m1");
      expect(await violationsInThemes(page)).toEqual([]);
      await press("r");
      await page.getByText("Not available in a recording").waitFor();
      await press("r");
      await box("Power on m1").press("Enter");
      await box("Power off m1").waitFor();
      await page.getByTestId("observed-writes").waitFor({ state: "detached" });
    });
  },
);
