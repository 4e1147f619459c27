/** What the lesson on owners and finalizers says, compared with the terminal and the lab. */
import { expect } from "vitest";
import type { Claims, Evidence } from "../claims.ts";

/** Each object of an app, as "KIND<OWNER'S KIND". */
async function tree(run: Evidence["run"], app: string): Promise<string> {
  const format = "{range .items[*]}{.kind}<{.metadata.ownerReferences[*].kind} {end}";
  return (await run("m1", `kubectl get deployments,replicasets,pods -l app=${app} -o jsonpath='${format}'`)).trim();
}

const DELETION = "-o jsonpath='{.metadata.finalizers[*]} {.metadata.deletionTimestamp}'";

export const claims: Claims = {
  "Delete an owner": async ({ outputs, run }) => {
    expect(outputs.join("\n")).toContain('"web" deleted');
    expect(await tree(run, "web")).toBe("ReplicaSet<Deployment Pod<ReplicaSet Pod<ReplicaSet");
    expect(await run("m1", "crictl ps")).not.toContain("controller-manager");
  },
  "Start the garbage collector": async ({ run }) => {
    expect(await tree(run, "web")).toBe("");
  },
  "Keep the dependents": async ({ run }) => {
    expect(await tree(run, "api")).toBe("ReplicaSet< Pod<ReplicaSet");
  },
  "Force a deletion": async ({ outputs, run }) => {
    expect(outputs.join("\n")).toMatch(/"db-disk" .*deleted/);
    expect(await run("m1", `kubectl get configmap db-disk ${DELETION}`)).toMatch(/^example.com\/release-disk \d{4}-/);
  },
  "Delete in the foreground": async ({ run }) => {
    expect(await tree(run, "db")).toBe("Deployment<");
    expect(await run("m1", `kubectl get deployment db ${DELETION}`)).toMatch(/^foregroundDeletion \d{4}-/);
    expect(await run("m1", "kubectl get configmaps -o name")).toContain("db-disk");
  },
  "Do the controller's job": async ({ run }) => {
    expect(await tree(run, "db")).toBe("");
    expect(await run("m1", "kubectl get configmaps -o name")).not.toContain("db-disk");
  },
  "Delete a namespace": async ({ run }) => {
    expect(await run("m1", "kubectl get configmaps -n shop -o name")).toBe("configmap/shop-disk\n");
    expect(await run("m1", "kubectl describe namespace shop")).toMatch(/Terminating[^]*example.com\/release-disk/);
    expect(await run("m1", "kubectl create configmap late -n shop 2>&1")).toContain("it is being terminated");
  },
};
