/**
 * Enforces ResourceQuotas (admission plugin ResourceQuota). A transaction adds a new object's usage to the quota's
 * status before the object is written, so two API servers cannot grant the same capacity. The controller recomputes
 * usage after deletions.
 */
import type { KubeObject, Quantity } from "../../schema/index.ts";
import { amountIn, amountText, containersOf, sum } from "../objects/amounts.ts";
import { forbidden } from "../api-error.ts";
import { at, type JsonMap, textAt } from "../objects/kube-object.ts";
import { computeOf, countedBy, isInScope, usageOf, usedOf } from "./quota-usage.ts";
import type { Lookups, Write } from "./write.ts";

/** @throws ApiError 403 */
export async function chargeQuotas(write: Write, lookups: Lookups): Promise<void> {
  const { type, object, context } = write;
  const namespace = object.metadata.namespace!;
  const charges: (readonly [KubeObject, (found: KubeObject) => KubeObject])[] = [];
  for (const quota of await lookups.list("", "resourcequotas", namespace)) {
    const names = Object.keys((at(quota, "spec.hard") ?? {}) as JsonMap).filter(
      (name) => countedBy(name).plural === type.plural && countedBy(name).group === type.group,
    );
    if (names.length === 0 || !isInScope(quota, object)) continue;
    refuseUnsaid(write, quota, names.sort());
    // a new quota has no usage in its status yet
    const counted = names.every((name) => amountIn(at(quota, "status.used"), name) !== undefined);
    const others = counted ? [] : await lookups.list(type.group, type.plural, namespace);
    const first = Object.fromEntries(names.map((name) => [name, usedOf(quota, name, others)]));
    const charge = (found: KubeObject): KubeObject =>
      charged(write, found, names, { ...first, ...(at(found, "status.used") as JsonMap) });
    // check all quotas first, so that none is charged if one rejects the object
    charge(quota);
    charges.push([quota, charge]);
  }
  for (const [quota, charge] of charges) await lookups.changeQuota(quota, context.dryRun, charge);
}

function refuseUnsaid({ type, object }: Write, quota: KubeObject, names: readonly string[]): void {
  const unsaid = names.flatMap((name) => {
    const [which, what = ""] = computeOf(name) ?? [];
    if (what !== "cpu" && what !== "memory") return [];
    const silent = containersOf(object).filter((one) => amountIn(at(one, `resources.${which!}`), what) === undefined);
    return silent.length === 0
      ? []
      : [
          `${name} for: ${silent
            .map((one) => textAt(one, "name"))
            .sort()
            .join(",")}`,
        ];
  });
  if (unsaid.length > 0)
    throw forbidden(
      type,
      object.metadata.name ?? "",
      `failed quota: ${quota.metadata.name!}: must specify ${unsaid.join("; ")}`,
    );
}

function charged({ type, object }: Write, quota: KubeObject, names: readonly string[], used: JsonMap): KubeObject {
  const hard = at(quota, "spec.hard");
  const after = (name: string): Quantity => sum([amountIn(used, name), usageOf(name, object)]);
  const exceeded = names.filter(
    (name) => usageOf(name, object).nanos > 0n && after(name).nanos > (amountIn(hard, name) ?? after(name)).nanos,
  );
  if (exceeded.length > 0) {
    const list = (of: (name: string) => Quantity | undefined): string =>
      exceeded.map((name) => `${name}=${amountText(of(name))}`).join(",");
    const figures = `requested: ${list((name) => usageOf(name, object))}, used: ${list((name) => amountIn(used, name))}, limited: ${list((name) => amountIn(hard, name))}`;
    throw forbidden(type, object.metadata.name ?? "", `exceeded quota: ${quota.metadata.name!}, ${figures}`);
  }
  return {
    ...quota,
    status: { hard, used: { ...used, ...Object.fromEntries(names.map((name) => [name, amountText(after(name))])) } },
  };
}
