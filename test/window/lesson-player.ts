/** Plays a lesson in the UI by keyboard, knowing only what its files say. */
import { join } from "node:path";
import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";
import type { LessonQuestion } from "../../core/contract/lessons.ts";
import type { Lesson, Step } from "../../core/lessons/format/lesson.ts";
import { violations } from "./axe.ts";

/** More than the lesson pane has controls and links. */
const TABS_MAX = 40;

const choiceOf = ({ choices }: LessonQuestion, correct: boolean): string =>
  `lesson-choice-${choices.findIndex((choice) => choice.correct === correct)}`;

export class LessonPlayer {
  private readonly pane: Locator;

  /** @param shots the directory for a screenshot of every page, each of which is then also checked with axe */
  constructor(
    private readonly page: Page,
    private readonly lesson: Lesson,
    private readonly shots?: string,
  ) {
    this.pane = page.locator(`[data-lesson="${lesson.name}"]`);
  }

  /** Starts the lesson from the last page of the one before it, or else from the command palette. */
  async start(): Promise<void> {
    const { page, lesson } = this;
    await page.getByTestId("sentence").waitFor();
    if (await page.getByTestId("lesson-following").getByText(lesson.title).isVisible()) {
      await this.tabTo("lesson-following");
      return page.keyboard.press("Enter");
    }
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
    for (const index of steps.keys()) {
      await this.playStep(index);
      await this.press("lesson-next");
    }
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
      await this.look(index, "question");
      await this.press("lesson-next");
    }
    await this.reach(steps.length + questions.length, "end");
    if (this.lesson.drill !== "") await this.pane.getByTestId("lesson-drill").waitFor();
    await this.look(steps.length + questions.length, "end");
  }

  /** Plays a step up to its result. */
  async playStep(index: number): Promise<void> {
    const step = this.lesson.steps[index]!;
    try {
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
      await this.repeatIfStuck(index, step);
      await this.reach(index, "done");
      await this.expectHighlights(step);
      await this.look(index, "3-done");
    } catch (cause) {
      const shown = await this.pane.textContent({ timeout: 1000 }).catch(() => "nothing");
      throw new Error(`${this.lesson.name}, step ${index + 1} (${step.title}) failed. The pane shows: ${shown}`, {
        cause,
      });
    }
  }

  /** Waits until the pane shows this page in this phase. Fails at once if the lesson cannot go on. */
  async reach(index: number, phase: string): Promise<void> {
    const problem = this.pane.getByTestId("lesson-problem");
    await this.at(index, phase).or(problem).first().waitFor();
    expect(await problem.allInnerTexts()).toEqual([]);
  }

  /** Moves the focus to a button with the Tab key, and presses Enter. */
  async press(id: string): Promise<void> {
    await this.pane.locator(`[data-testid=${id}]:enabled:not([aria-disabled=true])`).waitFor();
    expect(await this.tabTo(id), `${id} can be reached by keyboard`).toBe(true);
    await this.page.keyboard.press("Enter");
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
    await button.or(this.at(index, "done")).or(this.pane.getByTestId("lesson-problem")).first().waitFor();
    if (await this.tabTo("lesson-hurry")) await this.page.keyboard.press("Enter");
  }

  /** An election on a busy computer can make a request time out. A learner then runs the command again. */
  private async repeatIfStuck(index: number, { run }: Step): Promise<void> {
    if (!/^etcdctl (put|get) /.test(run)) return;
    const help = this.at(index, "act").locator("details[open]");
    await help.or(this.at(index, "done")).or(this.pane.getByTestId("lesson-problem")).first().waitFor();
    if (await this.tabTo("lesson-act")) await this.page.keyboard.press("Enter");
  }

  /** Everything that the step names must be on the screen. */
  private async expectHighlights({ display, result: { display: result } }: Step): Promise<void> {
    const keepsView = result.view === undefined || result.view === display.view;
    const names = result.highlight ?? (keepsView ? display.highlight : undefined) ?? [];
    if (names.length > 0)
      await this.page
        .locator("[data-highlight]")
        .nth(names.length - 1)
        .waitFor();
  }

  private async look(index: number, name: string): Promise<void> {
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
