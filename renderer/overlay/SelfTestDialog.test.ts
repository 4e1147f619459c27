// @vitest-environment happy-dom
/** The way from a lab that failed to start to the self-test's findings. */
import { expect, test } from "vitest";
import type { SelfTestReport } from "../../core/contract/self-test/report.ts";
import type { LabState } from "../../core/contract/state.ts";
import { etcdLab, TWO_SITES } from "../testing/lab-states.ts";
import { StoredLab } from "../testing/stored-lab.ts";
import { Ui } from "../testing/ui.ts";

const running: SelfTestReport = {
  result: "running",
  version: "1.0.0",
  commit: "",
  node: "26.15.1",
  electron: null,
  platform: { os: "linux", release: "6.1", arch: "x64", cpus: 2 },
  seconds: 0,
  measurements: {},
  checks: [],
  pending: ["memory"],
};
const failed: SelfTestReport = {
  ...running,
  result: "failed",
  checks: [{ id: "memory", status: "failed", detail: "There is too little memory.", remedy: "Close other programs." }],
  pending: [],
};

function labWithFailedMembers(hadStarted: boolean): LabState {
  const { state } = etcdLab().snapshot();
  const members = state.members.map((one) => ({
    ...one,
    process: "failed" as const,
    raft: hadStarted ? one.raft : null,
  }));
  return { ...state, lab: { ...state.lab, id: "mine" }, members };
}

test("a lab that failed to start offers the self-test, which shows the cause and the fix", async () => {
  let report: SelfTestReport | null = null;
  const replies = { "selfTest.read": () => report, "selfTest.start": () => (report = running) };
  const ui = await Ui.open("cluster", new StoredLab(labWithFailedMembers(false), replies));
  await ui.click("Test this computer");
  await ui.advance(1000);
  expect(ui.text("self-test-verdict")).toBe("0 of 1 checks done.");
  report = failed;
  await ui.advance(1000);
  expect(ui.text("self-test-checks")).toMatch(/Failed: There is too little memory\.\s*Fix: Close other programs\./);
  expect(ui.text("self-test-verdict")).toBe("The self-test failed: Memory.");
});

test("the self-test runs while the window shows the past", async () => {
  let report: SelfTestReport | null = null;
  const replies = { "selfTest.read": () => report, "selfTest.start": () => (report = running) };
  const ui = await Ui.openMainWindow(new StoredLab(labWithFailedMembers(true), replies));
  await ui.showRecording(TWO_SITES, 1000);
  await ui.click("Settings");
  await ui.click("Test this computer");
  await ui.advance(1000);
  expect(ui.app.lab.past).not.toBeNull();
  expect(ui.text("self-test-verdict")).toBe("0 of 1 checks done.");
});

test("members that fail after they have started do not offer it", async () => {
  const ui = await Ui.open("cluster", new StoredLab(labWithFailedMembers(true)));
  expect(ui.text("top")).not.toContain("Test this computer");
});
