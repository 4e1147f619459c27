/**
 * Hides the cause of a problem while a learner looks for it. The changes are filtered before they reach the lab's
 * state, so no window, rewind or saved recording has them.
 */
import type { Clock } from "../../base/platform/clock.ts";
import { CommandError } from "../../contract/backend.ts";
import type { Change } from "../../contract/changes.ts";
import { reduce } from "../../contract/reduce.ts";
import type { LabState } from "../../contract/state.ts";
import type { ActiveFault } from "../../contract/faults/state.ts";
import type { RaftRequestTrace } from "../../contract/raft/state.ts";
import type { TimelineEvent } from "../../contract/timeline/state.ts";
import type { Recorder } from "../recording/recorder.ts";
import type { ChangeFeed } from "./change-feed.ts";
import { isVisible, redactChange, redactTrace } from "./redact.ts";
import type { Timeline } from "./timeline.ts";

/** Subcommands of `fault` that neither show nor change a hidden fault. */
const HARMLESS = ["kill", "pause", "resume", "power-off", "slow-motion"];

interface Concealed {
  /** wall ms */
  readonly since: number;
  readonly allowed: readonly string[];
  /** the unfiltered state */
  actual: LabState;
}

export class Concealment {
  /** Lets the picture drop the story of the drill's setup. */
  onBegin: () => void = () => undefined;
  private concealed: Concealed | undefined;

  constructor(
    private readonly clock: Clock,
    private readonly feed: ChangeFeed,
    private readonly timeline: Timeline,
    private readonly recorder: Recorder,
  ) {}

  get isActive(): boolean {
    return this.concealed !== undefined;
  }

  /** What happened before this time (wall ms) is hidden; 0 if nothing is. */
  get since(): number {
    return this.concealed?.since ?? 0;
  }

  /**
   * Hides what has happened so far, and the causes of what happens from now on.
   * @param allowed further subcommands of `fault` that keep working
   */
  begin(allowed: readonly string[]): void {
    if (this.concealed !== undefined) return;
    const { state } = this.feed.snapshot();
    const concealed: Concealed = { since: this.clock.now(), allowed: [...HARMLESS, ...allowed], actual: state };
    this.concealed = concealed;
    // the time strip needs the election that began the current term
    const election = state.timeline.filter(({ what }) => what === "leader-elected").slice(-1);
    this.feed.restate(
      [...changesOf(state).map((change) => redactChange(change, concealed.since)), this.replacedTimeline(election)],
      (change) => {
        if (change.type !== "log") concealed.actual = reduce(concealed.actual, change);
        const redacted = redactChange(change, concealed.since);
        return redacted.type === "timeline" && redacted.events.length === 0 ? [] : [redacted];
      },
    );
    this.onBegin();
    this.feed.flush();
    this.recorder.restart();
  }

  /** Shows everything, including the events that were hidden. */
  end(): void {
    if (this.concealed === undefined) return;
    this.feed.flush();
    const { lab, ...actual } = this.concealed.actual;
    const { concealed: _, ...revealed } = lab;
    this.concealed = undefined;
    this.feed.restate([...changesOf({ ...actual, lab: revealed }), this.replacedTimeline(actual.timeline)]);
  }

  shows(fault: ActiveFault): boolean {
    return this.concealed === undefined || isVisible(fault, this.concealed.since);
  }

  trace(trace: RaftRequestTrace): RaftRequestTrace {
    return this.concealed === undefined ? trace : redactTrace(trace);
  }

  /** @param subcommand of `fault`; "" for an operation of the UI @throws CommandError */
  checkAllowed(subcommand = ""): void {
    if (this.concealed?.allowed.includes(subcommand) === false)
      throw new CommandError("failed", "not available while the drill hides its faults");
  }

  /** The events get new IDs, because IDs must ascend throughout a recording. */
  private replacedTimeline(events: readonly TimelineEvent[]): Change {
    return { type: "timeline", events: this.timeline.renumbered(events), replaces: true };
  }
}

/** The parts of the state that are filtered, except for the timeline. */
function changesOf({ lab, members, faults, services }: LabState): Change[] {
  return [
    { type: "lab", lab },
    ...members.map((member): Change => ({ type: "member", member })),
    { type: "faults", faults },
    { type: "services", services },
  ];
}
