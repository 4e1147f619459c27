/**
 * Allows a claim to be expanded only if its storage class permits it (admission plugin PersistentVolumeClaimResize).
 */
import { amountIn, ZERO_QUANTITY } from "../objects/amounts.ts";
import { forbidden } from "../api-error.ts";
import { at, textAt } from "../objects/kube-object.ts";
import type { Lookups, Write } from "./write.ts";

const sizeOf = (claim: unknown): bigint =>
  (amountIn(at(claim, "spec.resources.requests"), "storage") ?? ZERO_QUANTITY).nanos;

/** @throws ApiError 403 */
export async function checkResize({ type, object, old }: Write, lookups: Lookups): Promise<void> {
  if (old === undefined || sizeOf(object) <= sizeOf(old)) return;
  const name = textAt(old, "spec.storageClassName");
  if (
    name !== "" &&
    at(await lookups.find("storage.k8s.io", "storageclasses", "", name), "allowVolumeExpansion") === true
  )
    return;
  const why =
    "only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize";
  throw forbidden(type, object.metadata.name ?? "", why);
}
