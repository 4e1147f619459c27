/**
 * The lab's side of step mode: tracks the held Raft messages in the order sent, until the user delivers or drops them.
 * The members hold the messages; this class has only their descriptions.
 */
import type { LabMessage } from "../../base/probe/channel.ts";
import type { HeldMessageRecord } from "../../base/probe/records.ts";
import { CommandError } from "../../contract/backend.ts";
import type { StepModeView, HeldMessageView } from "../../contract/raft/state.ts";

/** The lab-wide ID of a held message: host/number. */
function idOf(host: string, heldMessage: number): string {
  return `${host}/${heldMessage}`;
}

export interface StepModeOptions {
  readonly hosts: readonly string[];
  /** sends to the host's member, if it is listening */
  readonly send: (host: string, word: LabMessage) => void;
  readonly onChange: (mail: StepModeView) => void;
}

export class StepMode {
  private stepping = false;
  private readonly letters = new Map<string, HeldMessageView>();

  constructor(private readonly options: StepModeOptions) {}

  view(): StepModeView {
    return { stepping: this.stepping, letters: [...this.letters.values()] };
  }

  /** On: pauses Raft's timers and holds messages on all members. Off: releases all held messages. */
  step(on: boolean): void {
    this.stepping = on;
    for (const host of this.options.hosts) this.brief(host);
    this.changed();
  }

  /** Sends the current mode to a member, such as one that has just started. */
  brief(host: string): void {
    this.options.send(host, { type: "step", on: this.stepping });
  }

  /** Handles a member's report of a held message. */
  accept(host: string, record: HeldMessageRecord): void {
    const {
      letter: heldMessage,
      fate,
      at,
      type,
      to,
      term,
      logTerm,
      index,
      entries,
      entryCount,
      commit,
      reject,
    } = record;
    const id = idOf(host, heldMessage);
    if (fate === "waiting")
      this.letters.set(id, { id, at, from: host, to, type, term, logTerm, index, entries, entryCount, commit, reject });
    else this.letters.delete(id);
    this.changed();
  }

  /** The member's process has exited, so its held messages are lost. */
  lost(host: string): void {
    for (const heldMessage of [...this.letters.values()])
      if (heldMessage.from === host) this.letters.delete(heldMessage.id);
    this.changed();
  }

  holds(id: string): boolean {
    return this.letters.has(id);
  }

  /** Delivers or drops messages in the given order. @throws CommandError if one of them is not held */
  settle(ids: readonly string[], fate: "delivered" | "dropped"): void {
    const wanted = ids.map((id) => this.letters.get(id) ?? unknown(id));
    for (const { id, from } of wanted)
      this.options.send(from, { type: "letters", letters: [Number(id.slice(from.length + 1))], fate });
  }

  /** Advances Raft's clock by `count` ticks on one member, or on all (host ""). */
  ticks(host: string, count: number | "timer"): void {
    if (!this.stepping) throw new CommandError("failed", "cannot advance Raft's clock: step mode is off");
    for (const one of host === "" ? this.options.hosts : [host]) this.options.send(one, { type: "ticks", count });
  }

  private changed(): void {
    this.options.onChange(this.view());
  }
}

function unknown(id: string): never {
  throw new CommandError("failed", `message ${id} is not held`);
}
