/** The geometry of the ring, in pixels. Positions depend only on the number of members and the available space. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Place extends Point {
  /** The side of the member on which its card is. */
  readonly side: "left" | "right";
}

/** A member's radius, including its outer ring. */
export const NODE_RADIUS = 36;
/** The width of a member's card. If members are too close for it, the tight card has only two lines. */
export const FACTS_WIDTH = 156;
export const FACTS_WIDTH_TIGHT = 92;
export const FACTS_HEIGHT = 118;
const FACTS_HEIGHT_SHORT = 62;
/** The gap between a member and its card, and the width that the card's text fills. */
const FACTS_GAP = 16;
const FACTS_INK = 110;
/** How far the caption below a member extends from its center, sideways and downward. */
const CAPTION_REACH = 64;
const EDGE_Y = 66;
const RADIUS_MAX = 250;

/**
 * The distance from the box's edge to a member's center: enough for its card or, in a low box, for the member alone.
 */
const edge = (height: number): number => Math.max(NODE_RADIUS + 4, Math.min(EDGE_Y, height / 5));

/** Positions for `count` members, clockwise from the top. Two are side by side, and a single one is centered. */
export function ringPlaces(count: number, width: number, height: number, factsWidth = FACTS_WIDTH): Place[] {
  const middle = { x: width / 2, y: height / 2 };
  if (count === 0) return [];
  if (count === 1) return [{ ...middle, side: "right" }];
  const start = count === 2 ? Math.PI : -Math.PI / 2;
  const angles = Array.from({ length: count }, (_, at) => start + (at * 2 * Math.PI) / count);
  const tops = angles.map(Math.sin);
  const reach = Math.max(...tops) - Math.min(...tops);
  const sides = Math.max(...angles.map((angle) => Math.abs(Math.cos(angle))));
  const radiusX = Math.max(90, Math.min(RADIUS_MAX * 1.15, (width / 2 - NODE_RADIUS - factsWidth - 12) / sides));
  const radiusY = reach < 0.01 ? 0 : Math.max(60, Math.min(RADIUS_MAX, (height - 2 * edge(height)) / reach));
  const shift = -((Math.max(...tops) + Math.min(...tops)) / 2) * radiusY;
  return angles.map((angle) => {
    const x = middle.x + Math.cos(angle) * radiusX;
    const y = middle.y + shift + Math.sin(angle) * radiusY;
    const side = x < middle.x - 1 || (x < middle.x + 1 && y < middle.y) ? "left" : "right";
    return { x, y, side };
  });
}

/**
 * The place of a member that was dragged to `at`. It stays inside the box with its caption, and its card faces outward
 * only where there is room for it.
 */
export function draggedPlace(at: Point, width: number, height: number): Place {
  const x = Math.max(CAPTION_REACH, Math.min(at.x, width - CAPTION_REACH));
  const y = Math.max(NODE_RADIUS + 8, Math.min(at.y, height - CAPTION_REACH));
  const fitsOutward = Math.min(x, width - x) >= NODE_RADIUS + FACTS_WIDTH;
  return { x, y, side: x < width / 2 === fitsOutward ? "left" : "right" };
}

/**
 * The top of a member's card: centered on the member, but shifted to stay inside the box. A short card in the lower
 * half is placed to avoid the member's links.
 */
export function factsTop(place: Point, height: number, short = false): number {
  if (short && place.y > height / 2) return Math.min(place.y - 12, height - FACTS_HEIGHT_SHORT);
  return Math.max(0, Math.min(place.y - FACTS_HEIGHT / 2, height - FACTS_HEIGHT));
}

/** Whether full cards would overlap a neighbor or its card, or leave the box. */
export function isCrowded(places: readonly Place[], width: number): boolean {
  const reach = NODE_RADIUS + FACTS_WIDTH;
  if (
    places.some((place) =>
      place.side === "left" ? place.x - reach < 0 : place.x + NODE_RADIUS + FACTS_GAP + FACTS_INK > width,
    )
  )
    return true;
  return places.some((a) =>
    places.some((b) => {
      if (a === b || Math.abs(a.y - b.y) >= FACTS_HEIGHT) return false;
      const away = a.side === "left" ? a.x - b.x : b.x - a.x;
      return (away > 0 && away < reach + NODE_RADIUS) || (a.side === b.side && Math.abs(a.x - b.x) < FACTS_WIDTH);
    }),
  );
}

/** Whether a link crosses this member's card, which is then shortened. */
export function isCrossed(place: Place, places: readonly Place[]): boolean {
  // The text is left-aligned in the card, on either side of the member.
  const left = place.side === "left" ? place.x - NODE_RADIUS - FACTS_WIDTH : place.x + NODE_RADIUS + FACTS_GAP;
  const right = left + FACTS_INK;
  const [top, bottom] = [place.y - FACTS_HEIGHT / 2, place.y + FACTS_HEIGHT / 2];
  return places.some((a, at) => places.slice(at + 1).some((b) => crosses(a, b, left, right, top, bottom)));
}

/** Whether the line from `a` to `b` intersects the rectangle. */
function crosses(a: Point, b: Point, left: number, right: number, top: number, bottom: number): boolean {
  const [from, to] = a.x <= b.x ? [a, b] : [b, a];
  if (to.x < left || from.x > right) return false;
  const yAt = (x: number): number =>
    to.x === from.x ? from.y : from.y + ((x - from.x) / (to.x - from.x)) * (to.y - from.y);
  const ends = [yAt(Math.max(left, from.x)), yAt(Math.min(right, to.x))];
  return Math.min(...ends) < bottom && Math.max(...ends) > top;
}

/**
 * The offset of a message's label. Marks and labels keep to the right of their path, so opposite ones do not overlap.
 */
export function labelOffset(
  from: Point,
  to: Point,
): { readonly x: number; readonly y: number; readonly anchor: "start" | "middle" | "end" } {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const right = -(to.y - from.y) / length;
  const below = (to.x - from.x) / length;
  if (Math.abs(right) < 0.35) return { x: 0, y: below > 0 ? 18 : -10, anchor: "middle" };
  return { x: right > 0 ? 9 : -9, y: 4 + 6 * below, anchor: right > 0 ? "start" : "end" };
}

/** The point at a fraction of the path, shifted to its right by `aside`. */
export function along(from: Point, to: Point, share: number, aside = 0): Point {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const length = Math.hypot(dx, dy) || 1;
  return { x: from.x + dx * share - (dy / length) * aside, y: from.y + dy * share + (dx / length) * aside };
}

/** The endpoints of the path between two members, at their rims. */
export function rims(from: Point, to: Point, gap: number): readonly [Point, Point] {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  return [along(from, to, gap / length), along(from, to, 1 - gap / length)];
}

/** An SVG path for an arc, clockwise from the top. `share` is from 0 to 1. */
export function arc(center: Point, radius: number, share: number): string {
  if (share >= 0.999) return `M${center.x} ${center.y - radius}a${radius} ${radius} 0 1 1 -0.01 0`;
  const angle = share * 2 * Math.PI - Math.PI / 2;
  const x = center.x + Math.cos(angle) * radius;
  const y = center.y + Math.sin(angle) * radius;
  return `M${center.x} ${center.y - radius}A${radius} ${radius} 0 ${share > 0.5 ? 1 : 0} 1 ${x.toFixed(2)} ${y.toFixed(2)}`;
}
