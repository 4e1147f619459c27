// @vitest-environment happy-dom
/** The Learn view. */
import { expect, test } from "vitest";
import type { LessonSummary } from "../../../core/contract/lessons/state.ts";
import { etcdLab } from "../../testing/lab-states.ts";
import { StoredLab } from "../../testing/stored-lab.ts";
import { Ui } from "../../testing/ui.ts";
import LearnView from "./LearnView.svelte";
import { TRACK_IDS } from "./tracks.ts";

const lesson = (number: number, name: string, title: string, completed: boolean): LessonSummary => ({
  ...{ number, name, title, completed },
  ...{ part: "Raft", question: "", minutes: 7, drill: "", steps: 6, place: 0, problem: "" },
});

test("counts the completed lessons of a track, and offers the next one", async () => {
  const lessons = [lesson(1, "replication", "Replication", true), lesson(2, "elections", "Elections", false)];
  const lab = new StoredLab(etcdLab().state, {
    "lessons.list": () => ({ lessons }),
    "drills.list": () => ({ drills: [], learner: "Ada" }),
  });
  const ui = await Ui.mount(LearnView, lab);
  expect(ui.text()).toContain("Understand Raft and etcd, and run a cluster. 1 of 2 lessons");
  expect(ui.text("learn-next")).toContain("Elections");
});

test("Start over asks, and keeps the place unless it is confirmed", async () => {
  const started: unknown[] = [];
  const lab = new StoredLab(etcdLab().state, {
    "lessons.list": () => ({ lessons: [{ ...lesson(1, "replication", "Replication", false), place: 3 }] }),
    "drills.list": () => ({ drills: [], learner: "Ada" }),
    "lessons.start": (args) => {
      started.push(args);
      throw new Error("no lab in this test");
    },
  });
  const ui = await Ui.open("learn", lab);
  await ui.click(/^Start over with/);
  expect(ui.text()).toContain('You are at step 4 of 6 in "Replication". Starting over discards that place.');
  await ui.click("Cancel");
  expect(started).toEqual([]);

  await ui.click(/^Start over with/);
  await ui.click("Start over");
  expect(started).toEqual([{ name: "replication", resume: false }]);
});

test("a lesson has its number of the course in every track", async () => {
  const lab = new StoredLab(etcdLab().state, {
    "lessons.list": () => ({ lessons: [lesson(21, "components", "What each component adds", false)] }),
    "drills.list": () => ({ drills: [], learner: "Ada" }),
  });
  const ui = await Ui.mount(LearnView, lab);
  for (const track of TRACK_IDS) {
    ui.app.preferences.set("track", track);
    await ui.advance();
    expect(ui.text("step-lesson-components"), track).toContain("Lesson 21");
  }
});
