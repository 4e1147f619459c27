/** Builds timeline events from the members' reports and the lab's own actions. */
import type { TimelineEventRecord } from "../../base/probe/records.ts";
import type { TimelineEvent } from "../../contract/timeline/state.ts";

type Look = readonly [kind: TimelineEvent["kind"], tone: TimelineEvent["tone"]];

const LOOKS: Readonly<Record<TimelineEventRecord["what"], Look>> = {
  started: ["process", "plain"],
  ready: ["process", "good"],
  campaign: ["election", "plain"],
  "leader-elected": ["leader", "good"],
  "leader-followed": ["election", "plain"],
  "leader-lost": ["leader", "warn"],
  "hands-over": ["election", "plain"],
  "stepped-down": ["leader", "warn"],
  "snapshot-saved": ["snapshot", "plain"],
  "snapshot-sent": ["snapshot", "plain"],
  "snapshot-received": ["snapshot", "plain"],
  compacted: ["storage", "plain"],
  defragmented: ["storage", "plain"],
  "alarm-raised": ["alarm", "bad"],
  "alarm-disarmed": ["alarm", "good"],
  "auth-turned": ["note", "plain"],
  "member-added": ["membership", "plain"],
  "member-removed": ["membership", "warn"],
  "member-promoted": ["membership", "good"],
  "peer-active": ["process", "plain"],
  "peer-inactive": ["process", "warn"],
  "slow-fsync": ["storage", "warn"],
  stopping: ["process", "plain"],
  failed: ["process", "bad"],
};

const MEMBER_ID = /\b[0-9a-f]{12,16}\b/g;

/** Translates the IDs and paths that members use into the names that users know. */
export interface LabNames {
  /** the host whose member currently has this ID; undefined if there is none */
  hostOf(id: string): string | undefined;
  /** replaces real paths with the paths on that host */
  shownOn(host: string, text: string): string;
}

export class Timeline {
  private nextId: number;

  /** @param firstId greater than all IDs from earlier runs of the lab */
  constructor(
    firstId: number,
    private readonly report: (event: TimelineEvent) => void,
    private readonly names: LabNames,
  ) {
    this.nextId = firstId;
  }

  happened(host: string, record: TimelineEventRecord): void {
    const [kind, tone] = LOOKS[record.what];
    // resolve member IDs now, because they change with a restore
    const text = this.names.shownOn(host, record.text).replace(MEMBER_ID, (id) => this.names.hostOf(id) ?? id);
    this.add({ at: record.at, host, kind, term: record.term, text, tone, what: record.what, peer: record.peer ?? "" });
  }

  renumbered(events: readonly TimelineEvent[]): TimelineEvent[] {
    return events.map((event) => ({ ...event, id: this.nextId++ }));
  }

  add(event: Omit<TimelineEvent, "id">): void {
    this.report({ id: this.nextId++, ...event });
  }
}
