/**
 * Everything that a lab observes: its state and changes, the timeline, request traces, member metrics, and the
 * recording.
 */
import type { Clock } from "../../base/platform/clock.ts";
import type { MetersRecord } from "../../base/probe/records.ts";
import { type RecordedReplies, SAMPLES_RECORDED, TRACES_RECORDED } from "../../contract/recording/state.ts";
import type { LabState } from "../../contract/state.ts";
import type { TimelineEvent } from "../../contract/timeline/state.ts";
import type { LabHistory } from "../history/lab-history.ts";
import { MeterHistory } from "../member-page/meter-history.ts";
import { packQuickly } from "../recording/pack-quickly.ts";
import { Recorder } from "../recording/recorder.ts";
import { ChangeFeed } from "./change-feed.ts";
import { Concealment } from "./concealment.ts";
import { RaftRequestTraces } from "./request-traces.ts";
import { type LabNames, Timeline } from "./timeline.ts";

/** A timeline event, before it gets its ID, time and term. */
export type TimelineNote = Pick<TimelineEvent, "host" | "kind" | "text" | "tone"> &
  Partial<Pick<TimelineEvent, "what" | "peer" | "hosts" | "peers">>;

interface KnownHosts extends LabNames {
  /** the term of that host's member; 0 if it has none or the host does not exist */
  termOn(host: string): number;
}

export class Observation {
  readonly feed: ChangeFeed;
  readonly timeline: Timeline;
  readonly ways = new RaftRequestTraces();
  /** records the last minutes */
  readonly recorder: Recorder;
  readonly concealment: Concealment;
  private readonly meters = new Map<string, MeterHistory>();

  constructor(
    private readonly clock: Clock,
    begin: LabState,
    private readonly hosts: KnownHosts,
    history?: LabHistory,
  ) {
    const timeline = history?.timeline() ?? begin.timeline;
    this.feed = new ChangeFeed(clock, { ...begin, timeline });
    this.timeline = new Timeline((timeline.at(-1)?.id ?? 0) + 1, (event) => this.feed.event(event), hosts);
    this.recorder = new Recorder(
      { clock, state: () => this.feed.state, answers: () => this.answers(), pack: packQuickly, sink: history },
      history?.earlier.splice(0),
    );
    this.feed.record((frame) => this.recorder.take(frame));
    this.concealment = new Concealment(clock, this.feed, this.timeline, this.recorder);
  }

  note(event: TimelineNote): void {
    this.timeline.add({ at: this.clock.now(), term: this.hosts.termOn(event.host), what: "", peer: "", ...event });
  }

  metersOf(host: string): MeterHistory {
    let history = this.meters.get(host);
    if (history === undefined) this.meters.set(host, (history = new MeterHistory()));
    return history;
  }

  measured(host: string, record: MetersRecord): void {
    // resolve member IDs now, because they change with a restore
    const peers = Object.entries(record.roundTrip).map(
      ([id, totals]) => [this.hosts.hostOf(id) ?? id, totals] as const,
    );
    const sample = this.metersOf(host).add({ ...record, roundTrip: Object.fromEntries(peers) });
    if (sample !== undefined) this.feed.pass({ type: "meters", host, sample });
  }

  /** The data that the UI gets on request rather than as changes, which a recording must include separately. */
  private answers(): RecordedReplies {
    return {
      ways: this.ways.latest(TRACES_RECORDED).map((trace) => this.concealment.trace(trace)),
      samples: Object.fromEntries(
        [...this.meters].map(([host, history]) => [host, history.list().slice(-SAMPLES_RECORDED)]),
      ),
    };
  }

  close(): void {
    this.feed.stop();
    this.recorder.stop();
  }
}
