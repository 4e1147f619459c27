/** The most recent Raft messages, for the message panel. */
import type { MessageMark } from "../../core/contract/raft/state.ts";
import type { LabStore } from "./lab.svelte.ts";

const KEPT = 400;
/** How many messages are listed before and after the selected one. */
const NEIGHBORS = 6;

/** Heartbeats and empty appends arrive ten times a second and only show that a member is alive. */
const isSignificant = (mark: MessageMark): boolean =>
  !mark.type.startsWith("MsgHeartbeat") && (mark.type !== "MsgApp" || mark.entries > 0 || mark.outcome === "dropped");

export class LastMessages {
  #marks: readonly MessageMark[] = [];

  constructor(lab: LabStore) {
    lab.on("messages", ({ marks }) => (this.#marks = [...this.#marks, ...marks].slice(-KEPT)));
  }

  get newest(): MessageMark | undefined {
    return this.#marks.findLast(isSignificant) ?? this.#marks.at(-1);
  }

  /** The neighboring messages between the same two members, in time order. */
  around(mark: MessageMark): readonly MessageMark[] {
    const ends = [mark.from, mark.to];
    const between = this.#marks
      .filter((one) => one.id === mark.id || (isSignificant(one) && ends.includes(one.from) && ends.includes(one.to)))
      .sort((a, b) => a.at - b.at || a.id - b.id);
    const place = between.findIndex((one) => one.id === mark.id);
    return place < 0 ? [mark] : between.slice(Math.max(0, place - NEIGHBORS), place + NEIGHBORS + 1);
  }
}
