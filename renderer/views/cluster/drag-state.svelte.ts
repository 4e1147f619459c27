/**
 * Dragging members away from the ring. The drop position determines the partition: alone, with other dragged members,
 * or back with the rest. Only positions are stored here. The lab stores the link cuts, and a member returns to the ring
 * when they are healed.
 */
import type { ActiveFault } from "../../../core/contract/faults/state.ts";
import { HOME, sideAt, sidesOf } from "../../derive/partition.ts";
import { draggedPlace, type Place, type Point } from "./geometry.ts";

/** A pointer movement below this distance is a click, in px. */
const STILL = 6;
/** By this time a requested cut has been observed, or was undone before it could be. */
const SETTLE_MS = 3000;

export interface DraggedMember {
  readonly host: string;
  readonly at: Point;
  /** The partition that the member would join if it were dropped now. */
  readonly side: readonly string[];
  readonly home: boolean;
}

export class DragState {
  /** Each dragged host's offset from its position on the ring. */
  #moved = $state.raw<ReadonlyMap<string, Point>>(new Map());
  carried = $state.raw<DraggedMember | null>(null);
  #homes: ReadonlyMap<string, Place> = new Map();
  #from: Point | null = null;
  /** Hosts that were dropped, but whose cuts have not been observed yet. */
  #pending = $state.raw<ReadonlySet<string>>(new Set());

  /** The positions of all members, with dragged members kept inside the box. */
  places(homes: ReadonlyMap<string, Place>, width: number, height: number): ReadonlyMap<string, Place> {
    this.#homes = homes;
    const { carried } = this;
    return new Map(
      [...homes].map(([host, home]): [string, Place] => {
        const moved = this.#moved.get(host);
        const at =
          carried?.host === host
            ? carried.at
            : moved === undefined
              ? home
              : { x: home.x + moved.x, y: home.y + moved.y };
        return [host, at === home ? home : draggedPlace(at, width, height)];
      }),
    );
  }

  /** @param at the pointer's position */
  press(at: Point): void {
    this.#from = at;
  }

  /** Returns true while a member is being dragged. */
  drag(host: string, at: Point): boolean {
    const home = this.#homes.get(host);
    if (this.#from === null || home === undefined) return false;
    const [dx, dy] = [at.x - this.#from.x, at.y - this.#from.y];
    if (this.carried === null && Math.hypot(dx, dy) < STILL) return false;
    const moved = this.#moved.get(host) ?? { x: 0, y: 0 };
    const place = { x: home.x + moved.x + dx, y: home.y + moved.y + dy };
    this.carried = {
      host,
      at: place,
      side: sideAt(host, place, this.#homes, this.#awayPlaces(host)),
      home: Math.hypot(place.x - home.x, place.y - home.y) < HOME,
    };
    return true;
  }

  /** Finishes the drag. Returns the member with its new partition, or null if none was being dragged. */
  drop(): DraggedMember | null {
    const { carried } = this;
    this.#from = null;
    this.carried = null;
    if (carried === null) return null;
    const home = this.#homes.get(carried.host);
    const moved = new Map(this.#moved);
    if (carried.home || home === undefined) moved.delete(carried.host);
    else moved.set(carried.host, { x: carried.at.x - home.x, y: carried.at.y - home.y });
    this.#moved = moved;
    if (moved.has(carried.host)) {
      this.#pending = new Set([...this.#pending, carried.host]);
      setTimeout(() => this.#settle([carried.host]), SETTLE_MS);
    }
    return carried;
  }

  /** Returns a member to the ring after its partition request failed. */
  home(host: string): void {
    this.#moved = new Map([...this.#moved].filter(([one]) => one !== host));
  }

  /** Cancels the drag. */
  cancel(): void {
    this.#from = null;
    this.carried = null;
  }

  isAway(host: string): boolean {
    return this.#moved.has(host);
  }

  /** Returns to the ring each member that can reach it again, regardless of how the cut was healed. */
  follow(hosts: readonly string[], faults: readonly ActiveFault[], connected: boolean): void {
    if (this.#moved.size === 0 || !connected) return;
    const onRing = sidesOf(hosts, faults)
      .filter((side) => side.some((host) => !this.#moved.has(host)))
      .flat();
    this.#settle([...this.#pending].filter((host) => !onRing.includes(host)));
    // For pending hosts, the partition command is still in flight.
    const back = [...this.#moved.keys()].filter((host) => onRing.includes(host) && !this.#pending.has(host));
    if (back.length === 0) return;
    const moved = new Map(this.#moved);
    for (const host of back) moved.delete(host);
    this.#moved = moved;
  }

  #settle(hosts: readonly string[]): void {
    if (hosts.some((host) => this.#pending.has(host)))
      this.#pending = new Set([...this.#pending].filter((host) => !hosts.includes(host)));
  }

  #awayPlaces(but: string): ReadonlyMap<string, Point> {
    const away = new Map<string, Point>();
    for (const [host, moved] of this.#moved) {
      const home = this.#homes.get(host);
      if (host !== but && home !== undefined) away.set(host, { x: home.x + moved.x, y: home.y + moved.y });
    }
    return away;
  }
}
