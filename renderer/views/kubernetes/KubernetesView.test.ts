// @vitest-environment happy-dom
/** The Kubernetes view. */
import { expect, test } from "vitest";
import type { ObjectSummary } from "../../../core/contract/kubernetes/state.ts";
import { controlPlaneState } from "../../testing/control-plane-state.ts";
import { etcdLab, NOW } from "../../testing/lab-states.ts";
import { StoredLab } from "../../testing/stored-lab.ts";
import { Ui } from "../../testing/ui.ts";
import KubernetesView from "./KubernetesView.svelte";

const WEB: ObjectSummary = {
  ...{ resource: "deployments", namespace: "shop", name: "web", kind: "Deployment", apiVersion: "apps/v1" },
  ...{ key: btoa("/registry/deployments/shop/web"), created: new Date(NOW - 120_000).toISOString(), deleting: false },
  ...{ createRevision: 40, modRevision: 42, version: 2, lease: "", valueBytes: 900 },
  ...{ form: "protobuf", provider: "", keyName: "", problem: "" },
};

test("starts with the Deployments that etcd stores", async () => {
  const lab = new StoredLab(controlPlaneState("cskae", NOW), {
    "kubernetes.resources": () => ({
      resources: [
        { resource: "configmaps", kind: "ConfigMap", count: 3, namespaces: [["shop", 3]] },
        { resource: "deployments", kind: "Deployment", count: 1, namespaces: [["shop", 1]] },
      ],
      others: 0,
      revision: 42,
    }),
    "kubernetes.objects": ({ resource }) => {
      const objects = resource === WEB.resource ? [WEB] : [];
      return {
        objects,
        more: false,
        count: objects.length,
        revision: 42,
        searched: { keys: objects.length, last: "" },
      };
    },
  });
  const ui = await Ui.mount(KubernetesView, lab);
  expect(ui.text("kubernetes")).toMatch(/configmaps 3 .*deployments 1/);
  expect(ui.text("kubernetes")).toMatch(/web .*42/);
});

test("leads from a lab without Kubernetes to the template with workers", async () => {
  const { state } = etcdLab();
  const lab = new StoredLab(
    { ...state, lab: { ...state.lab, id: "lab" } },
    {
      "kubernetes.resources": () => ({ resources: [], others: 0, revision: 1 }),
      "kubernetes.trace": () => ({ apiservers: [], requests: [] }),
      "labs.list": () => ({ labs: [], folder: "", saved: "" }),
    },
  );
  const ui = await Ui.open("kubernetes", lab);
  expect(ui.text("kubernetes")).toContain("Start a Kubernetes cluster");
  await ui.click("Choose another template...");
  expect(ui.text()).toContain("Workers");
});

test("says why it cannot read the objects", async () => {
  const lab = new StoredLab(controlPlaneState("cskae", NOW), {
    "kubernetes.resources": () => {
      throw new Error("etcdserver: no leader");
    },
  });
  const ui = await Ui.mount(KubernetesView, lab);
  expect(ui.text("kubernetes")).toContain("Could not read the objects. etcdserver: no leader");
});
