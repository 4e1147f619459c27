/** The Learn page, the drill catalog and their palette entries, on the recorded lab with a small course. */
import type { Browser, Locator, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import type { DrillSummary } from "../../core/contract/drills.ts";
import type { LessonSummary } from "../../core/contract/lessons.ts";
import { CommandError } from "../../core/contract/backend.ts";
import { violationsInThemes } from "./axe.ts";
import { chromiumPath } from "./browser.ts";
import { browserForWindow, RecordedWindow } from "./recorded-window.ts";

const WAIT = { timeout: 60_000 };
const PASSED = { best: { passed: true, points: 95, seconds: 60, at: 1 }, attempts: 1 };

function lesson(name: string, title: string, more: Partial<LessonSummary> = {}): LessonSummary {
  return { name, title, part: "Raft", question: "Why?", minutes: 5, drill: "", completed: false, problem: "", ...more };
}

function drill(name: string, title: string, more: Partial<DrillSummary> = {}): DrillSummary {
  const cluster = { flavour: "systemd", hosts: 3, members: 3, writes: false } as const;
  const task = { level: 1, minutes: 10, topic: "", examined: true, checks: 1, hints: 1, why: "It matters." } as const;
  return { name, title, ...cluster, ...task, best: null, attempts: 0, problem: "", ...more };
}

const LESSONS = [
  lesson("replication", "A write is replicated", { completed: true }),
  lesson("elections", "Terms and elections"),
  lesson("majority", "Why a majority", { completed: true, question: "Why is a quorum enough?" }),
  lesson("week-1", "<b>Week 1</b>"),
  lesson("week-2", "week-2", { problem: "lesson.md:3: the title is missing" }),
];
const DRILLS = [
  drill("first-key", "Write keys", { topic: "set-up", ...PASSED }),
  drill("back-up-by-hand", "Back up by hand", PASSED),
  drill("lost-quorum", "Recover from quorum loss", { topic: "backup" }),
  drill("nospace", "Clear an alarm", { topic: "troubleshooting" }),
];

describe.skipIf(chromiumPath === undefined)("the Learn page (apt-get install chromium)", { timeout: 240_000 }, () => {
  let browser: Browser;
  let ui: RecordedWindow;
  let page: Page;
  let lessons: () => readonly LessonSummary[];
  let started: unknown[];

  beforeAll(async () => {
    browser = await browserForWindow();
  }, 240_000);
  afterAll(() => browser.close());
  beforeEach(async () => {
    ui = await RecordedWindow.open(browser, { live: false });
    ({ page } = ui);
    lessons = () => LESSONS;
    started = [];
    const execute = ui.lab.execute.bind(ui.lab);
    ui.lab.execute = async (name, args) => {
      if (name === "lessons.list") return { lessons: lessons() };
      if (name === "drills.list") return { drills: DRILLS, learner: "ada" };
      if (name === "drill.now")
        return (args as { after: number }).after < 0 ? { version: 0, drill: null, exam: null } : new Promise(() => {});
      if (name !== "drill.start") return execute(name, args);
      started.push(args);
      return { id: "drill~1" };
    };
  }, 120_000);
  afterEach(() => ui.close());

  const next = (): Locator => page.getByTestId("learn-next");
  const press = async (...keys: string[]): Promise<void> => {
    for (const key of keys) await page.keyboard.press(key);
  };

  test("shows ticks, added material and the next step of each track, by keyboard and in both themes", async () => {
    await ui.palette("go to learn");
    await next().getByRole("heading", { name: "Terms and elections" }).waitFor();
    await page.getByTestId("track-new").getByText("4 of 5 done, 5 min left").waitFor();
    await page.getByTestId("step-lesson-replication").getByRole("img", { name: "done", exact: true }).waitFor();
    await page.getByTestId("step-lesson-elections").getByRole("img", { name: "not done" }).waitFor();
    const added = page.getByRole("list", { name: "Added lessons and drills" });
    await added.getByText("<b>Week 1</b>").waitFor();
    await added.getByText("lesson.md:3: the title is missing").waitFor();
    expect(await added.getByRole("button").count()).toBe(1);
    expect(await violationsInThemes(page)).toEqual([]);

    await page.getByRole("radio", { name: "Path" }).focus();
    await press("Tab", "ArrowLeft");
    await page.getByRole("radio", { name: "On call", checked: true }).waitFor();
    lessons = () => LESSONS.map((one) => ({ ...one, completed: true }));
    await page.reload();
    await page.getByRole("radio", { name: "On call", checked: true }).focus();
    await next().getByRole("heading", { name: "Clear an alarm" }).waitFor();
    await press("Tab", "Enter");
    await expect.poll(() => started, WAIT).toEqual([{ name: "nospace", seed: 0 }]);
    await page.getByTestId("drills").waitFor();

    await page.getByTestId("view-learn").click();
    await page.getByTestId("track-cka").click();
    await next().getByText("You have completed CKA").waitFor();
    await press("Tab", "Enter");
    await page.getByRole("dialog").getByRole("checkbox", { name: "Kubernetes only", checked: true }).waitFor();
  });

  test("keeps the drills if the lessons cannot be listed, and fits in a small window with the rail", async () => {
    lessons = () => {
      throw new CommandError("failed", "permission denied");
    };
    await page.setViewportSize({ width: 1024, height: 600 });
    await page.getByTestId("view-learn").click();
    await page.getByRole("alert").getByText("Could not load the lessons: permission denied").waitFor();
    await page.getByTestId("step-drill-first-key").waitFor();
    lessons = () => LESSONS;
    await page.getByRole("button", { name: "Try again" }).click();
    await page.getByTestId("step-lesson-elections").waitFor();
    const overflow = (selector: string, size: "Width" | "Height"): Promise<number> =>
      page.evaluate(`((box) => box.scroll${size} - box.client${size})(document.querySelector("${selector}"))`);
    expect(await overflow("nav[data-pane=views]", "Height")).toBe(0);
    expect(await overflow("[data-testid=learn] .scroll", "Width")).toBe(0);
    await page.getByRole("radio", { name: "Class" }).click();
    await next().waitFor({ state: "detached" });
  });

  test("the palette finds lessons, drills, the exam and help; the catalog has topics, ticks and a filter", async () => {
    await press("F1");
    const palette = page.getByTestId("palette");
    for (const [query, found] of [
      ["quorum", ["Glossary: Quorum", "Start drill: Recover from quorum loss...", "Start lesson: Why a majority"]],
      ["elections lesson", ["Start lesson: Terms and elections"]],
      ["exam", ["Take an exam..."]],
      ["no-op", ["Glossary: No-op entry"]],
      ["help", ["Go to Learn", "Glossary"]],
    ] as const) {
      await palette.getByRole("combobox").fill(query);
      const labels = async (): Promise<string[]> =>
        (await palette.getByRole("option").allInnerTexts()).filter((label) =>
          found.some((one) => one === label.trim()),
        );
      await expect.poll(labels, WAIT).toEqual(found);
    }
    await press("Escape", "9");

    const list = page.getByTestId("drills-list");
    const topics = (): Promise<string[]> => list.getByRole("heading").allInnerTexts();
    await expect.poll(topics, WAIT).toEqual(["Setup", "Backup and restore", "Troubleshooting", "Other"]);
    await page.getByTestId("drill-first-key").getByRole("img", { name: "passed", exact: true }).waitFor();
    expect(await violationsInThemes(page)).toEqual([]);
    await page.getByRole("searchbox", { name: "Filter drills" }).fill("backup");
    await expect.poll(topics, WAIT).toEqual(["Backup and restore", "Other"]);
    await page.getByTestId("drill-lost-quorum").focus();
    await press("ArrowDown", "Enter");
    await page.getByRole("heading", { name: "Back up by hand" }).waitFor();
    await ui.palette("drill nospace");
    await page.getByRole("heading", { name: "Clear an alarm" }).waitFor();
  });
});
