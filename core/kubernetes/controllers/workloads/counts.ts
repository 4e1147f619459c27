/** Helpers for the pod counts in specs and statuses. Pure. */
import type { JsonMap } from "../../server/objects/kube-object.ts";

/** Resolves a count or a percentage, such as 1 or "25%", against a total. */
export function share(value: unknown, of: number, up: boolean): number {
  if (typeof value === "number") return value;
  const percent = /^(\d+)%$/.exec(String(value))?.[1];
  if (percent === undefined) return 0;
  const exact = (Number(percent) * of) / 100;
  return up ? Math.ceil(exact) : Math.floor(exact);
}

/** A status omits most counts that are 0. */
export const positive = (counts: Readonly<Record<string, number>>): JsonMap =>
  Object.fromEntries(Object.entries(counts).filter(([, count]) => count > 0));
