// @vitest-environment happy-dom
/** The panel of step mode for controllers. */
import { expect, test } from "vitest";
import type { HeldWatchEvent, ObjectLabel, Reconciliation } from "../../../core/contract/control-plane/state.ts";
import type { StepWrite } from "../../../core/contract/control-plane/step-changes.ts";
import { at, controlPlaneState } from "../../testing/control-plane-state.ts";
import { NOW } from "../../testing/lab-states.ts";
import { StoredLab } from "../../testing/stored-lab.ts";
import { Ui } from "../../testing/ui.ts";
import Picture from "./Picture.svelte";

const label = (kind: string, name: string): ObjectLabel => ({ kind, namespace: "default", name });
const [SET, POD] = [label("ReplicaSet", "web-a"), label("Pod", "web-a-1")];
const write = (verb: string, object: ObjectLabel, more: Partial<StepWrite> = {}): StepWrite => ({
  verb,
  object,
  subresource: "",
  error: "",
  ...more,
});
const status = (object: ObjectLabel): StepWrite => write("update", object, { subresource: "status" });
const work = (controller: string, ...writes: StepWrite[]): Reconciliation => ({
  controller,
  object: SET,
  compared: [],
  writes,
});

function opened(
  to: string,
  reconciliations: Reconciliation[],
  replies: ConstructorParameters<typeof StoredLab>[1] = {},
): Promise<Ui> {
  const state = controlPlaneState("cskae", NOW);
  const event: HeldWatchEvent = { id: "1", at: NOW, to: at(to), type: "ADDED", object: SET, revision: 1 };
  const step = { stepping: true, held: [{ ...event, id: "2" }], delivered: [{ event, reconciliations, done: true }] };
  return Ui.mount(Picture, new StoredLab({ ...state, controlPlane: { ...state.controlPlane!, step } }, replies));
}

test("creations come before status updates", async () => {
  const ui = await opened("m1c", [
    work("deployment-controller", status(label("Deployment", "web"))),
    work("replicaset-controller", status(SET), write("create", POD), write("create", label("Pod", "web-a-2"))),
  ]);
  expect(ui.text("reconciliation")).toMatch(
    /^The controller manager on m1 created 2 Pods\..*create Pod web-a-2.*status of ReplicaSet.*status of Deployment/,
  );
});

test.each([
  [
    "m1s",
    write("create", POD, { subresource: "binding", node: "m4" }),
    "The scheduler on m1 bound Pod web-a-1 to node m4.",
  ],
  ["m1k", { ...status(POD), started: true }, "The kubelet on m1 started Pod web-a-1."],
  ["m1c", write("delete", POD), "The controller manager on m1 deleted Pod web-a-1."],
  [
    "m1c",
    write("create", POD, { error: "exceeded quota" }),
    "The controller manager on m1 could not create Pod web-a-1.",
  ],
] as const)("the change is the first sentence: %s %#", async (to, change, words) => {
  expect((await opened(to, [work("controller", change)])).text("step-change")).toBe(words);
});

test("Next change ignores a second click until the lab has answered", async () => {
  let calls = 0;
  const ui = await opened("m1c", [], {
    "controllers.nextChange": () => (calls++, new Promise<never>(() => undefined)),
  });
  await ui.click("Next change");
  await ui.click("Next change");
  expect(calls).toBe(1);
});
