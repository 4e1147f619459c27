// @vitest-environment happy-dom
/** Play a Deployment, as a sample of the buttons that type a command. */
import { expect, onTestFinished, test, vi } from "vitest";
import type { Connection } from "../../core/contract/control-plane/state.ts";
import type { TypingResult } from "../../core/contract/terminals/state.ts";
import { controlPlaneState } from "../testing/control-plane-state.ts";
import { NOW } from "../testing/lab-states.ts";
import { StoredLab } from "../testing/stored-lab.ts";
import { Ui } from "../testing/ui.ts";
import { TerminalSession } from "../terminal/terminal-session.ts";

const CLAIM = "That was an ordinary kubectl command";

/** Clicks the button. @returns also whether each request to type had the permission to interrupt */
async function play(...results: TypingResult[]): Promise<{ ui: Ui; interrupts: boolean[] }> {
  const state = controlPlaneState("cskae k", NOW);
  const kubelet = { host: "m2", name: "kubelet" } as const;
  const connections: Connection[] = [{ from: kubelet, to: { host: "m1", name: "kube-apiserver" }, watches: 1 }];
  const nodes = [{ name: "m2", host: "m2", ready: true, cordoned: false, cpu: 0, memory: 0, systemPods: 0 }];
  const controlPlane = { ...state.controlPlane!, connections, stored: { workloads: [], pods: [], nodes } };
  const interrupts: boolean[] = [];
  const lab = new StoredLab(
    { ...state, lab: { ...state.lab, id: "first" }, controlPlane },
    {
      "kubernetes.objects": () => ({ objects: [] }) as never,
      "terminal.open": () => ({ id: "t1" }),
      "terminal.type": ({ interrupt }) => results[interrupts.push(interrupt) - 1]!,
    },
  );
  sessionStorage.setItem("quorum-lab.deployment-lab", "first");
  sessionStorage.setItem("quorum-lab.deployment-offer", "offered");
  // xterm draws only in a real browser.
  const mount = vi.spyOn(TerminalSession.prototype, "mount").mockReturnValue(() => undefined);
  onTestFinished(() => mount.mockRestore());
  const ui = await Ui.openMainWindow(lab);
  await ui.click("Play a Deployment");
  return { ui, interrupts };
}

test("asks before it stops a running command, and claims nothing if the user declines", async () => {
  const { ui, interrupts } = await play({ outcome: "running", line: "kubectl get pods -w" });
  expect(ui.text()).toMatch(/The terminal of m1 is busy.*kubectl get pods -w/);
  await ui.click("Cancel");
  expect(ui.text("first-deployment")).toContain("Play a Deployment");
  expect(ui.text()).not.toContain(CLAIM);
  expect(interrupts).toEqual([false]);
});

test("stops that command if the user agrees", async () => {
  const { ui, interrupts } = await play({ outcome: "running", line: "top -b" }, { outcome: "typed", code: 0 });
  await ui.click("Stop it and continue");
  expect(ui.text("first-deployment")).toContain(CLAIM);
  expect(interrupts).toEqual([false, true]);
});

test.each<[TypingResult, string]>([
  [{ outcome: "full-screen", line: "vi web.yaml" }, 'Nothing was typed. On m1, "vi web.yaml" is still open.'],
  [{ outcome: "other-host", host: "m2" }, "Nothing was typed. The terminal of m1 is logged in to m2."],
  [{ outcome: "typed", code: 1 }, "kubectl exited with code 1."],
  [{ outcome: "typed" }, "kubectl did not answer in time."],
])("reports %j, and keeps its offer", async (result, report) => {
  const { ui } = await play(result);
  expect(ui.text()).toContain(report);
  expect(ui.text("first-deployment")).toContain("Play a Deployment");
  expect(ui.text()).not.toContain(CLAIM);
});
