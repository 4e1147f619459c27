/** Component faults and step mode for controllers in a lab without Kubernetes: refusals, storage and concealment. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { nodeClock as clock } from "../../base/platform/node/clock.ts";
import { createLab, type Lab } from "../lab.ts";
import { fakeMembers } from "../testing/fake-members.ts";

let directory: string;
let lab: Lab;

const open = async (): Promise<void> => {
  const { spawn: spawnMember } = fakeMembers();
  lab = await createLab({
    directory,
    name: "lab",
    members: 1,
    version: "0",
    clock,
    spawnMember,
    etcdProgram: "etcd",
    programs: {},
  });
};
const base = { host: "", to: "", amount: 0, since: 1 };
const ISOLATED = { ...base, kind: "component-isolated", host: "m1", part: "kubelet" };
const STEPPING = { ...base, kind: "controller-steps" };

async function reopenWith(...faults: readonly object[]): Promise<void> {
  await lab.close("discard");
  const state = { version: 2, faults, rules: [], deletedInUse: [], hosts: [] };
  writeFileSync(join(directory, "state.json"), JSON.stringify(state));
  await open();
}

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), "quorum-component-faults-"));
  await open();
});
afterEach(async () => {
  await lab.close("discard");
  rmSync(directory, { recursive: true, force: true });
});

it("refuses both without Kubernetes, and reports no control plane", async () => {
  await expect(lab.execute("controllers.step", { on: true })).rejects.toThrow("no Kubernetes component has run");
  expect(() => lab.faults.component("m1", "kubelet", "component-isolated")).toThrow("the kubelet on m1 is not running");
  lab.subscribe(() => undefined)();
  expect(lab.snapshot().state.controlPlane).toBeUndefined();
});

it("restores an isolation and step mode", async () => {
  await reopenWith(ISOLATED, STEPPING, { ...base, kind: "slow-motion", amount: 2 });
  expect(lab.faults.lasting().slice(0, 2)).toEqual([ISOLATED, STEPPING]);
  expect(lab.snapshot().state.controlPlane?.step.stepping).toBe(true);
  lab.start();
  for (const id of ["component-isolated:m1/kubelet", "controller-steps"]) lab.faults.undo(id);
  expect(lab.snapshot().state.controlPlane?.step.stepping).toBe(false);
  await lab.close("discard");
  expect(JSON.parse(readFileSync(join(directory, "state.json"), "utf8"))).toMatchObject({
    version: 3,
    faults: [{ kind: "slow-motion" }],
  });
});

it("lists a stored pause before its process has started, and then heals it without pausing anything", async () => {
  const pauses = [
    { ...base, kind: "paused", host: "m1" },
    { ...ISOLATED, kind: "component-paused" },
  ];
  await reopenWith(...pauses);
  lab.start();
  expect(lab.faults.lasting()).toEqual(pauses);
  await lab.execute("fault.heal", {});
  await lab.whenRestored();
  expect(lab.faults.list()).toEqual([]);
  await expect.poll(() => lab.machine("m1").view().process, { timeout: 30_000 }).toBe("running");
});

it("pauses a member again once it has started, and keeps the fault's age", async () => {
  const pause = { ...base, kind: "paused", host: "m1" };
  await reopenWith(pause);
  lab.start();
  await expect.poll(() => lab.machine("m1").view().process, { timeout: 30_000 }).toBe("paused");
  expect(lab.faults.lasting()).toEqual([pause]);
});

it("heals what it can while the computer's disk is full, and says why the members stay down", async () => {
  await reopenWith(ISOLATED);
  lab.seen.feed.setLab({ ...lab.snapshot().state.lab, diskFull: true });
  lab.snapshot();
  await expect(lab.execute("fault.heal", {})).rejects.toThrow(
    `the computer's disk is full, so members cannot start or write. Free some space on the disk of ${directory}`,
  );
  expect(lab.faults.list()).toEqual([]);
});

it("refuses a stored isolation without its component", async () => {
  await expect(reopenWith({ ...ISOLATED, part: undefined })).rejects.toThrow("part: expected the isolated component");
});

it("hides an isolation in a drill, and refuses another", async () => {
  await reopenWith(ISOLATED);
  lab.seen.concealment.begin([]);
  expect(JSON.stringify(lab.snapshot().state)).not.toContain("isolated");
  await expect(
    lab.execute("fault.component", { host: "m1", part: "kubelet", kind: "component-isolated" }),
  ).rejects.toThrow("not available while the drill hides its faults");
});
