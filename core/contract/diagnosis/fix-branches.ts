/** Divides a fix into the lists that the terminal and the Your cluster view show. */
import type { FixStep } from "./report.ts";

export interface FixBranch {
  readonly title: string;
  /** the number of its first step; each alternative continues from the common steps */
  readonly start: number;
  readonly steps: readonly FixStep[];
}

export function fixBranches(title: string, fix: readonly FixStep[]): FixBranch[] {
  const common = fix.filter(({ when }) => when === undefined).length;
  return [...new Set(fix.map(({ when }) => when))].map((when) => ({
    title: when ?? title,
    start: when === undefined ? 1 : common + 1,
    steps: fix.filter((step) => step.when === when),
  }));
}
