/** Tells the changes in step mode for controllers from the bookkeeping, such as the update of a status. */
import type { Reconciliation } from "../../base/probe/step-facts.ts";

export type StepWrite = Reconciliation["writes"][number];

/** Whether the write creates, binds, starts or deletes something. A refused attempt counts: it explains what is missing. */
export const isChange = ({ verb, started }: StepWrite): boolean => verb !== "update" || started === true;

export const hasChange = ({ writes }: Reconciliation): boolean => writes.some(isChange);
