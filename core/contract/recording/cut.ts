/** Prepares a recording for saving: trims it to the selected period and redacts what the user omits. Pure. */
import type { ControlPlaneView, HeldWatchEvent, ObjectLabel } from "../control-plane/state.ts";
import type { RecordedFrame, Segment } from "./state.ts";
import type { Omission } from "./facts.ts";
import type { RecordedChange } from "../changes.ts";
import { Replay } from "./replay.ts";
import type { LabState } from "../state.ts";
import type { LogEntryView, StepModeView } from "../raft/state.ts";
import type { TimelineEvent } from "../timeline/state.ts";

/** Trims a segment to a period. The new key frame is computed by replaying the frames before `from`. */
export function cutSegment(segment: Segment, from: number, to: number): Segment {
  if (from <= segment.key.at) return { key: segment.key, frames: segment.frames.filter((frame) => frame.at <= to) };
  const replay = new Replay(segment);
  replay.moveTo(from);
  return {
    key: { ...segment.key, at: from, state: replay.state, terminals: replay.terminals, views: replay.views },
    frames: replay.rest.filter((frame) => frame.at <= to),
  };
}

/** Redacts all segments of one file consistently: the same key always gets the same number. */
export class Redactor {
  private readonly numbers = new Map<string, string>();
  private readonly withoutTerminals: boolean;
  private readonly withoutKeys: boolean;

  constructor(leftOut: readonly Omission[]) {
    this.withoutTerminals = leftOut.includes("terminals");
    this.withoutKeys = leftOut.includes("keys");
  }

  segment({ key, frames }: Segment): Segment {
    return {
      key: {
        at: key.at,
        state: this.state(key.state),
        terminals: this.withoutTerminals || this.withoutKeys ? {} : key.terminals,
        // every row of the watchers and leases contains keys
        ...(key.views !== undefined && { views: this.withoutKeys ? { ...key.views, watching: {} } : key.views }),
        ...(key.answers !== undefined && {
          answers: {
            ...key.answers,
            ways: key.answers.ways.map((way) => (this.withoutKeys ? { ...way, key: this.number(way.key) } : way)),
          },
        }),
      },
      frames: frames.map((frame) => this.frame(frame)).filter((frame) => frame.changes.length > 0),
    };
  }

  private frame({ at, changes }: RecordedFrame): RecordedFrame {
    return { at, changes: changes.flatMap((change) => this.change(change)) };
  }

  private change(change: RecordedChange): RecordedChange[] {
    switch (change.type) {
      // typed commands contain keys too
      case "terminal.output":
        return this.withoutTerminals || this.withoutKeys ? [] : [change];
      case "watching":
        return this.withoutKeys ? [] : [change];
      case "timeline":
        return [{ ...change, events: change.events.map((event) => this.event(event)) }];
      case "log":
        return [{ ...change, appended: change.appended.map((entry) => this.entry(entry)) }];
      case "mail":
        return [{ ...change, mail: this.mail(change.mail) }];
      case "control-plane":
        return [{ ...change, changed: this.controlPlane(change.changed) }];
      case "traffic":
        return this.withoutKeys
          ? [{ ...change, marks: change.marks.map((mark) => ({ ...mark, name: this.number(mark.name) })) }]
          : [change];
      default:
        return [change];
    }
  }

  private state(state: LabState): LabState {
    return {
      ...state,
      timeline: state.timeline.map((event) => this.event(event)),
      logs: state.logs.map((log) => ({
        ...log,
        entries: log.entries.map((entry) => this.entry(entry)),
        overwritten: log.overwritten.map((entry) => this.entry(entry)),
      })),
      mail: this.mail(state.mail),
      ...(state.controlPlane && { controlPlane: this.controlPlane(state.controlPlane) }),
    };
  }

  private event(event: TimelineEvent): TimelineEvent {
    return event.kind === "command" && (this.withoutTerminals || this.withoutKeys)
      ? { ...event, text: "a command" }
      : event;
  }

  private mail(mail: StepModeView): StepModeView {
    if (!this.withoutKeys) return mail;
    return {
      ...mail,
      letters: mail.letters.map((heldMessage) => ({
        ...heldMessage,
        entries: heldMessage.entries.map((entry) => ({ ...entry, key: this.number(entry.key) })),
      })),
    };
  }

  /** An object's key in etcd consists of its namespace and its name. A component's Lease has the name of its program or host. */
  private controlPlane<View extends Partial<ControlPlaneView>>(view: View): View {
    if (!this.withoutKeys) return view;
    const { leases, step, stored, running, story } = view;
    const named = <Named extends { readonly name: string }>(one: Named): Named => ({
      ...one,
      name: this.number(one.name),
      ...("namespace" in one && { namespace: this.number(String(one.namespace)) }),
    });
    const steps = story?.steps.map((one) => ({
      ...one,
      names: one.names.map((name) => this.number(name)),
      ...(one.namespace !== undefined && { namespace: this.number(one.namespace) }),
    }));
    const label = ({ kind, namespace, name }: ObjectLabel): ObjectLabel => ({
      kind,
      namespace: this.number(namespace),
      name: this.number(name),
    });
    const event = (held: HeldWatchEvent): HeldWatchEvent => ({ ...held, object: label(held.object) });
    const delivered = step?.delivered.map((one) => ({
      ...one,
      event: event(one.event),
      reconciliations: one.reconciliations.map(({ object, writes, ...rest }) => ({
        ...rest,
        object: label(object),
        writes: writes.map((write) => ({ ...write, object: label(write.object), error: write.error && "an error" })),
      })),
    }));
    return {
      ...view,
      ...(stored && {
        // The scheduler's message can name a claim.
        stored: {
          ...stored,
          workloads: stored.workloads.map(named),
          pods: stored.pods.map((pod) => ({ ...named(pod), reason: "" })),
          ...(stored.unlisted && {
            unlisted: stored.unlisted.map((group) => ({ ...group, pod: { ...named(group.pod), reason: "" } })),
          }),
        },
      }),
      ...(running && { running: running.map(named) }),
      ...(story && { story: { ...story, steps } }),
      ...(leases && { leases: leases.filter(({ holderAt }) => holderAt !== null) }),
      ...(step && { step: { ...step, held: step.held.map(event), delivered } }),
    };
  }

  private entry(entry: LogEntryView): LogEntryView {
    return this.withoutKeys ? { ...entry, key: this.number(entry.key) } : entry;
  }

  private number(key: string): string {
    if (key === "") return "";
    let number = this.numbers.get(key);
    if (number === undefined) this.numbers.set(key, (number = `key-${this.numbers.size + 1}`));
    return number;
  }
}
