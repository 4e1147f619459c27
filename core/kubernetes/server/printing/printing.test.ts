/** Tests the cells that depend on more than one field. */
import { expect, it } from "vitest";
import type { KubeObject } from "../../schema/index.ts";
import { customColumns } from "./custom-columns.ts";
import { PRINTERS } from "./printers.ts";

const object = (fields: object): KubeObject => ({ apiVersion: "v1", kind: "", metadata: { name: "a" }, ...fields });

it.each([
  ['.status.conditions[?(@.type=="Ready")].status', "False"],
  [".status.conditions[?(@.type == 'Ready')].status", "False"],
  ['.status.conditions[?(@.type!="Ready")].status', "True"],
  [".status.conditions[?(@.reason)].type", "Ready"],
  ['.status.conditions[?(@.type=="Absent")].status', ""],
  [".status.conditions[*].type", "Synced"],
  [".status.conditions[-1].type", "Ready"],
  [".status.conditions[0]['type']", "Synced"],
])("finds the custom column %s", (jsonPath, cell) => {
  const conditions = [
    { type: "Synced", status: "True" },
    { type: "Ready", status: "False", reason: "Waiting" },
  ];
  expect(customColumns([{ name: "A", jsonPath }])[0]!.cell(object({ status: { conditions } }), 0)).toBe(cell);
});

it("counts the restarts of sidecars, and does not call a finished pod Terminating", () => {
  const completed = { restartCount: 1, state: { terminated: { exitCode: 0, reason: "Completed" } } };
  const pod = object({
    metadata: { name: "a", deletionTimestamp: "2025-01-01T00:00:00Z" },
    spec: { containers: [{ name: "main" }], initContainers: [{ name: "proxy", restartPolicy: "Always" }] },
    status: {
      phase: "Succeeded",
      containerStatuses: [{ name: "main", ...completed }],
      initContainerStatuses: [{ name: "proxy", ...completed }],
    },
  });
  expect(PRINTERS["pods"]!.slice(0, 4).map((column) => column.cell(pod, 0))).toEqual(["a", "0/2", "Completed", "2"]);
});

it("marks the default StorageClass", () => {
  const metadata = { name: "fast", annotations: { "storageclass.kubernetes.io/is-default-class": "true" } };
  expect(PRINTERS["storageclasses.storage.k8s.io"]![0]!.cell(object({ metadata }), 0)).toBe("fast (default)");
});
