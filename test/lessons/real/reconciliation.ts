/** What the lesson on reconciliation says, confirmed on real Kubernetes. */
import { expect } from "vitest";
import type { RealLesson } from "../real-cluster/real-lesson.ts";
import { STEP_MODE } from "../real-cluster/step-mode.ts";

const SIGN = "kubectl get sign door -o jsonpath={.spec.text}/{.status.shown}";
const CONFIGMAP = "kubectl get configmap door -o jsonpath={.data.text} --ignore-not-found";

/** What the script has printed. It is started in one step, and goes on in the next. */
let scriptOutput: () => string;

export const real: RealLesson = {
  equivalents: STEP_MODE,
  steps: {
    "A kind without a controller": {
      check: async ({ ended, run }) => {
        expect(await ended()).toBe(0);
        expect([await run(SIGN), await run(CONFIGMAP)]).toEqual(["Open/", ""]);
      },
    },
    "Reconcile by hand": {
      check: async ({ ended, output, run }) => {
        expect(await ended()).toBe(0);
        expect(output()).toMatch(/SHOWN\ndoor +Open *\n/);
        expect(await run(CONFIGMAP)).toBe("Open");
      },
    },
    "Report the status": {
      check: async ({ ended, run }) => {
        expect(await ended()).toBe(0);
        await run(`kubectl patch sign door --type=merge -p '{"status":{"shown":"Ignored"}}'`);
        expect([await run(SIGN), await run(CONFIGMAP)]).toEqual(["Open/Open", ""]);
      },
    },
    "Hand over to a script": {
      check: ({ output }) => {
        expect(output().trimEnd().split("\n")).toHaveLength(10);
        expect(output()).not.toContain("$event");
      },
    },
    "Start late": {
      check: async ({ output, until }) => {
        scriptOutput = output;
        await until(SIGN, "Closed/Closed");
        await until(CONFIGMAP, "Closed");
        expect(output().match(/^desired.*/gm)).toEqual(["desired: Closed, actual: nothing"]);
      },
    },
    "Fight the controller": {
      check: async ({ run, until }) => {
        await until(CONFIGMAP, "Closed");
        expect(scriptOutput()).toContain("desired: Closed, actual: Party");
        expect(await run(SIGN)).toBe("Closed/Closed");
      },
    },
    "A built-in controller": {
      check: async ({ run, until }) => {
        await until("kubectl get pods -o name | wc -l", "3");
        // The pod without the label is left alone, and has lost its owner.
        expect(await run("kubectl get pods -l '!app' -o name | wc -l")).toBe("1");
        await until("kubectl get pods -l '!app' -o jsonpath={..ownerReferences}", "");
      },
    },
  },
  cleanup: `
    kubectl delete --ignore-not-found crd/signs.example.com configmap/door deployment/web
    kubectl delete replicasets,pods,events --all --force`,
};
