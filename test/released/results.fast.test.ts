/** The attempts and exams that earlier releases stored are listed whole, and open without a debrief. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { DrillLibrary, ResultStore } from "../../core/drills/index.ts";
import type { Progress } from "../../core/drills/progress.ts";
import { StoredResults } from "../../core/drills/service/stored-results.ts";

it.runIf(process.platform === "linux").each(["0.6.0", "e1f7677b"])("the results of %s", (release) => {
  const base = mkdtempSync(join(tmpdir(), "quorum-released-results-"));
  onTestFinished(() => rmSync(base, { recursive: true }));
  const archive = join(import.meta.dirname, `${release}.tar.gz`);
  const text = execFileSync("tar", ["-xzOf", archive, "--wildcards", "*/drills.json"], { encoding: "utf8" });
  writeFileSync(join(base, "drills.json"), text);
  const store = new ResultStore({ file: join(base, "drills.json"), learner: "" });
  const results = new StoredResults(store, new DrillLibrary(base), () => []);
  const opened = results.list().map(({ id }) => results.open(id));
  const { attempts, exams = [] } = JSON.parse(text) as Progress;
  const stored = [
    ...attempts.map(({ failed = [], lost: _lost, outageMs: _outageMs, ...rest }) => ({
      ...rest,
      failed: failed.map(({ name }) => name),
    })),
    ...exams,
  ].sort((a, b) => b.at - a.at);
  expect(stored.length).toBeGreaterThan(0);
  expect(opened).toMatchObject(stored.map((one) => ({ ...one, details: null, problem: "" })));
  expect(() => results.export(opened[0]!.id, "html")).toThrow("no debrief was stored for this result");
});
