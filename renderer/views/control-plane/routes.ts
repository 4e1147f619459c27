/** The course of the line between two boxes. It stays in the space between the layers, so it crosses no box. Pure. */
import type { Endpoint } from "../../../core/contract/control-plane/endpoint.ts";
import type { Point } from "../cluster/geometry.ts";
import { type Box, Layer, type Layout } from "./layout.ts";
import { keyOf } from "./topology.ts";

const CURVE_POINTS = 24;
/** The straight piece at the end of a line, for its arrowhead. */
const STUB = 7;
/** The distance of the other box at which a line meets a box halfway between its center and its corner. */
const SPREAD = { top: 110, bottom: 320 } as const;

/** An arc begins near the end of a member's box, and passes below the notes of the others. */
const ARC = { inset: 10, depth: 24, more: 6 } as const;

const centerOf = ({ x, width }: Box): number => x + width / 2;

/** Where the line to `other` meets `box`. The lines of a box are in the order of their other ends, and do not meet. */
function portOf(box: Box, other: Box): number {
  if (box.layer === Layer.clients) return centerOf(box);
  const away = centerOf(other) - centerOf(box);
  const spread = other.layer < box.layer ? SPREAD.top : SPREAD.bottom;
  // The ends of etcd's box are round.
  return (
    centerOf(box) +
    (box.width / 2 - (box.layer === Layer.etcd ? box.height / 2 : 4)) * (away / (Math.abs(away) + spread))
  );
}

function curve(from: Point, to: Point): Point[] {
  return Array.from({ length: CURVE_POINTS + 1 }, (_, at) => {
    // A cubic Bézier curve that leaves and arrives vertically, with more points at its bends.
    const t = (1 - Math.cos((Math.PI * at) / CURVE_POINTS)) / 2;
    const down = 2.1 * t * (1 - t) ** 2 + 0.9 * t * t * (1 - t) + t ** 3;
    return { x: from.x + (to.x - from.x) * t * t * (3 - 2 * t), y: from.y + (to.y - from.y) * down };
  });
}

/** @returns the points of the line from `a` to `b`, upward or downward; undefined if the picture cannot have it */
export function routeOf(layout: Layout, a: Endpoint, b: Endpoint): Point[] | undefined {
  const [upper, lower] = [layout.boxes.get(keyOf(a)), layout.boxes.get(keyOf(b))];
  if (upper === undefined || lower === undefined || upper.layer === lower.layer) return undefined;
  if (upper.layer > lower.layer) return routeOf(layout, b, a)?.reverse();
  if (lower.layer === Layer.etcd && upper.layer !== Layer.servers) return undefined;
  const x = portOf(lower, upper);
  // A line that passes the load balancers' layer does so straight above its API server.
  const bendsUntil = upper.layer === Layer.clients ? (layout.balancerTop ?? lower.y) : lower.y;
  return [
    ...curve({ x: portOf(upper, lower), y: upper.y + upper.height }, { x, y: bendsUntil - STUB }),
    { x, y: lower.y },
  ];
}

/** The link between the etcd members of two hosts: straight if they are adjacent, and otherwise below the members between them. */
export function peerRouteOf({ boxes }: Layout, a: string, b: string): Point[] | undefined {
  const members = [...boxes.values()].filter(({ layer }) => layer === Layer.etcd);
  const [first, last] = [a, b].map((host) => members.findIndex(({ endpoint }) => endpoint.host === host)) as [
    number,
    number,
  ];
  if (first < 0 || last < 0 || first === last) return undefined;
  const [left, right] = [members[Math.min(first, last)]!, members[Math.max(first, last)]!];
  const between = Math.abs(first - last) - 1;
  const [fromX, toX] =
    between === 0 ? [left.x + left.width, right.x] : [left.x + left.width - ARC.inset, right.x + ARC.inset];
  const y = left.y + (between === 0 ? left.height / 2 : left.height - 3);
  const depth = between === 0 ? 0 : ARC.depth + (ARC.more * (between - 1)) / Math.max(1, members.length - 3);
  const points = Array.from({ length: CURVE_POINTS + 1 }, (_, at) => {
    const t = (1 - Math.cos((Math.PI * at) / CURVE_POINTS)) / 2;
    return { x: fromX + (toX - fromX) * t, y: y + depth * (1 - (2 * t - 1) ** 6) };
  });
  return first < last ? points : points.reverse();
}

export const pathOf = (points: readonly Point[]): string =>
  `M${points.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join("L")}`;

export const middleOf = (points: readonly Point[]): Point => points[Math.floor((points.length - 1) / 2)]!;
