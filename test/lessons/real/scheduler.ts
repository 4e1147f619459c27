/** What the lesson on the scheduler claims, on real Kubernetes. No container runs there, so the nodes are idle. */
import { expect } from "vitest";
import type { RealLesson } from "../real-cluster/real-lesson.ts";

const nodeOf = (pod: string): string => `kubectl get pod ${pod} -o jsonpath='{.spec.nodeName}'`;
const reasonOf = (pod: string): string => `kubectl get pod ${pod} -o jsonpath='{.status.conditions[0].message}'`;
const TOLERATION = { key: "node-role.kubernetes.io/control-plane", operator: "Exists" };

export const real: RealLesson = {
  equivalents: [
    // The nodes exist already.
    [/# CoreDNS must be[^]*/, ""],
    // No kubelet confirms a deletion.
    ["  containers:", "  terminationGracePeriodSeconds: 0\n  containers:"],
  ],
  steps: {
    "Filter, score, bind": { check: ({ until }) => until(nodeOf("web"), "m3") },
    "Ask for more": {
      check: async ({ until }) => {
        await until(
          reasonOf("db"),
          /^0\/3 nodes are available: 1 node\(s\) had untolerated taint.*, 2 Insufficient cpu\./,
        );
        await until("kubectl describe pod db", /FailedScheduling .*2 Insufficient cpu/);
      },
    },
    // The periodic retry comes after five minutes, which is longer than `until` waits.
    "Make room": { check: ({ until }) => until(nodeOf("db"), "m2") },
    "Select a node": {
      check: async ({ run, until }) => {
        await until(
          reasonOf("cache"),
          /1 node\(s\) had untolerated taint.*, 2 node\(s\) didn't match Pod's node affinity/,
        );
        const patch = [{ op: "add", path: "/spec/tolerations/-", value: TOLERATION }];
        await run(`kubectl patch pod cache --type=json -p '${JSON.stringify(patch)}'`);
        await until(nodeOf("cache"), "m1");
      },
    },
    "Bypass the scheduler": {
      check: async ({ ended, run }) => {
        expect(await ended()).toBe(0);
        expect(await run(nodeOf("debug"))).toBe("m1");
        expect(await run("kubectl events --for pod/debug 2>&1")).toContain("No events found");
      },
    },
    "Raise the priority": {
      check: async ({ run, until }) => {
        await until(nodeOf("urgent"), "m2");
        await until("kubectl events --for pod/db", /Preempted .* on node m2/);
        expect(
          await run("kubectl get pods -o jsonpath='{range .items[*]}{.metadata.name}:{.spec.nodeName} {end}'"),
        ).toContain("cache:m1 debug:m1 logs:m3 mail:m3 urgent:m2 web:m3");
        expect(await run("kubectl get pod db --ignore-not-found")).toBe("");
      },
    },
  },
  cleanup: "kubectl delete pods --all --force; kubectl delete priorityclass high --ignore-not-found",
};
