/**
 * What the lesson on leader election says, compared with the terminal and the lab. A busy computer can cost a scheduler its
 * Lease at any time, so these checks read what has happened, and never who holds the Lease now.
 */
import { expect } from "vitest";
import type { Claims, Evidence } from "../claims.ts";

const MANIFEST = "/etc/kubernetes/manifests/kube-scheduler.yaml";
const ACQUIRED = /successfully acquired lease/i;
const LOST = /leaderelection lost/i;

/** The logs of the host's schedulers, including those that have exited. */
const logs = (run: Evidence["run"], host: string): Promise<string> =>
  run(host, "for id in $(crictl ps -a --name kube-scheduler -q); do crictl logs $id; done 2>&1");

const hostIn = (text: string): string => /scheduler on (m\d)/.exec(text)![1]!;
const otherThan = (host: string): string => (host === "m1" ? "m2" : "m1");

export const claims: Claims = {
  "Watch the Lease": async ({ outputs, run }) => {
    expect(new Set(outputs.join("\n").match(/^m\d_\S+ +\d{4}-\S+/gm)).size).toBeGreaterThanOrEqual(3);
    expect(await run("m1", "kubectl get lease kube-scheduler -n kube-system -o yaml")).toContain("Seconds: 15");
  },
  "Stop the active scheduler": async ({ why, run }) => {
    expect(await logs(run, hostIn(why))).toMatch(ACQUIRED);
    expect(await run(otherThan(hostIn(why)), `ls ${MANIFEST} 2>&1`)).toContain("No such file");
  },
  "Freeze the active scheduler": async ({ why, state, run }) => {
    expect(state.faults).toMatchObject([{ kind: "component-paused", host: otherThan(hostIn(why)) }]);
    expect(await logs(run, hostIn(why))).toMatch(ACQUIRED);
    expect(await run("m1", "kubectl get pod web -o jsonpath='{.spec.nodeName}'")).toMatch(/^m\d$/);
  },
  "Wake the old leader": async ({ text, state, run }) => {
    expect(state.faults).toEqual([]);
    expect(await logs(run, hostIn(text))).toMatch(LOST);
  },
  "Slow down etcd": async ({ state, run }) => {
    expect(state.faults).toMatchObject([{ kind: "slow-fsync", host: "m1" }]);
    const running = await run(
      "m1",
      "for h in m1 m2; do ssh $h 'crictl logs $(crictl ps --name kube-scheduler -q)'; done 2>&1",
    );
    expect(running).toMatch(/attempting to acquire/i);
    expect(running).not.toMatch(ACQUIRED);
  },
  "Find the cure": async ({ why, state, run }) => {
    expect(state.faults).toEqual([]);
    expect(await logs(run, hostIn(why))).toMatch(ACQUIRED);
  },
};
