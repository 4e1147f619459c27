// @vitest-environment happy-dom
/** The table of the failures that a cluster survives. */
import { marked } from "marked";
import { expect, test } from "vitest";
import type { SurvivalTable } from "../../../core/contract/survival/state.ts";
import { etcdLab } from "../../testing/lab-states.ts";
import { StoredLab } from "../../testing/stored-lab.ts";
import { Ui } from "../../testing/ui.ts";
import { survivalMarkdown } from "./markdown.ts";
import ClusterView from "../cluster/ClusterView.svelte";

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
  const ui = await Ui.mount(
    ClusterView,
    new StoredLab(etcdLab(2).state, { "survival.read": () => ({ table: TABLE, observed: null }) }),
  );
  await ui.click("Survival");
  expect(ui.text("survival-answer")).toBe(TABLE.answer);
  expect(ui.text("predicted-writes")).toMatch(/stop.*no majority is left/i);
  expect(ui.text("predicted-reads")).toMatch(/only serializable reads are served/i);
});

test("the table is copied as Markdown", async () => {
  const ui = await Ui.open(
    "cluster",
    new StoredLab(etcdLab(2).state, { "survival.read": () => ({ table: TABLE, observed: null }) }),
  );
  await ui.click("Survival");
  await ui.click("Copy as Markdown");
  expect((await navigator.clipboard.readText()).split("\n").slice(0, 7)).toEqual([
    "## What does this survive?",
    "",
    "Writes stop if any one host is lost.",
    "",
    "| If this is lost | etcd writes | etcd reads |",
    "| --- | --- | --- |",
    "| m1 | **Stop**: no majority is left | **Serializable only**: only serializable reads are served |",
  ]);
  expect(ui.text()).toContain("Copied to the clipboard.");
});

test("in the Markdown, a row that is being tried has its observation, and a user's text stays text", () => {
  const name = "a|b <img src=x> [c](d) *e*\n# f";
  const effect = { outcome: "stops", reason: name } as const;
  const effects = { writes: effect, reads: effect };
  const rows = [{ kind: "zone", name, hosts: ["m1"], predicted: effects }] as const;
  const html = marked.parse(
    survivalMarkdown({ ...TABLE, answer: name, notes: [name], rows }, ["writes"], () => effects),
    { async: false },
  );
  const shown = "a|b &lt;img src=x&gt; [c](d) *e*\ufffd# f";
  expect(html).toContain(`<td>Zone ${shown} (m1): Observed now</td>\n<td><strong>Fail</strong>: ${shown}</td>`);
  expect(html.split(shown)).toHaveLength(7);
});
