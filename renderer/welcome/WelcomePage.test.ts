// @vitest-environment happy-dom
/** The welcome page's cards, compared with the lessons that they start. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { etcdLab } from "../testing/lab-states.ts";
import { StoredLab } from "../testing/stored-lab.ts";
import { Ui } from "../testing/ui.ts";
import WelcomePage from "./WelcomePage.svelte";

test.each([/^Learn the control plane/, /^Learn etcd/])("%s has its lesson's title and duration", async (card) => {
  const { state } = etcdLab();
  let lesson = "";
  const lab = new StoredLab(
    { ...state, lab: { ...state.lab, id: "first" } },
    {
      "lessons.start": ({ name }) => {
        lesson = readFileSync(`resources/lessons/${name}/lesson.md`, "utf8");
        throw new Error("no lab in this test");
      },
    },
  );
  const ui = await Ui.mount(WelcomePage, lab);
  const description = ui.names(".offer").find((name) => card.test(name))!;
  await ui.click(card);
  expect(description.toLowerCase()).toContain(/^title: (.+)/m.exec(lesson)![1]!.toLowerCase());
  expect(description).toContain(`${/^minutes: (\d+)/m.exec(lesson)![1]} minutes`);
});
