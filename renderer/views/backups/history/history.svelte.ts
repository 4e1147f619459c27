/** The History tab of one open backup: its search, its histogram and its rows. */
import { SvelteSet } from "svelte/reactivity";
import {
  EXPANDED_MAX,
  type TimelineOverview,
  type TimelineRow,
  type TimelineSearch,
  type TimelineSpan,
} from "../../../../core/contract/backups/timeline.ts";
import { UNDO_REVISIONS_MAX } from "../../../../core/contract/backups/undo.ts";
import type { LabStore } from "../../../state/lab.svelte.ts";
import { Paged } from "../../../state/paged.svelte.ts";
import { Query } from "../../../state/query.svelte.ts";

export const ALL_CHANGES = { text: "", namespace: null, span: null } as const;

interface Listed {
  readonly overview: TimelineOverview;
  readonly rows: Paged<TimelineRow>;
  /** It stays the same while cascades are expanded, so that the list keeps its position. */
  readonly search: TimelineSearch;
}

export class History {
  readonly result = new Query<Listed>();
  /** Its `span` is what the histogram shows. */
  search = $state.raw<TimelineSearch>({ ...ALL_CHANGES, routine: false });
  /** The bars to which the list is narrowed. */
  selected = $state.raw<TimelineSpan | null>(null);
  expanded = $state.raw<readonly number[]>([]);
  /** The change whose diff is shown, and its position in the list. */
  opened = $state.raw<{ readonly row: TimelineRow; readonly at: number } | null>(null);
  /** The revisions that are selected for an undo. They stay selected during a search for the next change. */
  readonly checked = new SvelteSet<number>();
  /** The routine writes are being listed, or the other writes for the first time. */
  listing = $state(false);
  readonly #id: string;
  readonly #listed = new Set<boolean>();
  /** The last request, if there was one. It never fails. */
  #loading: Promise<unknown> | undefined;
  readonly #lab: LabStore;

  constructor(lab: LabStore, id: string) {
    this.#lab = lab;
    this.#id = id;
  }

  find(change: Partial<TimelineSearch> = {}): Promise<void> {
    this.search = { ...this.search, ...change };
    return this.select("span" in change ? null : this.selected);
  }

  select(span: TimelineSpan | null): Promise<void> {
    this.selected = span;
    this.expanded = [];
    const shown = this.search.span;
    // The outer bars may reach beyond what the histogram counts.
    const both = span && shown && { start: Math.max(span.start, shown.start), end: Math.min(span.end, shown.end) };
    return this.#load({ ...this.search, span: both ?? span ?? shown }, null);
  }

  /** Expands or collapses the cascade of a row, or collapses the cascade that the row is in. */
  toggle(row: TimelineRow, at: number): void {
    const { value, busy } = this.result;
    const id = row.parent ?? row.id;
    if (value === null || busy || (row.cascade === 0 && row.parent === null)) return;
    const others = this.expanded.filter((one) => one !== id);
    if (others.length === EXPANDED_MAX) return;
    this.expanded = others.length < this.expanded.length ? others : [...others, id];
    void this.#load(value.search, at - (row.id - id));
  }

  toggleChecked(revision: number): void {
    if (!this.checked.delete(revision) && this.checked.size < UNDO_REVISIONS_MAX) this.checked.add(revision);
  }

  /** For when other values can be read. */
  reload(): void {
    this.#listed.clear();
    if (this.#loading !== undefined) void this.find();
  }

  /** @param at the position of the row to show next */
  #load(search: TimelineSearch, at: number | null): Promise<void> {
    const [id, shown, { expanded }] = [this.#id, this.search, this];
    const rows = new Paged((from, limit) => this.#lab.call("backups.changes", { id, search, expanded, from, limit }));
    this.listing = !this.#listed.has(search.routine);
    const request = async (signal: AbortSignal, previous: unknown): Promise<Listed> => {
      // One at a time, and only the latest: listing a long history takes longer than a keystroke.
      await previous;
      signal.throwIfAborted();
      const { overview } = await this.#lab.call("backups.timeline", { id, search: shown });
      this.#listed.add(search.routine);
      await rows.reload();
      if (rows.status === "failed") throw new Error(rows.failure);
      const row =
        at === null
          ? undefined
          : (await this.#lab.call("backups.changes", { id, search, expanded, from: at, limit: 1 })).rows[0];
      signal.throwIfAborted();
      this.opened = row === undefined ? null : { row, at: at! };
      return { overview, rows, search };
    };
    const previous = this.#loading;
    return (this.#loading = this.result.run((signal) => request(signal, previous)));
  }
}
