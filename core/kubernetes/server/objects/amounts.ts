/** Arithmetic on resource quantities such as CPU and memory, for the scheduler and admission. Pure. */
import { parseQuantity, printQuantity, type Quantity } from "../../schema/index.ts";
import { at, isPlainObject, type JsonMap, listAt, textAt } from "./kube-object.ts";

export const ZERO_QUANTITY: Quantity = { nanos: 0n, format: "decimal" };

/** @returns undefined if the resource is not listed */
export function amountIn(amounts: unknown, name: string): Quantity | undefined {
  return isPlainObject(amounts) && amounts[name] !== undefined ? parseQuantity(String(amounts[name])) : undefined;
}

export const counted = (count: number): Quantity => ({ nanos: BigInt(count) * 1_000_000_000n, format: "decimal" });

/** The sum has the format of the first nonzero quantity. */
export function sum(amounts: readonly (Quantity | undefined)[]): Quantity {
  return amounts.reduce<Quantity>(
    (all, one = ZERO_QUANTITY) => ({
      nanos: all.nanos + one.nanos,
      format: all.nanos === 0n ? one.format : all.format,
    }),
    ZERO_QUANTITY,
  );
}

export const amountText = (amount: Quantity | undefined): string => printQuantity(amount ?? ZERO_QUANTITY);

export const containersOf = (pod: unknown): JsonMap[] =>
  [...listAt(pod, "spec.initContainers"), ...listAt(pod, "spec.containers")].filter(isPlainObject);

/** A pod's peak usage: the sum of its containers, or its largest init container plus the sidecars running by then. */
export function podAmount(pod: unknown, which: "requests" | "limits", name: string): Quantity {
  const of = (container: unknown): Quantity => amountIn(at(container, `resources.${which}`), name) ?? ZERO_QUANTITY;
  const first = listAt(pod, "spec.initContainers");
  const sidecars = (before: number): unknown[] =>
    first.slice(0, before).filter((one) => textAt(one, "restartPolicy") === "Always");
  const together = sum([...listAt(pod, "spec.containers"), ...sidecars(first.length)].map(of));
  const most = first
    .map((one, index) => sum([one, ...sidecars(index)].map(of)))
    .reduce((a, b) => (b.nanos > a.nanos ? b : a), together);
  return sum([most, amountIn(at(pod, "spec.overhead"), name)]);
}
