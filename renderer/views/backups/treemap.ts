/** Lays out the treemap of a backup's size: kinds, their namespaces, and the space that holds no keys. */
import { hierarchy, treemap, treemapSquarify } from "d3-hierarchy";
import type { NamedUsage, SizeReport, Usage } from "../../../core/contract/backups/report.ts";

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** What a cell stands for. `count` kinds or namespaces that are too small to draw share one cell. */
export type Subject =
  | { readonly type: "kind"; readonly kind: string; readonly usage: Usage }
  | { readonly type: "namespace"; readonly kind: string; readonly namespace: string; readonly usage: Usage }
  | { readonly type: "namespaces"; readonly kind: string; readonly count: number; readonly usage: Usage }
  | { readonly type: "kinds"; readonly count: number; readonly usage: Usage }
  | { readonly type: "overhead" | "free" };

export interface Cell extends Box {
  readonly subject: Subject;
  readonly bytes: number;
  /** The cell is the title of a kind, and the cells of its namespaces follow. */
  readonly heading: boolean;
}

/** In px². A smaller cell has no space for its name. */
const AREA_MIN = 2400;
/** The preferred ratio of a cell's width to its height, because names are wide. */
const ASPECT = 2.2;
const HEADING = 22;
/** The smallest kind that is divided into namespaces, in px. */
const DIVIDED_MIN = { width: 90, height: 64 };

const bytesOf = (usage: Usage): number => usage.liveBytes + usage.historyBytes;

/** Splits a sorted list into the entries that get a cell each, and the sum of the others if there are several. */
function split<T extends NamedUsage>(list: readonly T[], bytesMin: number): [T[], { count: number; usage: Usage }[]] {
  const small = list.filter((one) => bytesOf(one) < bytesMin);
  if (small.length < 2) return [[...list], []];
  const sum = (field: keyof Usage): number => small.reduce((total, one) => total + one[field], 0);
  const usage = {
    keys: sum("keys"),
    liveBytes: sum("liveBytes"),
    historyRecords: sum("historyRecords"),
    historyBytes: sum("historyBytes"),
  };
  return [list.slice(0, -small.length), [{ count: small.length, usage }]];
}

interface Item {
  readonly subject: Subject;
  readonly bytes: number;
}

const itemOf = (subject: Subject & { readonly usage: Usage }): Item => ({ subject, bytes: bytesOf(subject.usage) });

function tile(items: readonly Item[], box: Box, gap: number): Cell[] {
  const children = items.filter(({ bytes }) => bytes > 0);
  const root = hierarchy<Item | null>(null, (item) => (item === null ? children : null)).sum(
    (item) => item?.bytes ?? 0,
  );
  // Squares in a taller box become wide cells in the real one. The last gap is outside the box.
  const layout = treemap<Item | null>()
    .tile(treemapSquarify.ratio(1))
    .size([box.width + gap, (box.height + gap) * ASPECT]);
  return (layout(root).children ?? []).map(({ data, x0, y0, x1, y1 }) => {
    const [left, top] = [Math.round(x0), Math.round(y0 / ASPECT)];
    const [width, height] = [Math.round(x1) - left - gap, Math.round(y1 / ASPECT) - top - gap];
    return { ...data!, heading: false, x: box.x + left, y: box.y + top, width, height };
  });
}

/** @returns the cells, largest kind first; a kind's area is proportional to its bytes */
export function layOut(report: SizeReport, width: number, height: number): Cell[] {
  if (width <= 0 || height <= 0) return [];
  const bytesMin = (report.backup.databaseBytes * AREA_MIN) / (width * height);
  const [kinds, otherKinds] = split(report.kinds, bytesMin);
  const items: Item[] = [
    ...kinds.map((usage) => itemOf({ type: "kind", kind: usage.name, usage })),
    ...otherKinds.map((rest) => itemOf({ type: "kinds", ...rest })),
    { subject: { type: "overhead" }, bytes: report.total.overheadBytes },
    { subject: { type: "free" }, bytes: report.total.freeBytes },
  ];
  const divide = (cell: Cell, at: number): Cell[] => {
    const { name: kind = "", namespaces = [] } = kinds[at] ?? {};
    const [large, others] = split(namespaces, bytesMin);
    const fits = cell.width >= DIVIDED_MIN.width && cell.height >= DIVIDED_MIN.height;
    if (!fits || !large.some(({ name }) => name !== "")) return [cell];
    const parts = [
      ...large.map((usage) => itemOf({ type: "namespace", kind, namespace: usage.name, usage })),
      ...others.map((rest) => itemOf({ type: "namespaces", kind, ...rest })),
    ];
    const below = { ...cell, y: cell.y + HEADING, height: cell.height - HEADING };
    return [{ ...cell, height: HEADING, heading: true }, ...tile(parts, below, 1)];
  };
  return tile(items, { x: 0, y: 0, width, height }, 4)
    .flatMap(divide)
    .filter((cell) => cell.width > 0 && cell.height > 0);
}
