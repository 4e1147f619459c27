// @vitest-environment happy-dom
/** The table of the failures that a cluster survives. */
import { expect, test } from "vitest";
import type { SurvivalTable } from "../../../core/contract/survival.ts";
import { etcdLab } from "../../testing/lab-states.ts";
import { StoredLab } from "../../testing/stored-lab.ts";
import { Ui } from "../../testing/ui.ts";

const TABLE: SurvivalTable = {
  answer: "Writes stop if any one host is lost.",
  notes: [],
  off: [],
  basis: "m1",
  rows: [
    {
      ...{ kind: "host", name: "m1", hosts: ["m1"] },
      predicted: {
        writes: { outcome: "stops", reason: "no majority is left" },
        reads: { outcome: "partial", reason: "only serializable reads are served" },
      },
    },
  ],
};

test("gives the answer, and what the loss of each host stops", async () => {
  const ui = await Ui.open(
    "cluster",
    new StoredLab(etcdLab(2).state, { "survival.read": () => ({ table: TABLE, observed: null }) }),
  );
  await ui.click("Survival");
  expect(ui.text("survival-answer")).toBe(TABLE.answer);
  expect(ui.text("predicted-writes")).toMatch(/stop.*no majority is left/i);
  expect(ui.text("predicted-reads")).toMatch(/only serializable reads are served/i);
});
