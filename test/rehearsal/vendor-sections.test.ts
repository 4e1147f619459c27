/** What the runbook says for distributions that manage etcd themselves. */
import { expect, it } from "vitest";
import { type ScenarioResult, VENDORS } from "../../core/contract/rehearsal.ts";
import { managedRunbook } from "../../core/rehearsal/runbook/vendors/index.ts";
import { runbookInput } from "./runbook-harness/inputs.ts";

const passed: ScenarioResult = {
  scenario: "total-loss",
  mode: "auto",
  passed: true,
  points: 100,
  seconds: 130,
  steps: [],
  checks: [],
};

it.each(VENDORS)("gives the procedure of %s as not rehearsed, even if the lab passed", (distribution) => {
  const input = { ...runbookInput({ distribution }), results: [passed] };
  const text = managedRunbook(input)!.section("total-loss")!.blocks.join("\n\n");
  expect(text).toMatch(/## Total loss\n\n\*\*Not rehearsed\.\*\* .*\]\(https:.* A generic recovery .* passed/);
  expect(text).not.toMatch(/etcdutl|etcdctl|systemctl \S+ etcd|manifests|Time in the lab/);
  expect(text).toContain("### 3. ");
});
