/**
 * Fields that Kubernetes populates on every read, because they are not stored (kubernetes pkg/apis/apps/v1,
 * pkg/apis/batch/v1).
 */
import type { KubeObject } from "../../schema/index.ts";
import type { StoredForm } from "./event-form.ts";
import { at, isPlainObject, listAt } from "../objects/kube-object.ts";

/** A StatefulSet's claim templates always get an apiVersion and kind. */
export function nameClaims(set: KubeObject): void {
  for (const claim of listAt(set, "spec.volumeClaimTemplates").filter(isPlainObject)) {
    const { apiVersion: _, kind: __, ...rest } = claim;
    for (const field of Object.keys(claim)) delete claim[field];
    Object.assign(claim, { apiVersion: "v1", kind: "PersistentVolumeClaim", ...rest });
  }
}

/** A Job without labels gets those of its pod template. */
export function labelJob(job: KubeObject): void {
  const labels = at(job, "spec.template.metadata.labels");
  if (isPlainObject(labels)) job.metadata.labels ??= { ...labels } as Record<string, string>;
}

function filledBy(fill: (object: KubeObject) => void): StoredForm {
  return {
    toStored: (object) => object,
    fromStored: (object) => {
      fill(object);
      return object;
    },
  };
}

export const STATEFUL_SET_FORM = filledBy(nameClaims);
export const JOB_FORM = filledBy(labelJob);
