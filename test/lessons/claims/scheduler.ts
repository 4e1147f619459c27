/** What the lesson on the scheduler says, compared with the terminal and the lab. */
import { expect } from "vitest";
import type { Claims, Evidence } from "../claims.ts";

/** Each pod with its node, as "NAME:NODE". */
async function placement(run: Evidence["run"]): Promise<string> {
  const format = "{range .items[*]}{.metadata.name}:{.spec.nodeName} {end}";
  return (await run("m1", `kubectl get pods -o jsonpath='${format}'`)).trim();
}

const reason = (run: Evidence["run"], pod: string): Promise<string> =>
  run("m1", `kubectl get pod ${pod} -o jsonpath='{.status.phase} {.status.conditions[0].message}'`);

export const claims: Claims = {
  "Filter, score, bind": async ({ run }) => {
    expect(await placement(run)).toBe("batch:m2 logs:m3 mail:m3 web:m3");
    expect(await run("m1", "kubectl get nodes -o jsonpath='{..allocatable.cpu}'")).toBe("2 2 2");
  },
  "Ask for more": async ({ run }) => {
    expect(await reason(run, "db")).toMatch(/^Pending 0\/3 nodes are available: 1 .*taint.*, 2 Insufficient cpu\./);
    expect(await run("m1", "kubectl describe node m2")).toMatch(/^ +cpu +1 \(50%\)/m);
    expect(await run("m1", "kubectl describe node m3")).toMatch(/^ +cpu +700m /m);
  },
  "Make room": async ({ run }) => {
    expect(await placement(run)).toBe("db:m2 logs:m3 mail:m3 web:m3");
  },
  "Select a node": async ({ run }) => {
    expect(await reason(run, "cache")).toMatch(/^Pending 0\/3 nodes are available: 1 .*taint.*, 2 .*selector\./);
    expect(await run("m1", "kubectl get nodes -l disk=ssd -o name")).toBe("node/m1\n");
  },
  "Bypass the scheduler": async ({ run }) => {
    expect(await run("m1", "kubectl get pod debug -o jsonpath='{.status.phase} {.spec.nodeName}'")).toBe("Running m1");
    expect(await run("m1", "kubectl events --for pod/debug")).not.toContain("Schedul");
  },
  "Raise the priority": async ({ run }) => {
    expect(await run("m1", "kubectl events --for pod/db")).toMatch(/Preempted .* on node m2/);
    expect(await placement(run)).toBe("cache: debug:m1 logs:m3 mail:m3 urgent:m2 web:m3");
  },
};
