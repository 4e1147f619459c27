/** Reduces one member's records in one file to a summary of bounded size. */
import { attributeCrashes } from "./crashes.ts";
import { type Facts, factsOf, topicOf } from "./facts.ts";
import type { LoggedError } from "./last-errors.ts";
import { isFromOutside } from "./match.ts";
import type { Message } from "./messages.ts";
import type { Sign } from "./platform.ts";
import { isEvent, isExitLine, isFatal, type Meaning } from "./problems.ts";
import { componentAt } from "./pod-logs.ts";
import { type Program, programOf } from "./programs.ts";
import { clockOf, timeOf } from "./reading/fields.ts";
import type { LogRecord } from "./reading/records.ts";
import { evidenceText } from "./redaction.ts";

/** This many occurrences of a message are kept at each end of the log. It is also what counts as repeated. */
export const REPEATS = 3;
/** Beyond this, peers are no longer distinguished. */
const TOPICS_MAX = 32;
/** At each end of the log. */
const EVENTS_MAX = 60;

/** One occurrence of a message. */
export interface Hit {
  readonly means: Meaning;
  readonly message: Message;
  /** A program that uses or watches etcd wrote it. */
  readonly outside: boolean;
  /** if the record, its prefix or its path shows it */
  readonly writer?: Program | undefined;
  readonly file: string;
  readonly line: number;
  /** redacted */
  readonly text: string;
  /** see `topicOf` */
  readonly topic: string;
  /** Grows with time within a file, also if the newest line comes first. */
  readonly order: number;
  /** Differs between two hits of a file if etcd started between them. */
  readonly run: number;
  /** see `clockOf` and `timeOf`; a record without a time has that of the one before it */
  readonly clock: number | undefined;
  readonly time: number | undefined;
}

/** The occurrences of one message about one topic. */
export interface Tally {
  readonly message: Message;
  readonly count: number;
  /** the first and the last few, oldest first */
  readonly hits: readonly Hit[];
}

export interface MemberLog {
  readonly file: string;
  /** the host or pod; "" if the lines do not show it */
  readonly source: string;
  readonly lines: number;
  readonly facts: Facts;
  /** what its file shows of the platform */
  readonly signs: ReadonlySet<Sign>;
  /** whose lines its file has */
  readonly programs: ReadonlySet<Program>;
  readonly tallies: readonly Tally[];
  /** those of its file; only the first log of a file has them */
  readonly errors?: readonly LoggedError[];
  readonly events: readonly { readonly hit: Hit; readonly count: number }[];
}

/** Whether it says anything about etcd or a control plane. Among many files, most do not. */
export function isRecognized({ file, tallies, programs }: MemberLog): boolean {
  const isKnownProgram = componentAt(file) !== undefined || [...programs].some((program) => program !== "kubernetes");
  return tallies.some(({ message }) => isKnownProgram || !isExitLine(message.means));
}

/** A component's log counts even without a known message, because the report quotes its last errors. */
export const isRelevant = (log: MemberLog): boolean => isRecognized(log) || componentAt(log.file) !== undefined;

interface Occurrence {
  readonly message: Message;
  readonly record: LogRecord;
  /** the last record that had a time */
  readonly dated: LogRecord | undefined;
  readonly topic: string;
  readonly order: number;
  readonly run: number;
}

/** The first and the last items of a sequence. */
class Ends<T> {
  count = 0;
  readonly items: T[] = [];

  constructor(private readonly size: number) {}

  add(item: T): void {
    this.count++;
    if (this.items.push(item) > 2 * this.size) this.items.splice(this.size, 1);
  }
}

export class MemberLogBuilder {
  lines = 0;
  private readonly tallies = new Map<Message, Map<string, Ends<Occurrence>>>();
  private readonly events = new Ends<{ readonly first: Occurrence; count: number }>(EVENTS_MAX);
  private run = 0;
  private dated: LogRecord | undefined;
  private clock: number | undefined;
  private readonly steps = { forward: 0, backward: 0 };

  constructor(
    private readonly file: string,
    private readonly source: string,
  ) {}

  add(record: LogRecord, message: Message, order: number, found = topicIn(record, message)): void {
    this.noteTime(record);
    // etcd can reject its flags before it logs anything else.
    if (message.means === "process-started" || message.means === "invalid-configuration") this.run++;
    const topics = this.tallies.get(message) ?? new Map<string, Ends<Occurrence>>();
    const topic = topics.size < TOPICS_MAX || topics.has(found) ? found : "";
    if (!topics.has(topic)) this.tallies.set(message, topics.set(topic, new Ends(REPEATS)));
    const occurrence = { message, record, dated: this.dated, topic, order, run: this.run };
    topics.get(topic)!.add(occurrence);
    if (!isEvent(message.means)) return;
    const last = this.events.items.at(-1);
    if (last?.first.message === message) last.count++;
    else this.events.add({ first: occurrence, count: 1 });
  }

  finish(signs: ReadonlySet<Sign>, programs: ReadonlySet<Program>): MemberLog {
    // `journalctl --reverse` and log viewers put the newest line first.
    const direction = this.steps.backward > 2 * this.steps.forward ? -1 : 1;
    const sorted = (items: Occurrence[]): Occurrence[] => items.sort((a, b) => direction * (a.order - b.order));
    const all = [...this.tallies.values()].flatMap((topics) => [...topics.values()]);
    return {
      file: this.file,
      source: structuredClone(this.source),
      lines: this.lines,
      facts: structuredClone(newestFacts(sorted(all.flatMap(({ items }) => items)))),
      signs,
      programs,
      tallies: attributeCrashes(
        all.map(({ count, items }) => ({
          message: items[0]!.message,
          count,
          hits: sorted(items).map((item) => this.hitOf(item, direction)),
        })),
      ),
      events: this.events.items.map(({ first, count }) => ({ hit: this.hitOf(first, direction), count })),
    };
  }

  private noteTime(record: LogRecord): void {
    const clock = clockOf(record);
    if (clock === undefined) return;
    if (this.clock !== undefined && clock !== this.clock) this.steps[clock > this.clock ? "forward" : "backward"]++;
    this.clock = clock;
    this.dated = record;
  }

  /** A clone, because a substring would keep its whole chunk of the file in memory. */
  private hitOf({ message, record, dated, topic, order, run }: Occurrence, direction: number): Hit {
    const copy = structuredClone({
      file: this.file,
      line: record.line,
      text: message.shownAs ?? evidenceText(record.text),
      topic,
      order: direction * order,
      run,
      clock: dated && clockOf(dated),
      time: dated && timeOf(dated),
    });
    return {
      ...copy,
      means: message.means,
      message,
      outside: isFromOutside(message, record),
      writer: programOf(record),
    };
  }
}

function topicIn({ text }: LogRecord, { topic }: Message): string {
  return topic === undefined ? topicOf(text) : (topic.exec(text)?.slice(1).findLast(Boolean) ?? "");
}

const DESCRIPTIONS: readonly Meaning[] = [
  "settings",
  "process-started",
  "started-empty",
  "resumed",
  "forced-new-cluster",
];

/** Records with requests are left out, because a user's key could imitate a setting. */
function newestFacts(occurrences: readonly Occurrence[]): Facts {
  let facts: Facts = {};
  for (const {
    message: { means },
    record: { text, program },
  } of occurrences) {
    if (program === "k3s" || program === "rke2") facts = { ...facts, distribution: program };
    const describesMember = DESCRIPTIONS.includes(means) || isFatal(means);
    if (describesMember || text.includes('"local-member-id"')) facts = { ...facts, ...factsOf(text) };
  }
  return facts;
}
