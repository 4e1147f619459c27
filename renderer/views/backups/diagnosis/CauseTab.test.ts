// @vitest-environment happy-dom
/** What the Diagnosis tab says about a cause. */
import { expect, test } from "vitest";
import type { Cause, DiagnosisReport } from "../../../../core/contract/diagnosis/report.ts";
import { etcdLab } from "../../../testing/lab-states.ts";
import { StoredLab } from "../../../testing/stored-lab.ts";
import { Ui } from "../../../testing/ui.ts";
import BackupsView from "../BackupsView.svelte";

const CAUSE: Cause = {
  ...{ id: "a", summary: "The port is in use.", members: [], evidence: [], avoid: [], fix: [], drill: "" },
  ...{ dataAtRisk: "unknown", risk: "A failing disk can damage the files." },
};

async function show(change: Partial<Cause>, notes: string[] = []): Promise<Ui> {
  const causes = [{ ...CAUSE, ...change }];
  const report: DiagnosisReport = { verdict: "", causes, symptoms: [], logs: [], directories: [], notes };
  const job = { id: "1", state: "done", progress: null, error: "" } as const;
  const backend = new StoredLab(etcdLab().state, {
    "backups.list": () => ({
      backups: [],
      diagnosis: { inputs: ["log"], platform: null, diagnosis: job, salvage: null },
    }),
    "backups.diagnosis.reports": () => ({ diagnosis: report, salvage: null }),
  });
  const ui = await Ui.mount(BackupsView, backend);
  await ui.click("Diagnosis");
  return ui;
}

test("a problem that damages no data raises no alarm", async () => {
  const ui = await show({ harmless: true, risk: "This problem does not damage stored data." });
  expect(ui.text("diagnosis-verdict")).toContain("This problem does not damage stored data.");
  expect(ui.text("diagnosis-verdict")).not.toContain("at risk");
});

test("a problem that may have damaged data raises the alarm", async () => {
  expect((await show({})).text("diagnosis-verdict")).toContain("Data may be at risk. A failing disk");
});

test("steps and notes name the Platform list, and a command keeps its option", async () => {
  const fix = [{ text: "For RKE2, add --platform rke2.", command: "quorum-lab diagnose --platform k3s" }];
  const ui = await show({ fix }, ["For another platform, add --platform."]);
  expect(ui.text()).toMatch(/choose RKE2 in the Platform list.*diagnose --platform k3s.*use the Platform list/);
});
