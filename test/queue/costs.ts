/** What each test file cost in a full run on two cores. The queue takes its order and its bookings from this table. */
import recorded from "./costs.json" with { type: "json" };

/** In seconds. `cpu` includes the processes that the file started. */
export interface Cost {
  readonly cpu: number;
  readonly wall: number;
}

/** Shorter files are not recorded. They wait mainly for Vitest to send their modules. */
const SHORT: Cost = { cpu: 2, wall: 3 };
const table: Readonly<Record<string, Cost>> = recorded;

/** @param file relative to the project, with forward slashes */
export const costOf = (file: string): Cost => table[file] ?? SHORT;

/** The number of cores that a file keeps busy, on average. */
export const loadOf = ({ cpu, wall }: Cost): number => cpu / wall;

/** @returns the text of costs.json */
export function formatCosts(costs: ReadonlyMap<string, Cost>): string {
  const rows = [...costs]
    .filter(([, { wall }]) => wall > SHORT.wall)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([file, { cpu, wall }]) => `  "${file}": { "cpu": ${Math.ceil(cpu)}, "wall": ${Math.ceil(wall)} }`);
  return `{\n${rows.join(",\n")}\n}\n`;
}
