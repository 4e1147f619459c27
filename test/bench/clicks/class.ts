/** The teacher's overview of a class whose learners have handed in a file each. */
import { join } from "node:path";
import { withLabInBrowser } from "../../window/lab-in-browser.ts";
import { writeResults } from "../commands/classes.ts";
import type { Figures } from "../figures.ts";
import { id, shows, Stopwatch } from "./stopwatch.ts";

export function classOverview(figures: Figures, learners: number): Promise<void> {
  return withLabInBrowser("class", ["--members", "1"], async (page, directory) => {
    const files = writeResults(join(directory, "results"), learners);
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
