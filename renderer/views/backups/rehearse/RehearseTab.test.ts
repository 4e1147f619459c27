// @vitest-environment happy-dom
/** The Rehearse tab, and closing its backup. */
import { expect, test, vi } from "vitest";
import { DEFAULT_SETTINGS, type RehearsalView, type ResultView } from "../../../../core/contract/rehearsal/commands.ts";
import type { ClusterProfile } from "../../../../core/contract/rehearsal/state.ts";
import { etcdLab } from "../../../testing/lab-states.ts";
import { StoredLab } from "../../../testing/stored-lab.ts";
import { Ui } from "../../../testing/ui.ts";
import BackupsView from "../BackupsView.svelte";

const cluster: ClusterProfile = {
  ...{ distribution: "kubeadm", etcdVersion: "3.6", unsupportedLayout: "", controlPlane: null, flags: {} },
  ...{ members: [], learners: [], dependents: [], sources: [], conflicts: [], assumptions: [] },
  service: { form: "manifest", path: "/etc/kubernetes/manifests/etcd.yaml" },
  identity: { uid: "", memberIds: [] },
};
const BACKUP = {
  ...({ id: "b1", name: "nightly.db", state: "ready", error: "" } as const),
  ...{ progress: null, hasEncryptionConfig: false, hasToken: false, olderSnapshot: null },
};
const PASSED: ResultView = {
  ...({ scenario: "nospace", mode: "auto", passed: true, points: 100, seconds: 9 } as const),
  ...{ finishedAt: "2026-03-15T12:00:00.000Z", steps: [], checks: [], outdated: false },
};

const viewOf = (results: ResultView[], change: Partial<RehearsalView> = {}): RehearsalView => ({
  ...{ settings: DEFAULT_SETTINGS, inherited: false, storageProblem: "", cluster, labDifferences: [], namespace: "" },
  scenarios: [{ scenario: "nospace", whyNot: "", state: "idle", steps: [], problem: "", results }],
  ...change,
});

async function openTab(replies: ConstructorParameters<typeof StoredLab>[1]): Promise<Ui> {
  const diagnosis = { inputs: [], platform: null, diagnosis: null, salvage: null };
  const all = { "backups.list": () => ({ backups: [BACKUP], diagnosis }), ...replies };
  const ui = await Ui.mount(BackupsView, new StoredLab(etcdLab().state, all));
  await ui.click("Rehearse");
  return ui;
}
const showing = (view: RehearsalView, running = false) => ({ "rehearsal.now": () => ({ view, running }) });
const badge = (ui: Ui): string => ui.element("scenario-nospace").querySelector("[role=status]")!.textContent.trim();

test("an unattended pass stays beside a failure by hand, each with its date", async () => {
  const ui = await openTab(showing(viewOf([PASSED, { ...PASSED, mode: "manual", passed: false, points: 0 }])));
  expect(badge(ui)).toBe("Passed");
  expect(ui.text("scenario-nospace")).toMatch(/Unattended, passed.*2026-03-1\d.*By hand, not passed.*2026-03-1\d/);
});

test("an outdated result is listed, but gives no verdict", async () => {
  const ui = await openTab(showing(viewOf([{ ...PASSED, outdated: true }])));
  expect(badge(ui)).toBe("");
  expect(ui.text("scenario-nospace")).toContain("This result does not count");
});

test("says where the settings are from, and why nothing is stored", async () => {
  const ui = await openTab(showing(viewOf([], { inherited: true, storageProblem: "the disk is full" })));
  expect(ui.text("rehearsal")).toMatch(/the disk is full.*from another backup of this cluster/);
});

test("sends no settings of its own, and shows stored settings that give no plan", async () => {
  const plan = vi.fn(() => Promise.reject(new Error("--set gone:host: no such member")));
  const ui = await openTab({
    "rehearsal.now": () => ({ view: null, running: false }),
    "rehearsal.plan": plan,
    "rehearsal.settings": () => ({ settings: { ...DEFAULT_SETTINGS, overrides: ["gone:host=a"] } }),
  });
  expect(plan.mock.calls).toEqual([[{ id: "b1" }]]);
  expect(ui.text()).toContain("The override gone:host: no such member");
  await ui.click("Change settings...");
  expect(ui.element("rehearsal-overrides")).toHaveProperty("value", "gone:host=a");
});

test("closing the backup asks before it cancels a run", async () => {
  const close = vi.fn(() => null);
  const ui = await openTab({ ...showing(viewOf([]), true), "backups.close": close });
  await ui.click("Close nightly.db");
  await ui.click("Cancel");
  expect(close).not.toHaveBeenCalled();
  await ui.click("Close nightly.db");
  await ui.click("Stop and close");
  expect(close.mock.calls).toEqual([[{ id: "b1" }]]);
});

test("closing the backup does not ask if that discards nothing", async () => {
  const close = vi.fn(() => null);
  const ui = await openTab({ ...showing(viewOf([PASSED])), "backups.close": close });
  await ui.click("Close nightly.db");
  expect(close).toHaveBeenCalledOnce();
});
