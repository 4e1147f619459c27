/** The rail, the Learn page, the drill catalog and their palette entries, on the recorded lab with a small course. */
import type { Browser, Locator, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import type { DrillSummary } from "../../core/contract/drills/state.ts";
import type { LessonSummary } from "../../core/contract/lessons/state.ts";
import { CommandError } from "../../core/contract/backend.ts";
import { violationsInThemes } from "./axe.ts";
import { chromiumPath } from "./browser.ts";
import { browserForWindow, RecordedWindow } from "./recorded-window.ts";

const WAIT = { timeout: 60_000 };
const PASSED = { best: { passed: true, points: 95, seconds: 60, at: 1 }, attempts: 1 };

function lesson(number: number, name: string, title: string, more: Partial<LessonSummary> = {}): LessonSummary {
  const progress = { completed: false, steps: 6, place: 0 };
  return {
    number,
    name,
    title,
    part: "Raft",
    question: "Why?",
    minutes: 5,
    drill: "",
    ...progress,
    problem: "",
    ...more,
  };
}

function drill(name: string, title: string, more: Partial<DrillSummary> = {}): DrillSummary {
  const cluster = { flavour: "systemd", hosts: 3, members: 3, writes: false } as const;
  const task = { level: 1, minutes: 10, topic: "", examined: true, checks: 1, hints: 1, why: "It matters." } as const;
  return { name, title, ...cluster, ...task, best: null, attempts: 0, problem: "", ...more };
}

const LESSONS = [
  lesson(1, "replication", "A write is replicated", { completed: true }),
  lesson(2, "elections", "Terms and elections"),
  lesson(3, "majority", "Why a majority", { completed: true, question: "Why is a quorum enough?" }),
  lesson(4, "week-1", "<b>Week 1</b>"),
  lesson(0, "week-2", "week-2", { problem: "lesson.md:3: the title is missing" }),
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
      if (name === "lessons.start") {
        started.push(args);
        throw new CommandError("failed", "no lab");
      }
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
    await next().getByRole("heading", { name: "Lesson 2: Terms and elections" }).waitFor();
    await page.getByTestId("track-new").getByText("2 of 3 lessons, 2 of 2 drills, 5 min left").waitFor();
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
    await page.getByTestId("track-recovery").click();
    await page.reload();
    await page.getByRole("radio", { name: "Disaster recovery", checked: true }).waitFor();
    await next().getByRole("heading", { name: "Recover from quorum loss" }).waitFor();
    await page.getByTestId("track-cka").click();
    await next().getByText("You have completed CKA").waitFor();
    await press("Tab", "Enter");
    await page.getByRole("dialog").getByRole("checkbox", { name: "Kubernetes only", checked: true }).waitFor();
  });

  test("only Start over discards the place in a lesson", async () => {
    const places: Readonly<Record<string, number>> = { elections: 3, "week-1": 7 };
    lessons = () => LESSONS.map((one) => ({ ...one, place: places[one.name] ?? 0 }));
    const starts = async (resume: boolean, go: () => Promise<void>): Promise<void> => {
      await go();
      await expect.poll(() => started.splice(0), WAIT).toEqual([{ name: "elections", resume }]);
      await next().getByText("Resume", { exact: true }).waitFor();
    };
    await page.getByTestId("view-learn").click();
    await next().getByText("You are at step 4 of 6").waitFor();
    await page.getByRole("list", { name: "In progress" }).getByText("You are at question 2").waitFor();
    expect(await ui.violations()).toEqual([]);
    await starts(true, () => page.getByTestId("learn-start").press("Enter"));
    await starts(false, async () => {
      await press("Tab", "Enter");
      await page.getByRole("dialog").getByRole("button", { name: "Start over" }).press("Enter");
    });
    await starts(true, () => ui.palette("start lesson elections"));
  });

  test("the jobs come first and show nothing of the lab, whose views keep their keys", async () => {
    const rail = page.getByRole("navigation");
    expect((await rail.getByRole("button").allInnerTexts()).slice(0, 3)).toEqual(["Learn", "Practice", "Your cluster"]);
    expect(await rail.getByRole("group", { name: "Lab" }).getByRole("button").count()).toBe(8);
    const released = ["cluster", "log", "keys", "timeline", "members", "watchers", "snapshots", "kubernetes", "drills"];
    for (const [at, view] of released.entries()) {
      await press(String(at + 1));
      await page.getByTestId(view).waitFor();
    }
    await press("3");
    await page.getByTestId("key-list").getByRole("option").first().click();
    for (const job of ["learn", "drills", "backups"]) {
      await page.getByTestId(`view-${job}`).click();
      await page.getByTestId(job).waitFor();
      expect(await page.locator("[data-pane]:not(nav), [data-testid=sentence]").count(), job).toBe(0);
    }
    // An action on the lab does not happen out of sight.
    await ui.palette("kill m2");
    await page.getByTestId("keys").waitFor();
    await page.getByTestId("key-value").waitFor();

    await page.getByTestId("view-learn").click();
    const address = new URL(page.url());
    address.search = "?lab=";
    await page.goto(address.href);
    await page.getByTestId("cluster").waitFor();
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

  test("an open palette lists the lessons after a reconnect, if their request had failed", async () => {
    let failures = 0;
    lessons = () => {
      failures++;
      throw new CommandError("failed", "busy");
    };
    await press("F1");
    const palette = page.getByTestId("palette");
    await palette.getByRole("combobox").fill("elections lesson");
    await expect.poll(() => failures, WAIT).toBeGreaterThan(0);
    lessons = () => LESSONS;
    await ui.served.close();
    await page.getByTestId("disconnected").waitFor();
    await ui.serveAgain();
    await palette.getByText("Start lesson 2: Terms and elections").waitFor();
    // Parts of the UI may have been loading when the server stopped.
    expect(ui.errors.splice(0).filter((error) => !/Failed to (load|fetch)/.test(error))).toEqual([]);
  });

  test("the palette finds lessons, drills, the exam and help; the catalog has topics, ticks and a filter", async () => {
    await press("F1");
    const palette = page.getByTestId("palette");
    for (const [query, found] of [
      ["quorum", ["Glossary: Quorum", "Start drill: Recover from quorum loss...", "Start lesson 3: Why a majority"]],
      ["elections lesson", ["Start lesson 2: Terms and elections"]],
      ["drills", ["Go to Practice\n9"]],
      ["backups", ["Go to Your cluster"]],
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
