/** What the lesson on owners and finalizers claims, on real Kubernetes. */
import { expect } from "vitest";
import type { RealLesson } from "../real-cluster/real-lesson.ts";

/** Prints each object of an app as "KIND<OWNER'S KIND". */
const tree = (app: string): string =>
  `kubectl get deployments,replicasets,pods -l app=${app} -o jsonpath='{range .items[*]}{.kind}<{.metadata.ownerReferences[*].kind} {end}'`;
const deletion = (object: string): string =>
  `kubectl get ${object} -o jsonpath='{.metadata.finalizers[*]} {.metadata.deletionTimestamp}'`;

const WHOLE_TREE = "Deployment< ReplicaSet<Deployment Pod<ReplicaSet";
/** Its owner never existed, so the garbage collector cannot have seen a deletion. */
const STRAY = {
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name: "stray", ownerReferences: [{ apiVersion: "apps/v1", kind: "Deployment", name: "none", uid: "1" }] },
};

export const real: RealLesson = {
  equivalents: [
    ["mv /etc/kubernetes/manifests/kube-controller-manager.yaml ~/", "kill -STOP $CONTROLLER_MANAGER_PID"],
    ["mv ~/kube-controller-manager.yaml /etc/kubernetes/manifests/", "kill -CONT $CONTROLLER_MANAGER_PID"],
    [".status.readyReplicas", ".status.replicas"],
  ],
  // A pod without a node needs no kubelet to confirm its deletion.
  prepare: ({ run }) => run("kubectl cordon m1"),
  steps: {
    "Delete an owner": {
      check: async ({ ended, output, run }) => {
        expect(await ended()).toBe(0);
        expect(output()).toContain('"web" deleted');
        expect(await run(tree("web"))).toBe("ReplicaSet<Deployment Pod<ReplicaSet Pod<ReplicaSet");
      },
    },
    "Start the garbage collector": {
      ready: ({ run }) => run(`kubectl create -f - <<< '${JSON.stringify(STRAY)}'`),
      check: async ({ until }) => {
        await until(tree("web"), "");
        await until("kubectl get configmap stray --ignore-not-found", "");
      },
    },
    "Keep the dependents": {
      ready: ({ until }) => until(tree("api"), WHOLE_TREE),
      check: async ({ ended, until, run, values }) => {
        expect(await ended()).toBe(0);
        await until(tree("api"), "ReplicaSet< Pod<ReplicaSet");
        expect(await run("kubectl get pods -l app=api -o name")).not.toContain(values["pod"]);
      },
    },
    "Force a deletion": {
      ready: ({ until }) => until(tree("db"), WHOLE_TREE),
      check: async ({ run }) => {
        const marked = await run(deletion("configmap db-disk"));
        expect(marked).toMatch(/^example.com\/release-disk \d{4}-/);
        await run(`kubectl patch configmap db-disk -p '{"metadata":{"deletionTimestamp":null}}'`);
        expect(await run(deletion("configmap db-disk"))).toBe(marked);
        expect(await run("! kubectl delete configmap db-disk --force --timeout=1s 2>&1")).toMatch(/timed out|deadline/);
      },
    },
    "Delete in the foreground": {
      check: async ({ until, run }) => {
        await until(tree("db"), "Deployment<");
        expect(await run(deletion("deployment db"))).toMatch(/^foregroundDeletion \d{4}-/);
        expect(await run("kubectl get configmaps -o name")).toContain("db-disk");
      },
    },
    "Do the controller's job": {
      check: async ({ ended, until, run }) => {
        expect(await ended()).toBe(0);
        expect(await run("kubectl get configmaps -o name")).not.toContain("db-disk");
        await until(tree("db"), "");
      },
    },
    "Delete a namespace": {
      check: async ({ until, run }) => {
        await until(
          "kubectl describe namespace shop",
          /Terminating[^]*SomeFinalizersRemain.*example.com\/release-disk/,
        );
        await until("kubectl get configmaps -n shop -o name", "configmap/shop-disk");
        expect(await run("! kubectl create configmap late -n shop 2>&1")).toContain("it is being terminated");
        await run(`kubectl patch configmap shop-disk -n shop -p '{"metadata":{"finalizers":null}}'`);
        await until("kubectl get namespace shop --ignore-not-found", "");
      },
    },
  },
  cleanup: "kubectl delete deployments,replicasets,pods -l app=api --cascade=foreground --ignore-not-found",
};
