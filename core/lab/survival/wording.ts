/** Builds effects, and the lists in their reasons. */
import type { Effect } from "../../contract/survival/state.ts";

export const continues = (reason: string): Effect => ({ outcome: "continues", reason });
export const partial = (reason: string): Effect => ({ outcome: "partial", reason });
export const stops = (reason: string): Effect => ({ outcome: "stops", reason });
export const unknown = (reason: string): Effect => ({ outcome: "unknown", reason });

/** "m1, m2 and m3", without repetitions. */
export function listed(names: readonly string[], conjunction = "and"): string {
  const distinct = [...new Set(names)];
  return distinct.length < 2
    ? (distinct[0] ?? "")
    : `${distinct.slice(0, -1).join(", ")} ${conjunction} ${distinct.at(-1)!}`;
}

export const hostsOf = (items: readonly { readonly host: string }[]): string => listed(items.map(({ host }) => host));

/** "the member on m1", or "the members on m1 and m2". */
export const located = (noun: string, items: readonly { readonly host: string }[]): string =>
  `the ${noun}${new Set(items.map(({ host }) => host)).size === 1 ? "" : "s"} on ${hostsOf(items)}`;
