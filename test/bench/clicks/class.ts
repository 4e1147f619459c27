/** The teacher's overview of a class whose learners have handed in a file each. */
import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Random, seededRandom } from "../../../core/base/platform/random.ts";
import type { Progress } from "../../../core/drills/progress.ts";
import { withLabInBrowser } from "../../window/lab-in-browser.ts";
import type { Figures } from "../figures.ts";
import { nameOf, pick, skewed } from "./names.ts";
import { id, shows, Stopwatch } from "./stopwatch.ts";

const namesIn = (directory: string): string[] =>
  readdirSync(new URL(`../../../resources/${directory}`, import.meta.url)).filter((name) => !name.includes("."));

function recordOf(random: Random, number: number): Progress {
  const [drills, lessons] = [namesIn("drills"), namesIn("lessons")];
  const attempts = Array.from({ length: skewed(random, 150) }, (_, at) => {
    const passed = random.float() < 0.6;
    const failed = passed ? [] : [{ id: `check-${random.below(4)}`, name: nameOf(random) }];
    const counts = { seed: random.below(1e6), seconds: skewed(random, 1800), points: random.below(101) };
    return { drill: pick(random, drills), at, passed, failed, ...counts, hints: 0, dangers: [], lost: 0, outageMs: 0 };
  });
  const questions = [{ id: "why", text: "Why?", correct: random.float() < 0.7 }];
  const completed = lessons.slice(0, random.below(lessons.length)).map((lesson, at) => ({ lesson, at, questions }));
  return { version: 2, id: `id-${number}`, learner: `${nameOf(random)} ${number}`, attempts, lessons: completed };
}

export function classOverview(figures: Figures, learners: number): Promise<void> {
  return withLabInBrowser("class", ["--members", "1"], async (page, directory) => {
    const random = seededRandom(learners);
    const files = Array.from({ length: learners }, (_, number) => join(directory, `${number}.json`));
    for (const [number, file] of files.entries()) writeFileSync(file, JSON.stringify(recordOf(random, number)));
    await page.getByTestId("view-learn").click();
    await page.getByRole("radio", { name: "Class" }).click();
    const stopwatch = new Stopwatch(figures, page, `${learners} learners`);
    const hasAll = shows(`${id("class-results")} tfoot`, `of ${learners}`);
    await stopwatch.choose("add results", () => page.getByTestId("class-collect").click(), files, hasAll);
    for (let round = 0; round < 3; round++) {
      await page.getByTestId("view-snapshots").click();
      await stopwatch.click("open the class overview", id("view-learn"), hasAll);
    }
  });
}
