/** Searches a history that has been listed once, and gives its histogram and its rows a page at a time. */
import { isDeepStrictEqual } from "node:util";
import type { HistoryChange, HistoryEntry, HistoryPoint, HistoryReport } from "../../../contract/backups/history.ts";
import type {
  TimelineOverview,
  TimelineRow,
  TimelineSearch,
  TimelineSpan,
} from "../../../contract/backups/timeline.ts";
import { checkpoint, type Task } from "../../etcd-files/index.ts";
import { isDeletion } from "./cascades.ts";
import { barsOver } from "./histogram.ts";
import { type ObjectStore, wordMatcher } from "../../backup/index.ts";

interface Match {
  /** its position among all changes, so those of its cascade have the next IDs */
  readonly id: number;
  readonly change: HistoryChange;
  readonly cascade: readonly HistoryChange[];
  /** on the axis */
  readonly position: number;
}

export interface RowsWanted {
  /** the IDs of the rows whose cascades are listed below them */
  readonly expanded: readonly number[];
  readonly from: number;
  readonly limit: number;
}

type Search = Omit<TimelineSearch, "routine">;

const namespaceOf = ({ resource, namespace, name }: HistoryChange): string =>
  resource === "namespaces" ? name : namespace;
const isIn = (span: TimelineSpan | null, { position }: Match): boolean =>
  span === null || (position >= span.start && position < span.end);

export class ChangeTimeline {
  private readonly axis: TimelineOverview["axis"];
  private readonly namespaces: readonly string[];
  /** Of all changes, so that a filter does not move the bars. If clocks differ, times do not always grow. */
  private readonly extent: TimelineSpan;
  /** The view asks for one page and one span at a time. */
  private last: { readonly filter: Omit<Search, "span">; readonly matches: readonly Match[] } | undefined;

  constructor(
    private readonly report: Omit<HistoryReport, "backup">,
    private readonly types: Pick<ObjectStore, "resource">,
  ) {
    this.axis = report.reach.to.time === null ? "revision" : "time";
    const namespaces = new Set<string>();
    const ends = [report.reach.from, report.reach.to].map((point) => this.positionOf(point));
    let [first, last] = [Math.min(...ends), Math.max(...ends)];
    for (const entry of report.entries)
      for (const one of [entry, ...entry.cascade]) {
        namespaces.add(namespaceOf(one));
        const position = this.positionOf(one);
        first = Math.min(first, position);
        last = Math.max(last, position);
      }
    this.extent = { start: first, end: last + 1 };
    namespaces.delete("");
    this.namespaces = [...namespaces].sort();
  }

  async overview(search: Search, task: Task = {}): Promise<TimelineOverview> {
    const { axis, namespaces } = this;
    const { reach, counted } = this.report;
    const matches = (await this.find(search, task)).filter((match) => isIn(search.span, match));
    const spans = barsOver(search.span ?? this.extent, axis);
    const bars = spans.map((span) => ({ ...span, changes: 0, deletions: 0 }));
    const { start, end } = bars[0]!;
    for (const { position, change, cascade } of matches) {
      const bar = bars[Math.floor((position - start) / (end - start))]!;
      bar.changes += 1 + cascade.length;
      bar.deletions += Number(isDeletion(change)) + cascade.filter(isDeletion).length;
    }
    return { reach, counted, axis, bars, namespaces };
  }

  /** Newest first. The changes of a cascade follow their cause, oldest first. */
  async rows(
    search: Search,
    { expanded, from, limit }: RowsWanted,
    task: Task = {},
  ): Promise<{ rows: TimelineRow[]; total: number }> {
    const open = new Set(expanded);
    const rows: TimelineRow[] = [];
    let total = 0;
    for (const match of await this.find(search, task)) {
      if (!isIn(search.span, match)) continue;
      const { id, change, cascade } = match;
      const length = open.has(id) ? 1 + cascade.length : 1;
      for (let at = Math.max(0, from - total); at < length && rows.length < limit; at++)
        rows.push(
          at === 0
            ? { ...change, id, cascade: cascade.length, parent: null }
            : { ...cascade[at - 1]!, id: id + at, cascade: 0, parent: id },
        );
      total += length;
    }
    return { rows, total };
  }

  /** If the cause of a cascade does not match, its changes that do are matches of their own. */
  private async find({ text, namespace }: Search, task: Task): Promise<readonly Match[]> {
    const filter = { text, namespace };
    if (this.last !== undefined && isDeepStrictEqual(this.last.filter, filter)) return this.last.matches;
    const hasWords = wordMatcher(text, this.types);
    const fits = (one: HistoryChange): boolean =>
      (namespace === null || namespace === namespaceOf(one)) && hasWords(one, one.manager);
    const { entries } = this.report;
    const matches: Match[] = [];
    const add = (id: number, change: HistoryChange, cascade: HistoryEntry["cascade"] = []): void =>
      void matches.push({ id, change, cascade, position: this.positionOf(change) });
    let id = 0;
    for (const [index, entry] of entries.entries()) {
      if (index % 1024 === 0) await checkpoint(task, "decoding", index, entries.length);
      if (fits(entry)) add(id, entry, entry.cascade);
      else for (const [at, one] of entry.cascade.entries()) if (fits(one)) add(id + 1 + at, one);
      id += 1 + entry.cascade.length;
    }
    matches.sort((a, b) => b.change.revision - a.change.revision || a.id - b.id);
    this.last = { filter, matches };
    return matches;
  }

  private positionOf({ revision, time }: HistoryPoint): number {
    return time === null ? revision : Date.parse(time.estimate);
  }
}
