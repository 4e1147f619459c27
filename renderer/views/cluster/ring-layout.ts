/**
 * Where the members and their zones are in etcd's picture, in pixels. Each zone is a column, and the members still form
 * a ring: an arc at each end, and between them stacks with one member at the top and one at the bottom.
 */
import type { Zone } from "../../../core/contract/zones/state.ts";
import { LABEL_HEIGHT, type ZoneFrame } from "../zones/frames.ts";
import {
  FACTS_HEIGHT,
  FACTS_WIDTH,
  FACTS_WIDTH_TIGHT,
  isCrowded,
  NODE_RADIUS,
  type Place,
  ringPlaces,
} from "./geometry.ts";

export interface RingLayout {
  /** The zoom at which to draw. All other figures are in pixels before the zoom. */
  readonly scale: number;
  readonly width: number;
  /** Without the room for the latencies. */
  readonly height: number;
  readonly places: ReadonlyMap<string, Place>;
  readonly cards: keyof typeof CARD_WIDTHS;
  /** Empty in a lab without zones. */
  readonly frames: readonly ZoneFrame[];
}

/** Members of one zone, from top to bottom. */
interface Stack {
  readonly zone: string;
  readonly hosts: readonly string[];
}

const CARD_WIDTHS = { full: FACTS_WIDTH, tight: FACTS_WIDTH_TIGHT - 8, none: 0 } as const;
const MARGIN = 8;
const ZONE_GAP = 10;
const PADDING = 6;
/** The least distance between two members in a stack: the upper member's caption fits between them. */
const ROW = 96;
/** How far a member is from the link between its two neighbors, at least. */
const BULGE = 46;
/** From the center of the lowest member to the bottom of its zone: room for its caption. */
const FOOT = 62;
const REACH_MAX = 230;
/** Below this zoom, the cards are left out so that the members stay readable. */
const CARDS_SCALE_MIN = 0.8;

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

function plainRing(hosts: readonly string[], width: number, height: number): RingLayout {
  const roomy = ringPlaces(hosts.length, width, height);
  const tight = isCrowded(roomy, width);
  const found = tight ? ringPlaces(hosts.length, width, height, FACTS_WIDTH_TIGHT) : roomy;
  const places = new Map(found.map((place, at) => [hosts[at]!, place]));
  return { scale: 1, width, height, places, cards: tight ? "tight" : "full", frames: [] };
}

function framedRing({ name, hosts }: Zone, width: number, height: number): RingLayout {
  const ring = plainRing(hosts, width - 2 * MARGIN, height - LABEL_HEIGHT);
  const places = new Map(
    [...ring.places].map(([host, place]) => [host, { ...place, x: place.x + MARGIN, y: place.y + LABEL_HEIGHT }]),
  );
  const frame = { zone: name, x: MARGIN, y: 0, width: width - 2 * MARGIN, height: height - 2 };
  return { ...ring, width, height, places, frames: [frame] };
}

function stacksOf(groups: readonly Zone[]): Stack[] {
  return groups.flatMap(({ name, hosts }, at) => {
    const rest = [...hosts];
    const first = at === 0 ? [rest.splice(0, 3)] : [];
    const last = at === groups.length - 1 ? [rest.splice(-3)] : [];
    const pairs = Array.from({ length: Math.ceil(rest.length / 2) }, (_, pair) => rest.slice(2 * pair, 2 * pair + 2));
    return [...first, ...pairs, ...last].map((stacked) => ({ zone: name, hosts: stacked }));
  });
}

const stackWidth = ({ hosts }: Stack, cards: RingLayout["cards"]): number =>
  2 * (NODE_RADIUS + PADDING) + CARD_WIDTHS[cards] + (hosts.length > 2 ? BULGE : 0);

/** The distance of the outer members of a stack from the middle of the picture, if they are `row` apart. */
const leastReach = ({ hosts }: Stack, row: number): number => ((hosts.length - 1) * row) / 2;

/** How far below the middle of the picture each member of each stack is. */
function offsetsOf(stacks: readonly Stack[], reach: number, row: number): number[][] {
  const last = stacks.length - 1;
  const isTriangle = stacks.length === 3 && stacks.every(({ hosts }) => hosts.length === 1);
  let side = 1;
  return stacks.map((stack, at) => {
    const count = stack.hosts.length;
    if (at > 0 && at < last) {
      const curved = Math.max(ROW / 2, reach * Math.sqrt(1 - (0.8 * (2 * at - last)) ** 2 / last ** 2));
      return count === 2 ? [-curved, curved] : [(side = -side) * curved];
    }
    if (count === 1) return [isTriangle ? reach : 0];
    const own = last === 1 && count === 3 ? reach : Math.max(leastReach(stack, row), 0.55 * reach);
    return count === 2 ? [-own, own] : [-own, 0, own];
  });
}

function zoneColumns(groups: readonly Zone[], roomWidth: number, roomHeight: number, below: number): RingLayout {
  const stacks = stacksOf(groups);
  const gaps = 2 * MARGIN + ZONE_GAP * (groups.length - 1);
  const head = (cards: RingLayout["cards"]): number =>
    LABEL_HEIGHT + (cards === "full" ? FACTS_HEIGHT / 2 : NODE_RADIUS + PADDING);
  const rowOf = (cards: RingLayout["cards"]): number => (cards === "full" ? FACTS_HEIGHT : ROW);
  const fitOf = (cards: RingLayout["cards"]): number => {
    const ends = [stacks[0]!, stacks.at(-1)!].map((stack) => leastReach(stack, rowOf(cards)));
    // The link between the two ends must pass the members between them.
    const reach = Math.max(...ends, stacks.length > 2 ? sum(ends) / 2 + BULGE : 0, rowOf(cards) / 2);
    const width = gaps + sum(stacks.map((stack) => stackWidth(stack, cards)));
    return Math.min(1, roomWidth / width, roomHeight / (head(cards) + 2 * reach + FOOT + below));
  };
  const cards =
    fitOf("full") === 1 ? "full" : fitOf("tight") >= Math.min(CARDS_SCALE_MIN, fitOf("none")) ? "tight" : "none";
  const scale = fitOf(cards);
  const [width, height] = [roomWidth / scale, roomHeight / scale - below];
  const spare = (width - gaps - sum(stacks.map((stack) => stackWidth(stack, cards)))) / stacks.length;
  const middle = (head(cards) + height - FOOT) / 2;
  const offsets = offsetsOf(stacks, Math.min(REACH_MAX, middle - head(cards)), rowOf(cards));

  const places = new Map<string, Place>();
  let left = MARGIN;
  const frames = groups.map(({ name }): ZoneFrame => {
    const start = left;
    for (const [at, stack] of stacks.entries()) {
      if (stack.zone !== name) continue;
      const own = stackWidth(stack, cards) + spare;
      // Cards face outward, and a member between the ends is as near to the center of its stack as its card allows.
      const side = at < stacks.length / 2 ? "left" : "right";
      const isEnd = at === 0 || at === stacks.length - 1;
      const free = isEnd ? spare / 2 : Math.min(0.8 * spare, (spare + CARD_WIDTHS[cards]) / 2);
      stack.hosts.forEach((host, row) => {
        const inset = free + PADDING + NODE_RADIUS + (stack.hosts.length > 2 && row === 1 ? BULGE : 0);
        places.set(host, {
          x: side === "left" ? left + own - inset : left + inset,
          y: middle + offsets[at]![row]!,
          side,
        });
      });
      left += own;
    }
    left += ZONE_GAP;
    return { zone: name, x: start, y: 0, width: left - ZONE_GAP - start, height: height - 2 };
  });
  return { scale, width, height, places, cards, frames };
}

/** @param groups from `hostGroupsOf` @param below the room for the latencies */
export function layOutRing(groups: readonly Zone[], width: number, height: number, below = 0): RingLayout {
  const [first = { name: "", hosts: [] }] = groups;
  if (groups.length > 1) return zoneColumns(groups, Math.max(1, width), Math.max(1, height), below);
  return first.name === "" ? plainRing(first.hosts, width, height) : framedRing(first, width, height);
}
