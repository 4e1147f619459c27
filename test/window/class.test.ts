/**
 * A class from end to end, with three data directories: a teacher packs a file, two learners work through it and export
 * their results, and the teacher gets the overview. SHOTS=DIR saves screenshots in both themes.
 */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import type { Locator, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, type TestContext } from "vitest";
import { scenario } from "../scenario.ts";
import { quorumLabOrThrow } from "../shell/quorum-lab.ts";
import { violationsInThemes } from "./axe.ts";
import { chromiumPath } from "./browser.ts";
import { ProgramWindow, programIsBuilt } from "./program-window.ts";

const LESSON = `---
title: Counting votes
question: How many members are a majority?
minutes: 1
needs: { members: 1 }
---
## One member
This cluster has one member, which is its own majority.
## Questions
### How many of five members are a majority?
- [x] Three
- [ ] Two
  > Two of five are not more than half.
`;
const CHECK = "The prices are unchanged";
const QUESTION = "How many of five members are a majority?";
const TABS_MAX = 30;

/** What `stepToward` needs of the DOM, whose types the tests do not have. */
interface PageNode {
  readonly ownerDocument: { readonly activeElement: PageNode };
  closest(selector: string): PageNode | null;
  compareDocumentPosition(other: PageNode): number;
}

/** Runs in the page. A terminal takes the Tab key, so F6 leads to the view first. @returns "" if it has the focus */
function stepToward(element: unknown): string {
  const target = element as PageNode;
  const focused = target.ownerDocument.activeElement;
  if (focused === target) return "";
  if (focused.closest("main") === null) return "F6";
  const FOLLOWING = 4;
  return (focused.compareDocumentPosition(target) & FOLLOWING) === 0 ? "Shift+Tab" : "Tab";
}

/** Reaches a control with the Tab key, and presses a key on it. */
async function press(control: Locator, key = "Enter"): Promise<void> {
  const page = control.page();
  await control.and(page.locator(":enabled:not([aria-disabled=true])")).waitFor();
  for (let tabs = 0; ; tabs++) {
    const step = await control.evaluate(stepToward);
    if (step === "") break;
    expect(tabs, `${String(control)} can be reached by keyboard`).toBeLessThan(TABS_MAX);
    await page.keyboard.press(step);
  }
  await page.keyboard.press(key);
}

async function look(page: Page, name: string): Promise<void> {
  expect(await violationsInThemes(page), name).toEqual([]);
  const shots = process.env["SHOTS"];
  for (const colorScheme of shots === undefined ? [] : (["dark", "light"] as const)) {
    await page.emulateMedia({ colorScheme });
    await page.screenshot({ path: join(shots!, `class-${name}-${colorScheme}.png`), animations: "disabled" });
  }
}

/** For an action that switches to another lab. */
async function reloading(page: Page, action: () => Promise<void>): Promise<void> {
  await Promise.all([page.waitForEvent("load"), action()]);
}

describe.skipIf(chromiumPath === undefined || !programIsBuilt)(
  "a class in Chromium (apt-get install chromium; npm run build)",
  { timeout: 400_000 },
  () => {
    let base: string;
    let opened: ProgramWindow | undefined;
    const at = (...parts: string[]): string => join(base, ...parts);
    const run = (...args: string[]): Promise<unknown> =>
      quorumLabOrThrow(args, {
        cwd: base,
        env: { ...process.env, XDG_DATA_HOME: at("data"), LOCALAPPDATA: at("data"), HOME: base },
      });

    beforeAll(async () => {
      base = mkdtempSync(join(tmpdir(), "quorum-class-"));
      await run("class", "new", "intro");
      rmSync(at("intro/lessons"), { recursive: true });
      mkdirSync(at("intro/lessons/votes"), { recursive: true });
      writeFileSync(at("intro/lessons/votes/lesson.md"), LESSON);
      await run("lab", "create", "prepared", "--members", "1");
      await run("lab", "save", "prepared", "intro/labs/prepared.qlab");
      await run("class", "pack", "intro");
    }, 120_000);
    afterAll(async () => {
      rmSync(base, { recursive: true, force: true });
      await opened?.close();
    });

    async function open(context: TestContext, ...args: string[]): Promise<ProgramWindow> {
      await opened?.close();
      const window = await ProgramWindow.open(120_000, () => args);
      opened = window;
      window.pictureOnFailure(context);
      await window.page.getByTestId("view-learn").waitFor();
      return window;
    }

    async function showClassTab(page: Page): Promise<void> {
      await page.getByTestId("view-learn").click();
      await page.getByRole("radio", { name: "Class" }).click();
      await page.getByTestId("class-hand-in").getByText("The file has your name").waitFor();
    }

    async function takeLesson(page: Page, ...choices: number[]): Promise<void> {
      await reloading(page, () => press(page.getByRole("button", { name: "Start Counting votes" })));
      await page.locator("[data-lesson=votes][data-page='0'][data-phase=done]").waitFor();
      await page.getByTestId("lesson-next").click();
      for (const choice of choices) {
        await page.getByTestId(`lesson-choice-${choice}`).click();
        await page.getByText(choice === 0 ? "Correct" : "Not quite. Try again.", { exact: true }).waitFor();
      }
      await page.getByTestId("lesson-next").click();
      await page.getByTestId("lesson-score").waitFor();
      await reloading(page, () => page.getByTestId("lesson-leave").click());
      await showClassTab(page);
      await page.getByTestId("class-lesson-votes").getByText("Completed").waitFor();
    }

    /** @param first a command before the one that solves the drill */
    async function solveDrill(page: Page, first: string, outcome: RegExp): Promise<void> {
      await press(page.getByRole("button", { name: "Open Correct a setting" }));
      await reloading(page, () => page.getByTestId("drill-start").click());
      const pane = page.getByTestId("drill-pane");
      const replicas = await pane
        .locator("code")
        .getByText(/^[2-9]$/)
        .innerText();
      await page.getByTestId("terminal").getByText("root@m1").first().waitFor();
      await page.getByTestId("terminal-input-m1").focus();
      await page.keyboard.type(`${first}; etcdctl put /shop/replicas ${replicas}; drill finish\n`);
      await page.getByTestId("debrief").waitFor();
      await showClassTab(page);
      await page.getByTestId("class-drill-intro-drill").getByText(outcome).waitFor();
    }

    async function handIn(window: ProgramWindow, name: string, file: string): Promise<void> {
      const field = window.page.getByLabel("Your name");
      await press(field, "Control+a");
      await window.page.keyboard.type(name);
      writeFileSync(at(file), await window.saved(() => window.page.keyboard.press("Enter")));
    }

    scenario("two learners hand in their results to the teacher", 400_000, (step) => {
      step("a learner opens the file from the command line, passes everything, and hands in twice", async (context) => {
        const window = await open(context, "open", at("intro.qclass"));
        const { page } = window;
        await page.getByTestId("class-lesson-votes").getByText("Counting votes").waitFor();
        await takeLesson(page, 0);
        expect(await page.getByLabel("Your name").inputValue()).toBe("");
        await handIn(window, "Zoë", "first.json");
        await solveDrill(page, "true", /^Passed: 100 points$/);
        await expect.poll(() => page.getByLabel("Your name").inputValue()).toBe("Zoë");
        writeFileSync(at("second.json"), await window.saved(() => press(page.getByTestId("class-export"))));
        // A drill that is over does not keep the learner from the next lesson.
        await press(page.getByRole("button", { name: "Start Counting votes" }));
        await page.locator("[data-lesson=votes]").waitFor();
      });

      step("a learner of the same name drops the file, and fails a question and a check", async (context) => {
        const window = await open(context);
        const { page } = window;
        await page.getByTestId("welcome").waitFor();
        await window.drop(at("intro.qclass"));
        await page.getByText('Added the class "My class".').waitFor();
        await takeLesson(page, 1, 0);
        await solveDrill(page, "etcdctl del --prefix /shop/", /^Not passed: 0 points$/);
        await handIn(window, "Zoë", "other.json");
        await look(page, "learner");
      });

      step("the teacher sees who passed what and what failed most, and exports it", async (context) => {
        const window = await open(context);
        const { page } = window;
        await showClassTab(page);
        await look(page, "empty");
        writeFileSync(at("cut.qclass"), readFileSync(at("intro.qclass")).subarray(0, -20));
        const [chooser] = await Promise.all([page.waitForEvent("filechooser"), press(page.getByTestId("class-open"))]);
        await chooser.setFiles([at("cut.qclass"), at("intro.qclass")]);
        await page.getByText(/^Could not open cut\.qclass: .*corrupt/).waitFor();
        await page.getByTestId("class-lesson-votes").getByText("Counting votes").waitFor();

        writeFileSync(at("other.json"), Buffer.from(`\uFEFF${readFileSync(at("other.json"), "utf8")}`, "utf16le"));
        writeFileSync(at("essay.pdf"), "%PDF-1.7");
        const old = at("drills.json");
        const released = resolve("test/released/e31a59f8.tar.gz");
        writeFileSync(old, execFileSync("tar", ["-xzOf", released, "released-e31a59f8/data/quorum-lab/drills.json"]));
        await window.drop(at("first.json"), at("essay.pdf"), at("other.json"), at("second.json"), old);
        await page.getByTestId("class-skipped").getByText("essay.pdf is not a drill record").waitFor();
        const rows = async (id: string): Promise<string[]> =>
          (await page.getByTestId(id).locator("tbody tr").allInnerTexts()).map((row) =>
            row.replace(/\s+/g, " ").trim(),
          );
        await expect.poll(() => rows("class-results")).toHaveLength(3);
        const results = await rows("class-results");
        expect(results).toContainEqual(expect.stringMatching(/^Zoë \(\w{4}\) Completed: 1 of 1 .*Passed: 100/));
        expect(results).toContainEqual(expect.stringMatching(/^Zoë \(\w{4}\) Completed: 0 of 1 .*Not passed: 0/));
        const numbered = await page
          .getByTestId("class-lesson-votes")
          .getByText(/^Lesson \d+$/)
          .innerText();
        expect(await rows("class-failures")).toEqual([
          `${QUESTION} ${numbered}: Counting votes 1 of 2 1`,
          `${CHECK} Drill: Correct a setting 1 of 2 1`,
        ]);
        await look(page, "overview");
        const csv = await window.saved(() => press(page.getByTestId("overview-csv")));
        const lines = csv.split("\n").filter((line) => line.startsWith("Zoë"));
        expect(
          lines.map((line) => line.split(",").filter((_, column) => [2, 3, 4, 11, 12, 13].includes(column))).sort(),
        ).toEqual([
          ["1", "no", "0", "intro-drill", "", CHECK],
          ["1", "yes", "", "votes", "0 of 1", QUESTION],
          ["1", "yes", "", "votes", "1 of 1", ""],
          ["1", "yes", "100", "intro-drill", "", ""],
        ]);

        const code = await page.locator("[data-testid^=class-exam-] .mono").innerText();
        await press(page.getByRole("button", { name: `Start... ${code}` }));
        await expect.poll(() => page.getByRole("dialog").getByRole("textbox").inputValue()).toBe(code);
        await page.keyboard.press("Escape");
        await reloading(page, () => press(page.getByRole("button", { name: "Import and start prepared" })));
        await page.getByTestId("lab-menu").filter({ hasText: "prepared" }).waitFor();
        await showClassTab(page);
        await expect.poll(() => rows("class-results")).toEqual(results);
        await press(page.getByTestId("class-remove"));
        await look(page, "remove");
        await press(page.getByTestId("class-remove-go"));
        await page.getByText("A class is one file from your teacher").waitFor();
        await page.getByTestId("class-open").and(page.locator(":focus")).waitFor();
      });
    });
  },
);
