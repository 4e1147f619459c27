/** Groups faults for display. Link cuts that belong together are listed and undone as one. */
import type { ActiveFault } from "../../core/contract/faults/state.ts";

export interface FaultRow {
  /** The first fault, which gives the row its kind and age. */
  readonly fault: ActiveFault;
  /** All faults that undoing the row removes. */
  readonly faults: readonly ActiveFault[];
  /** What the row represents: an isolated member, a link cut in both directions, or a single fault. */
  readonly means: "apart" | "pair" | "one";
}

export function faultRows(faults: readonly ActiveFault[], hosts: readonly string[]): FaultRow[] {
  const left = new Set(faults);
  const cut = (from: string, to: string): ActiveFault | undefined =>
    [...left].find((fault) => fault.kind === "cut" && fault.host === from && fault.to === to);
  const rows: FaultRow[] = [];
  const take = (together: readonly (ActiveFault | undefined)[], means: "apart" | "pair"): void => {
    if (!together.every((fault) => fault !== undefined)) return;
    const [fault] = together;
    if (fault === undefined) return;
    for (const one of together) left.delete(one);
    rows.push({ fault, faults: together, means });
  };
  if (hosts.length > 2)
    for (const host of hosts)
      take(
        hosts.filter((other) => other !== host).flatMap((other) => [cut(host, other), cut(other, host)]),
        "apart",
      );
  hosts.forEach((a, at) => hosts.slice(at + 1).forEach((b) => take([cut(a, b), cut(b, a)], "pair")));
  const first = new Map(faults.map((fault, at) => [fault, at]));
  return [...rows, ...[...left].map((fault): FaultRow => ({ fault, faults: [fault], means: "one" }))].sort(
    (a, b) => first.get(a.fault)! - first.get(b.fault)!,
  );
}
