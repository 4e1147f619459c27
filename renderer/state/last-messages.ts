/** The last messages between members, for whoever wants to know what one of them was. */
import type { MessageMark } from "../../core/contract/state.ts";
import type { LabStore } from "./lab.svelte.ts";

const KEPT = 400;
/** before one that is looked at, and after it */
const NEIGHBOURS = 6;

/** Heartbeats and empty appends come ten times a second and say only that somebody is there. */
const tells = (mark: MessageMark): boolean =>
  !mark.type.startsWith("MsgHeartbeat") && (mark.type !== "MsgApp" || mark.entries > 0 || mark.outcome === "dropped");

export class LastMessages {
  #marks: readonly MessageMark[] = [];

  constructor(lab: LabStore) {
    lab.on("messages", ({ marks }) => (this.#marks = [...this.#marks, ...marks].slice(-KEPT)));
  }

  get newest(): MessageMark | undefined {
    return this.#marks.findLast(tells) ?? this.#marks.at(-1);
  }

  /** What the same two said to each other just before and after, in order of time. */
  around(mark: MessageMark): readonly MessageMark[] {
    const ends = [mark.from, mark.to];
    const between = this.#marks
      .filter((one) => one.id === mark.id || (tells(one) && ends.includes(one.from) && ends.includes(one.to)))
      .sort((a, b) => a.at - b.at || a.id - b.id);
    const place = between.findIndex((one) => one.id === mark.id);
    return place < 0 ? [mark] : between.slice(Math.max(0, place - NEIGHBOURS), place + NEIGHBOURS + 1);
  }
}
