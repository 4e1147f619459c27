/** Plays a lesson in the UI by keyboard, knowing only what its files say. */
import { join } from "node:path";
import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";
import type { LessonQuestion } from "../../core/contract/lessons/state.ts";
import { readProgress } from "../../core/drills/progress.ts";
import type { Lesson, Step } from "../../core/lessons/format/lesson.ts";
import { violations } from "./axe.ts";
import type { ProgramWindow } from "./program-window.ts";

/** More than the lesson pane has controls and links. */
const TABS_MAX = 40;
/** An election or a timeout on a busy computer causes a difference. One that keeps recurring is a defect. */
const RESETS_MAX = 2;

class Difference extends Error {}

const choiceOf = ({ choices }: LessonQuestion, correct: boolean): string =>
  `lesson-choice-${choices.findIndex((choice) => choice.correct === correct)}`;

export class LessonPlayer {
  private readonly pane: Locator;
  private resets = 0;

  /** @param shots the directory for a screenshot of every page, each of which is then also checked with axe */
  constructor(
    private readonly page: Page,
    private readonly lesson: Lesson,
    private readonly shots?: string,
  ) {
    this.pane = page.locator(`[data-lesson="${lesson.name}"]`);
  }

  /** Starts the lesson from the command palette. */
  async start(): Promise<void> {
    const { page, lesson } = this;
    await page
      .getByTestId(/^(lab-menu|learn-start)$/)
      .first()
      .waitFor();
    await page.keyboard.press("F1");
    await page.getByTestId("palette").getByRole("combobox").fill(lesson.title);
    await page
      .getByTestId("palette")
      .getByRole("option")
      .filter({ hasText: /lesson/i, has: page.getByText(lesson.title) })
      .click();
  }

  /** Every second prediction is wrong, and so is the first answer to the first question. */
  async play(): Promise<void> {
    const { steps, questions } = this.lesson;
    for (const index of steps.keys())
      await this.withResets(index, async () => {
        await this.attemptStep(index);
        await this.press("lesson-next");
        await this.waitFor(this.pane.and(this.page.locator(`[data-page="${index + 1}"]`)));
      });
    for (const [number, question] of questions.entries()) {
      const index = steps.length + number;
      await this.reach(index, "question");
      if (number === 0) {
        await this.press(choiceOf(question, false));
        await this.pane.getByText("Not quite. Try again.").waitFor();
        expect(await this.pane.getByTestId("lesson-next").isDisabled()).toBe(true);
      }
      await this.press(choiceOf(question, true));
      await this.pane.getByText("Correct", { exact: true }).waitFor();
      expect(await this.pane.getByText("Try again.").count()).toBe(0);
      await this.look(index, "question");
      await this.press("lesson-next");
    }
    await this.reach(steps.length + questions.length, "end");
    if (this.lesson.drill !== "") await this.pane.getByTestId("lesson-drill").waitFor();
    await this.look(steps.length + questions.length, "end");
  }

  /** Plays a step up to its result. */
  playStep(index: number): Promise<void> {
    return this.withResets(index, () => this.attemptStep(index));
  }

  /** Waits until the pane shows this page in this phase. */
  reach(index: number, phase: string): Promise<void> {
    return this.waitFor(this.at(index, phase));
  }

  /** Waits until the lesson's lab is set up. */
  reachFirstStep(): Promise<void> {
    return this.waitFor(this.pane.getByRole("heading", { name: this.lesson.steps[0]!.title }));
  }

  /** Presses a button that switches to another lab, and waits for the new page. */
  async pressAndReload(id: string): Promise<void> {
    await Promise.all([this.page.waitForEvent("load"), this.press(id)]);
  }

  async restart(): Promise<void> {
    await this.press("lesson-more");
    const item = this.page.getByRole("menuitem", { name: "Restart lesson from step 1" });
    await item.press("Enter");
    await Promise.all([this.page.waitForEvent("load"), this.page.getByTestId("confirm").press("Enter")]);
  }

  /** Moves the focus to a control with the Tab key, and presses `key`. */
  async press(id: string, key = "Enter"): Promise<void> {
    await this.waitFor(this.pane.locator(`[data-testid=${id}]:enabled:not([aria-disabled=true])`));
    const reached = await this.tabTo(id);
    if (!reached) await this.expectNoInterruption();
    expect(reached, `${id} can be reached by keyboard`).toBe(true);
    await this.page.keyboard.press(key);
  }

  private async attemptStep(index: number): Promise<void> {
    const step = this.lesson.steps[index]!;
    if (step.prediction !== null) {
      await this.reach(index, "predict");
      expect(await this.pane.getByTestId("lesson-next").isDisabled()).toBe(true);
      await this.look(index, "1-predict");
      await this.press(choiceOf(step.prediction, index % 2 === 0));
    }
    if (step.run !== "" || step.button !== "") {
      await this.reach(index, "act");
      if (step.prediction === null) await this.look(index, "2-act");
      await this.press("lesson-act");
    }
    await this.hurry(index, step);
    await this.reach(index, "done");
    await this.expectHighlights(step);
    await this.look(index, "3-done");
  }

  private async withResets(index: number, play: () => Promise<void>): Promise<void> {
    const step = `${this.lesson.name}, step ${index + 1} (${this.lesson.steps[index]!.title})`;
    try {
      await play();
    } catch (cause) {
      const shown = await this.pane.textContent({ timeout: 1000 }).catch(() => "nothing");
      if (!(cause instanceof Difference) || ++this.resets > RESETS_MAX)
        throw new Error(`${step} failed. The pane shows: ${shown}`, { cause });
      process.stderr.write(`${step} is reset: ${cause.message}\n`);
      await this.pressAndReload("lesson-reset");
      await this.withResets(index, play);
    }
  }

  /** Fails at once if the pane shows a difference or a problem instead. */
  private async waitFor(wanted: Locator): Promise<void> {
    await wanted
      .or(this.pane.getByTestId(/^lesson-(difference|problem)$/))
      .first()
      .waitFor();
    if (await wanted.first().isVisible()) return;
    await this.expectNoInterruption();
    await this.waitFor(wanted);
  }

  private async expectNoInterruption(): Promise<void> {
    expect(await this.pane.getByTestId("lesson-problem").allTextContents()).toEqual([]);
    const [difference] = await this.pane.getByTestId("lesson-difference").getByRole("alert").allTextContents();
    if (difference !== undefined) throw new Difference(difference);
  }

  private at(index: number, phase: string): Locator {
    return this.pane.and(this.page.locator(`[data-page="${index}"][data-phase=${phase}]`));
  }

  /** @returns false if the button is gone or out of reach */
  private async tabTo(id: string): Promise<boolean> {
    for (let presses = 0; presses < TABS_MAX; presses++) {
      const key = await this.page.evaluate<string>(`{
        const [target, focused] = [document.querySelector("[data-testid=${id}]"), document.activeElement];
        if (target === null) "gone";
        else if (target === focused) "here";
        else if (focused.closest("[data-pane=drill]") === null) "F6";
        else focused.compareDocumentPosition(target) & Node.DOCUMENT_POSITION_FOLLOWING ? "Tab" : "Shift+Tab";
      }`);
      if (key === "here" || key === "gone") return key === "here";
      await this.page.keyboard.press(key);
    }
    return false;
  }

  /** The step may complete at any moment, and its result then takes the focus, where Enter does nothing. */
  private async hurry(index: number, { slow, deliver, until }: Step): Promise<void> {
    if (slow === 1 && deliver.length === 0 && until.every(({ kind }) => kind !== "wait")) return;
    const button = this.pane.getByTestId("lesson-hurry");
    await this.waitFor(button.or(this.at(index, "done")));
    if (await this.tabTo("lesson-hurry")) await this.page.keyboard.press("Enter");
  }

  /** Everything that the step names must be on the screen. */
  private async expectHighlights({ display, result: { display: result } }: Step): Promise<void> {
    const keepsView = result.view === undefined || result.view === display.view;
    const names = result.highlight ?? (keepsView ? display.highlight : undefined) ?? [];
    if (names.length > 0) await this.waitFor(this.page.locator("[data-highlight]").nth(names.length - 1));
  }

  /** Checks the page's text and, if screenshots were requested, takes them. */
  async look(index: number, name: string): Promise<void> {
    expect(await this.pane.innerText()).not.toMatch(/\{\{[a-z][\w.-]*\}\}/);
    if (this.shots === undefined) return;
    // The view around the pane is checked once per step, because that takes much longer.
    const within = name === "3-done" ? "html" : "[data-testid=lesson]";
    for (const colorScheme of ["dark", "light"] as const) {
      await this.page.emulateMedia({ colorScheme });
      const rules = colorScheme === "dark" ? ["color-contrast"] : [];
      expect.soft(await violations(this.page, { rules, within }), `${index + 1}-${name}-${colorScheme}`).toEqual([]);
      const file = `${this.lesson.name}-${String(index + 1).padStart(2, "0")}-${name}-${colorScheme}.png`;
      await this.page.screenshot({ path: join(this.shots, file), animations: "disabled" });
    }
  }
}

/** Plays a lesson from its start to its last page, and checks the learner's record. @param shots as for the player */
export async function playAndCheckRecord(window: ProgramWindow, lesson: Lesson, shots?: string): Promise<LessonPlayer> {
  const player = new LessonPlayer(window.page, lesson, shots);
  await player.start();
  await player.play();
  const { lessons } = readProgress(join(window.base, "data/quorum-lab/drills.json"), "");
  expect(lessons?.at(-1)).toMatchObject({
    lesson: lesson.name,
    questions: lesson.questions.map(({ id }, number) => ({ id, correct: number > 0 })),
  });
  return player;
}
