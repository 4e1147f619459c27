// @vitest-environment happy-dom
/** The Practice view. */
import { expect, test } from "vitest";
import type { DrillSummary } from "../../../core/contract/drills/state.ts";
import { etcdLab } from "../../testing/lab-states.ts";
import { StoredLab } from "../../testing/stored-lab.ts";
import { Ui } from "../../testing/ui.ts";
import DrillsView from "./DrillsView.svelte";

const drill = (name: string, title: string, level: number): DrillSummary => ({
  ...{ name, title, level, why: `Why **${name}** matters.` },
  ...{ minutes: 5, flavour: "systemd", topic: "set-up", examined: true, hosts: 3, members: 3, writes: false },
  ...{ checks: 2, hints: 1, best: null, attempts: 0, problem: "" },
});

test("describes the first drill, and filters the catalog by level", async () => {
  const drills = [drill("save", "Save a snapshot", 1), drill("recover", "Recover from a lost quorum", 4)];
  const ui = await Ui.mount(
    DrillsView,
    new StoredLab(etcdLab().state, {
      "drills.list": () => ({ drills, learner: "Ada" }),
      "drill.now": ({ after }) =>
        after < 0 ? { version: 0, drill: null, exam: null } : new Promise<never>(() => undefined),
    }),
  );
  expect(ui.text()).toMatch(/Save a snapshot .*Recover from a lost quorum .*Why save matters\./);
  await ui.click("4");
  expect(ui.text()).toContain("Why recover matters.");
  expect(ui.text()).not.toContain("Save a snapshot");
});
