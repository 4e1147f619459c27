/** Runs the checks of the sets that tools/release.mjs stored, one for each release. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import {
  LESSON_PLACE,
  lessonPlaceIn,
  REHEARSAL_RESULT,
  REHEARSAL_SETTINGS,
  rehearsalRecordIn,
} from "./set-contents.ts";
import { canUseSets, checkSet, StoredSet } from "./stored-set.ts";

/** These are older than the release script. */
const WITHOUT_SET = ["0.1.0", "0.2.0"];
const changelog = readFileSync(join(import.meta.dirname, "../../CHANGELOG.md"), "utf8");
const releases = (changelog.match(/(?<=^## )\d+\.\d+\.\d+/gm) ?? []).filter((one) => !WITHOUT_SET.includes(one));

describe.skipIf(!canUseSets)("the stored sets of releases (Linux; npm run build)", { timeout: 600_000 }, () => {
  for (const version of releases)
    it(`everything that ${version} stored is found`, async () => {
      expect(await checkSet(join(import.meta.dirname, `${version}.tar.gz`))).toBeGreaterThan(0);
    });

  for (const version of releases.filter((one) => one !== "0.3.0"))
    it(`a lesson resumes where ${version} left it`, () => {
      const set = new StoredSet(join(import.meta.dirname, `${version}.tar.gz`));
      onTestFinished(() => set.remove());
      const { places, lesson } = lessonPlaceIn(set);
      expect(places.read(lesson)).toEqual(LESSON_PLACE);
    });

  for (const version of releases.slice(0, releases.indexOf("0.6.0")))
    it(`the Rehearse tab has the settings and the result that ${version} stored`, async () => {
      const set = new StoredSet(join(import.meta.dirname, `${version}.tar.gz`));
      onTestFinished(() => set.remove());
      expect((await rehearsalRecordIn(set)).read()).toMatchObject({
        settings: REHEARSAL_SETTINGS,
        results: [REHEARSAL_RESULT],
        problem: "",
      });
    });

  it("a check fails if its command fails, or if its output lacks a text", async () => {
    const set = new StoredSet();
    onTestFinished(() => set.remove());
    await expect(set.perform({ args: ["class", "add", "lost.qclass"] })).rejects.toThrow("exited with 1");
    await expect(set.perform({ args: ["class", "list"], exits: 1 })).rejects.toThrow("exited with 0");
    await expect(set.perform({ args: ["class", "list"], prints: ["lost"] })).rejects.toThrow('did not print "lost"');
  });
});
