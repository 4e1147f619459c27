/**
 * `node tools/run-ts.mjs test/window/screens.ts [NAME|SIZE|THEME ...]`: writes screenshots of every view and state of
 * the recorded lab to test/screens/, for manual review. A size looks like 1024x700. A theme is light, dark, or (with
 * high contrast) light-more or dark-more.
 */
import { mkdirSync } from "node:fs";
import { resolve } from "node:path";
import type { Browser, Page } from "playwright-core";
import { serveUi } from "../../core/lab/ui-server/serve-ui.ts";
import { launchChromium } from "./browser.ts";
import { RecordedLab } from "../../renderer/testing/recorded-lab.ts";
import type { RecordedLabOptions } from "../../renderer/testing/recorded-lab.ts";

const directory = resolve("test/screens");
const asked = process.argv.slice(2);
const THEMES = ["light", "dark", "light-more", "dark-more"] as const;
const sizes = asked.filter((one) => /^\d+x\d+$/.test(one)).map((one) => one.split("x").map(Number) as [number, number]);
const themes = THEMES.filter((one) => asked.includes(one));
const names = asked.filter((one) => !/^\d+x\d+$/.test(one) && !(THEMES as readonly string[]).includes(one));

interface Scenario {
  readonly name: string;
  readonly lab?: RecordedLabOptions;
  readonly sizes?: readonly (readonly [number, number])[];
  readonly prepare: (page: Page, lab: RecordedLab, end: () => Promise<void>) => Promise<void>;
}

const usual = [[1280, 800]] as const;
const both = [
  [1280, 800],
  [1920, 1080],
] as const;

async function type(page: Page, line: string): Promise<void> {
  await page.getByTestId("terminal-input-m1").focus();
  await page.keyboard.type(line);
  await page.keyboard.press("Enter");
  await page.waitForTimeout(120);
}

async function lines(page: Page): Promise<void> {
  await type(page, "etcdctl endpoint status --cluster -w simple");
  await type(page, "etcdctl put key1 value1");
  await type(page, "etcdctl get key1 -keys-only");
}

/** Fast-forwards the lab by 40 s, then rewinds and opens this view. */
function past(view: "keys" | "watchers" | "snapshots", row: string): Scenario {
  let now = Date.now() - 40_000;
  return {
    name: `past-${view}`,
    lab: { live: false, now: () => now },
    sizes: [
      [1280, 800],
      [1024, 700],
    ],
    prepare: async (page, lab) => {
      await lines(page);
      for (let step = 0; step < 400; step++) {
        now += 100;
        lab.step();
      }
      await page.getByTestId("rewind").click();
      await page.getByTestId(`view-${view}`).click();
      await page.getByTestId(row).getByRole("option").nth(1).click();
      await page.waitForTimeout(400);
    },
  };
}

const scenarios: readonly Scenario[] = [
  past("keys", "key-list"),
  past("watchers", "lease-list"),
  past("snapshots", "snapshot-list"),
  {
    name: "cluster",
    sizes: [...both, [1024, 700]],
    prepare: async (page) => (await lines(page), await page.waitForTimeout(900)),
  },
  {
    name: "cluster-five-faults",
    lab: { members: 5 },
    sizes: both,
    prepare: async (page, lab) => {
      await lab.execute("member.kill", { host: "m5" });
      await lab.execute("fault.link", { from: "m2", to: "m4", kind: "cut", amount: 0 });
      await lab.execute("fault.link", { from: "m1", to: "m3", kind: "delay", amount: 40 });
      await lab.execute("fault.disk", { host: "m4", kind: "slow-fsync", amount: 10 });
      await lines(page);
      await page.waitForTimeout(1500);
      await page.getByText("was elected leader in term 2").first().click();
      await page.waitForTimeout(200);
    },
  },
  { name: "cluster-rows", prepare: async (page) => void (await page.getByRole("radio", { name: "Rows" }).click()) },
  { name: "cluster-member", prepare: async (page) => void (await page.getByTestId("node-m2").click()) },
  {
    name: "cluster-menu",
    prepare: async (page) => void (await page.getByTestId("node-m3").click({ button: "right" })),
  },
  {
    name: "cluster-candidate",
    prepare: async (page, lab) => {
      await lab.execute("member.kill", { host: "m1" });
      await lab.execute("member.kill", { host: "m2" });
      await page.waitForTimeout(2300);
    },
  },
  {
    name: "cluster-paused",
    prepare: async (page, lab) => (
      void (await lab.execute("member.pause", { host: "m2" })),
      await page.waitForTimeout(1200)
    ),
  },
  {
    name: "cluster-isolated",
    lab: { members: 5 },
    prepare: async (page, lab) => (
      void (await lab.execute("fault.isolate", { host: "m1" })),
      await page.waitForTimeout(2600)
    ),
  },
  { name: "cluster-nine", lab: { members: 9 }, prepare: async (page) => page.waitForTimeout(700) },
  { name: "cluster-one", lab: { members: 1 }, prepare: async (page) => page.waitForTimeout(700) },
  { name: "cluster-two", lab: { members: 2 }, prepare: async (page) => page.waitForTimeout(700) },
  { name: "cluster-empty", lab: { empty: true }, prepare: async (page) => page.waitForTimeout(200) },
  { name: "cluster-disconnected", prepare: async (page, _lab, end) => (await end(), await page.waitForTimeout(700)) },
  {
    name: "log",
    lab: { members: 5 },
    sizes: both,
    prepare: async (page, lab) => {
      await lab.execute("fault.disk", { host: "m4", kind: "slow-fsync", amount: 10 });
      await lab.execute("member.kill", { host: "m5" });
      lab.overwrite("m5");
      await page.getByTestId("view-log").click();
      await page.waitForTimeout(2200);
      await page.getByRole("grid").focus();
      for (let at = 0; at < 7; at += 1) await page.keyboard.press("ArrowLeft");
      await page.waitForTimeout(300);
    },
  },
  {
    name: "log-jump",
    prepare: async (page) => {
      await page.getByTestId("view-log").click();
      await page.getByRole("button", { name: "Jump to index" }).click();
      await page.getByTestId("jump-index").fill("1120");
      await page.keyboard.press("Enter");
      await page.waitForTimeout(400);
    },
  },
  {
    name: "keys",
    lab: { keys: 100_000 },
    sizes: both,
    prepare: async (page) => {
      await page.getByTestId("view-keys").click();
      await page.getByRole("treeitem", { name: "/registry/" }).click();
      await page.waitForTimeout(300);
      await page.getByRole("option").filter({ hasText: "configmaps/shop/cart" }).first().click();
      await page.waitForTimeout(300);
      await page.getByTestId("key-history").getByRole("button").first().click();
      await page.waitForTimeout(200);
    },
  },
  {
    name: "keys-put",
    prepare: async (page) => (await page.getByTestId("view-keys").click(), await page.getByTestId("put").click()),
  },
  {
    name: "timeline",
    sizes: both,
    prepare: async (page, lab) => {
      await lab.execute("member.kill", { host: "m1" });
      await page.getByTestId("view-timeline").click();
      await page.waitForTimeout(2200);
    },
  },
  {
    name: "snapshots",
    sizes: [...both, [1024, 700]],
    lab: { differences: 100_000 },
    prepare: async (page) => {
      await page.getByTestId("view-snapshots").click();
      await page.getByTestId("snapshot-list").getByText("/root/snapshot.db").click();
      await page.getByTestId("snapshot-compare").click();
      await page.getByTestId("diff-list").getByRole("option").nth(1).waitFor();
    },
  },
  {
    name: "snapshots-difference",
    prepare: async (page) => {
      await page.getByTestId("view-snapshots").click();
      await page.getByTestId("snapshot-list").getByText("/root/snapshot.db").click();
      await page.getByTestId("snapshot-compare").click();
      await page.getByTestId("diff-list").getByRole("option").nth(1).click();
      await page.getByTestId("diff-values").waitFor();
    },
  },
  {
    name: "snapshots-damaged",
    prepare: async (page) => (
      await page.getByTestId("view-snapshots").click(),
      await page.getByTestId("snapshots-own").click(),
      await page.getByTestId("snapshot-list").getByText("/opt/cut-short.db").click()
    ),
  },
  {
    name: "snapshots-save",
    prepare: async (page) => (
      await page.getByTestId("view-snapshots").click(),
      await page.getByTestId("snapshot-save").click()
    ),
  },
  ...(["metrics", "configuration", "log", "disk"] as const).map((tab): Scenario => ({
    name: `member-${tab}`,
    sizes: tab === "metrics" ? [...both, [1024, 700]] : usual,
    prepare: async (page) => {
      await page.getByTestId("view-members").click();
      await page.getByRole("radio", { name: tab, exact: false }).first().click();
      await page.waitForTimeout(1300);
    },
  })),
  {
    name: "member-wal",
    sizes: both,
    prepare: async (page) => {
      await page.getByTestId("view-members").click();
      await page.getByRole("radio", { name: "Disk" }).click();
      await page.getByTestId("disk-files").getByRole("option").filter({ hasText: ".wal" }).click();
      await page.getByTestId("wal-rows").getByRole("option").nth(4).click();
    },
  },
  {
    name: "member-buckets",
    prepare: async (page) => {
      await page.getByTestId("view-members").click();
      await page.getByRole("radio", { name: "Disk" }).click();
      await page.getByTestId("disk-files").getByRole("option").filter({ hasText: "snap/db" }).click();
      await page.getByTestId("bucket-key").click();
      await page.getByTestId("pairs").getByRole("option").nth(1).click();
    },
  },
  {
    name: "member-pages",
    sizes: both,
    prepare: async (page) => {
      await page.getByTestId("view-members").click();
      await page.getByRole("radio", { name: "Disk" }).click();
      await page.getByTestId("disk-files").getByRole("option").filter({ hasText: "snap/db" }).click();
      await page.getByRole("radio", { name: "Pages" }).click();
      await page.getByTestId("page-rows").getByRole("option").nth(3).click();
      await page.getByTestId("page-facts").waitFor();
    },
  },
  {
    name: "watchers",
    sizes: [...both, [1024, 700]],
    prepare: async (page) => (
      await page.getByTestId("view-watchers").click(),
      await page.getByTestId("lease-list").getByRole("option").first().click()
    ),
  },
  { name: "step", prepare: async (page) => (await page.getByTestId("step").click(), await page.waitForTimeout(1200)) },
  { name: "palette", prepare: async (page) => (await page.keyboard.press("F1"), await page.keyboard.type("kill")) },
  { name: "settings", prepare: async (page) => void (await page.getByRole("button", { name: "Settings" }).click()) },
  { name: "shortcuts", prepare: async (page) => void (await page.keyboard.press("?")) },
  {
    name: "delay",
    prepare: async (page) => (
      await page.keyboard.press("F1"),
      await page.keyboard.type("latency m1 to m2"),
      void (await page.keyboard.press("Enter"))
    ),
  },
];

async function shoot(browser: Browser, scenario: Scenario): Promise<void> {
  const lab = new RecordedLab(scenario.lab);
  const served = await serveUi({ host: lab, directory: resolve("dist/window"), port: 0 });
  let ended = false;
  const end = async (): Promise<void> => {
    if (!ended) await served.close();
    ended = true;
  };
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
  const page = await context.newPage();
  page.setDefaultTimeout(120_000);
  page.on(
    "console",
    (message) =>
      message.type() === "error" &&
      !/WebSocket/.test(message.text()) &&
      console.log(`${scenario.name}: ${message.text()}`),
  );
  page.on("pageerror", (error) => console.log(`${scenario.name}: ${error.message}`));
  try {
    await page.goto(served.url);
    await page.getByTestId("live").getByText("Live").waitFor();
    await scenario.prepare(page, lab, end);
    for (const [width, height] of sizes.length > 0 ? sizes : (scenario.sizes ?? usual)) {
      await page.setViewportSize({ width, height });
      for (const theme of themes.length > 0 ? themes : (["light", "dark"] as const)) {
        await page.emulateMedia({
          colorScheme: theme.startsWith("dark") ? "dark" : "light",
          contrast: theme.endsWith("-more") ? "more" : "no-preference",
        });
        await page.waitForTimeout(250);
        await page.screenshot({ path: `${directory}/${scenario.name}-${theme}-${width}.png` });
      }
    }
  } catch (error) {
    console.log(`${scenario.name}: ${String(error)}`);
    await page.screenshot({ path: `${directory}/${scenario.name}-failed.png` });
  } finally {
    await context.close();
    lab.stop();
    await end();
  }
}

mkdirSync(directory, { recursive: true });
const browser = await launchChromium();
for (const scenario of scenarios.filter((one) => names.length === 0 || names.includes(one.name)))
  await shoot(browser, scenario);
await browser.close();
