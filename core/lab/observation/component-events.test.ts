import { expect, it } from "vitest";
import type { RequestFact } from "../../base/probe/apiserver-channel.ts";
import type { ServiceView } from "../../contract/members/state.ts";
import { NodeEvents, ComponentEvents } from "./component-events.ts";

const unit = (name: string, active: ServiceView["active"], detail = ""): ServiceView => ({
  host: "m1",
  name,
  active,
  detail,
});

/** The events reported for a component that goes through these states, two seconds each. */
function reported(...states: ServiceView[][]): string[] {
  const notes = new ComponentEvents();
  return states.flatMap((now, at) => notes.of(now, at * 2000).map(({ text }) => text));
}

it("reports when a component starts, becomes leader and stops, and ignores other units", () => {
  const pod = (active: ServiceView["active"], detail: string): ServiceView[] => [
    { ...unit("kube-scheduler", active, detail), pod: true },
  ];
  expect(
    reported(
      [unit("backup", "active")],
      pod("active", "running"),
      pod("active", "leads"),
      pod("active", "leads"),
      pod("failed", "exit code 1: why"),
    ),
  ).toEqual([
    "the scheduler is running",
    "the scheduler acquired the leader lease",
    "the scheduler failed with exit code 1: why",
  ]);
  expect(reported(pod("active", "leads"), pod("active", "running")).at(-1)).toBe(
    "the scheduler lost the leader lease and was restarted",
  );
  expect(reported(pod("active", "running"), [])).toEqual(["the scheduler is running", "the scheduler stopped"]);
  expect(reported(pod("active", "leads"), [], pod("active", "running")).slice(1)).toEqual([
    "the scheduler stopped",
    "the scheduler is running",
  ]);
});

it("a unit in a restart loop is reported as failed once", () => {
  const waits = [unit("kubelet", "activating", "auto-restart")];
  const runs = [unit("kubelet", "active")];
  expect(reported(waits, runs, waits, runs, waits)).toEqual(["the kubelet failed: see journalctl -u kubelet"]);
  expect(reported(waits, runs, runs, runs).at(-1)).toBe("the kubelet is running");
});

it("only the node controller's writes are reported as a lost node or an evicted pod", () => {
  const user = "system:serviceaccount:kube-system:node-controller";
  const notes = new NodeEvents();
  const output = (fact: Partial<RequestFact>): string | undefined =>
    notes.of({ code: 200, reason: "", user, agent: "", subresource: "", namespace: "shop", ...fact } as RequestFact)
      ?.text;
  const status = { resource: "nodes", subresource: "status", verb: "update", name: "m2" };
  expect(output(status)).toBe("node m2 is NotReady: its kubelet has not renewed its lease");
  const own = { ...status, verb: "patch", user: "system:node:m2" };
  expect([output({ ...status, code: 409 }), output(own), output(own)]).toEqual([
    undefined,
    "node m2 is reporting its status again",
    undefined,
  ]);
  expect(output({ resource: "pods", verb: "delete", name: "web" })).toBe(
    "pod shop/web was evicted because of a node taint",
  );
});
