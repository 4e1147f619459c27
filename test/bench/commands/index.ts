/** The commands that a person waits for, at their usual size and at ten times that size. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Figures } from "../figures.ts";
import { Stopwatch } from "../stopwatch.ts";
import { classes } from "./classes.ts";
import { grading } from "./grading.ts";
import { kubernetes, labs } from "./labs.ts";
import { replay } from "./replay.ts";
import { starts } from "./starts.ts";

const PARTS: Readonly<Record<string, (watch: Stopwatch) => Promise<void>>> = {
  starts,
  labs,
  kubernetes,
  replay,
  classes,
  grading,
};

export async function commands(figures: Figures, names = Object.keys(PARTS)): Promise<void> {
  for (const name of names) {
    const part = PARTS[name];
    if (part === undefined) throw new Error(`--commands takes some of ${Object.keys(PARTS).join(", ")}`);
    const directory = mkdtempSync(join(tmpdir(), "quorum-lab-bench-"));
    await part(new Stopwatch(figures, directory)).finally(() => rmSync(directory, { recursive: true, force: true }));
  }
}
