/** The tables of keys and of objects reach every row, however many there are, and never call a partial result empty. */
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import type { Args } from "../../core/contract/commands.ts";
import { chromiumPath } from "./browser.ts";
import { fromBase64, toBase64 } from "../../renderer/testing/recorded-keys.ts";
import type { RecordedLab } from "../../renderer/testing/recorded-lab.ts";
import { browserForWindow, RecordedWindow } from "./recorded-window.ts";

/** Answers the Kubernetes view from the plain keys, as if all were Pods. A search examines one page per call. */
function servePods(lab: RecordedLab, count: number): void {
  const execute = lab.execute.bind(lab);
  lab.execute = async (name, args) => {
    const resources = [{ resource: "pods", kind: "Pod", count, namespaces: [] }];
    if (name === "kubernetes.resources") return { resources, others: 0, revision: 1 };
    if (name !== "kubernetes.objects") return execute(name, args);
    const { after, limit, containing = "" } = args as Args<"kubernetes.objects">;
    const { keys, ...page } = lab.keys.list({ prefix: toBase64("/load/"), after, limit, revision: 0 });
    const pods = keys.map((key) => ({
      ...key,
      name: fromBase64(key.key),
      resource: "pods",
      namespace: "",
      created: "",
      problem: "",
    }));
    const objects = pods.filter((pod) => pod.name.includes(containing));
    return { ...page, objects, searched: { keys: keys.length, last: keys.at(-1)?.key ?? "" } };
  };
}

/** Holds back all pages of a search but the first. @returns a function that releases them */
function holdSearch(lab: RecordedLab): () => void {
  let release!: () => void;
  const held = new Promise<void>((resolve) => (release = resolve));
  const execute = lab.execute.bind(lab);
  lab.execute = async (name, args) => {
    const { containing = "", after = "" } = args as Partial<Args<"keys.list">>;
    if (containing !== "" && after !== "") await held;
    return execute(name, args);
  };
  return release;
}

describe.skipIf(chromiumPath === undefined)("long lists in Chromium (apt-get install chromium)", () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await browserForWindow();
  });
  afterAll(() => browser.close());

  async function open(keys: number): Promise<RecordedWindow> {
    const window = await RecordedWindow.open(browser, { live: false, keys });
    onTestFinished(() => window.close());
    return window;
  }
  const progress = (page: Page, text: string | RegExp): Promise<void> =>
    page.getByTestId("list-progress").getByText(text).waitFor();

  test("a search for keys shows its progress, finds the last key, and follows changes", async () => {
    const { page, lab } = await open(3200);
    const release = holdSearch(lab);
    await page.getByTestId("view-keys").click();
    await page.getByTestId("keys-filter").fill("K003199");
    await progress(page, /^1,000 of 3,\d{3} searched · 0 found so far$/);
    expect(await page.getByTestId("keys").getByText("No keys").count()).toBe(0);
    release();
    await page.getByTestId("key-list").getByText("/load/15/k003199").waitFor();
    await progress(page, /^1 match$/);
    lab.write("new/k003199", "");
    lab.step();
    await progress(page, /^2 matches$/);
    await page.getByTestId("keys-filter").fill("absent");
    await page.getByText('No keys contain "absent".').waitFor();
  });

  test("a search for objects goes beyond the loaded rows", async () => {
    const { page, lab } = await open(3200);
    servePods(lab, 3200);
    const release = holdSearch(lab);
    await page.getByTestId("view-kubernetes").click();
    await progress(page, "2,900 more below");
    await page.getByTestId("objects-filter").fill("k003199");
    await progress(page, "300 of 3,200 searched");
    expect(await page.getByText("No names contain").count()).toBe(0);
    release();
    await page.getByTestId("object-list").getByRole("option").filter({ hasText: "k003199" }).waitFor();
  });

  test("once the table is full, the next rows replace the loaded ones", async () => {
    const { page } = await open(20_500);
    await page.getByTestId("view-keys").click();
    const next = page.getByRole("button", { name: "Show next rows" });
    const scroll = async (): Promise<boolean> => {
      await page.getByTestId("key-list").evaluate((list) => void (list.scrollTop = list.scrollHeight));
      return next.isVisible();
    };
    await expect.poll(scroll, { timeout: 120_000 }).toBe(true);
    await next.click();
    await progress(page, /^Rows 20,001 to 20,\d{3}$/);
    await page.getByTestId("key-list").press("End");
    await page.getByTestId("key-list").getByText("key2").waitFor();
    await page.getByRole("button", { name: "Back to first row" }).click();
    await progress(page, /^19,\d{3} more below$/);
  });
});
