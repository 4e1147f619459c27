/**
 * The keys of one prefix, page by page in order, kept up to date by what the lab says has changed. Holds summaries only;
 * values are read when a key is shown.
 */
import type { KeySummary } from "../../core/contract/protocol.ts";
import { bytesOf, printableKey } from "../derive/bytes.ts";
import type { LabStore } from "./lab.svelte.ts";
import { Rereading } from "./rereading.ts";

export interface KeyRow extends KeySummary {
  /** as printed */
  readonly name: string;
}

const PAGE = 1000;
/** More changed keys than this are asked for as a page and not one by one. */
const SINGLE_READS_MAX = 8;
const REFRESH_MS = 250;
/** Rows kept at most; a filter or a prefix leads to the rest. */
const ROWS_MAX = 120_000;

function compareBytes(a: Uint8Array, b: Uint8Array): number {
  const shared = Math.min(a.length, b.length);
  for (let at = 0; at < shared; at += 1) {
    const difference = (a[at] ?? 0) - (b[at] ?? 0);
    if (difference !== 0) return difference;
  }
  return a.length - b.length;
}

/** base64 of one key against another, in the store's order */
function compareKeys(a: string, b: string): number {
  return a === b ? 0 : compareBytes(bytesOf(a), bytesOf(b));
}

export class KeysStore {
  rows = $state.raw<readonly KeyRow[]>([]);
  prefix = $state("");
  filter = $state("");
  count = $state(0);
  more = $state(false);
  revision = $state(0);
  /** the revision that was asked for; 0: none */
  at = $state(0);
  /** the store's revision at the moment of the past that is on the screen; 0: that is now */
  readonly then = $derived.by(() =>
    this.#lab.past === null
      ? 0
      : Math.max(1, ...this.#lab.past.state.members.map((member) => member.raft?.revision ?? 0)),
  );
  /** the revision as of which keys are shown; 0: now. Of the past the moment counts, whatever was chosen before */
  readonly asOf = $derived(this.then === 0 ? this.at : this.then);
  /** of the past: changes may be shown so many ms late */
  late = $state(0);
  /** of the past: nobody followed the keys at that moment */
  unrecorded = $state(false);
  status = $state<"idle" | "loading" | "ready" | "failed">("idle");
  failure = $state("");
  /** the cluster wants to know who reads */
  needsUser = $state(false);
  /** goes up when keys came, went or may have: trees count anew */
  changes = $state(0);

  readonly shown = $derived.by(() => {
    const wanted = this.filter.toLowerCase();
    return wanted === "" ? this.rows : this.rows.filter((row) => row.name.toLowerCase().includes(wanted));
  });

  readonly #lab: LabStore;
  #generation = 0;
  #changed: Set<string> | "many" = new Set();
  readonly #refresh = new Rereading(() => this.#takeChanges(), REFRESH_MS);
  #paging = false;

  constructor(lab: LabStore) {
    this.#lab = lab;
    lab.on("keys", (change) => {
      this.revision = Math.max(this.revision, change.revision);
      // the past does not change
      if (this.status === "idle" || this.asOf !== 0) return;
      if (change.keys.length === 0) this.#changed = "many";
      else if (this.#changed !== "many") {
        for (const key of change.keys) this.#changed.add(key);
        if (this.#changed.size > SINGLE_READS_MAX) this.#changed = "many";
      }
      this.#refresh.soon();
    });
  }

  /** Shows the keys below a prefix (base64). */
  open(prefix: string): void {
    this.prefix = prefix;
    this.rows = [];
    void this.reload();
  }

  /** Shows the store as it was at a revision; 0: as it is. */
  lookAt(revision: number): void {
    this.at = revision;
    this.rows = [];
    void this.reload();
  }

  /** The same, but once for many moments that one passes by. */
  reloadSoon(): void {
    this.#changed = "many";
    this.#refresh.soon();
  }

  /** Nobody sees the table any more. The first page stays up to date, for the palette and the terminal's links. */
  leave(): void {
    if (this.rows.length <= PAGE) return;
    this.#generation += 1;
    this.rows = this.rows.slice(0, PAGE);
    this.more = true;
  }

  /** Reads again what is loaded, from the first page on. */
  async reload(): Promise<void> {
    this.#generation += 1;
    const generation = this.#generation;
    if (this.rows.length === 0) this.status = "loading";
    try {
      const rows: KeyRow[] = [];
      let more = true;
      let late = 0;
      while (more && rows.length < Math.max(PAGE, this.rows.length)) {
        const page = await this.#lab.call("keys.list", {
          prefix: this.prefix,
          after: rows.at(-1)?.key ?? "",
          limit: PAGE,
          revision: this.asOf,
        });
        if (generation !== this.#generation) return;
        for (const key of page.keys) rows.push({ ...key, name: printableKey(key.key) });
        more = page.more;
        late = page.late ?? 0;
        this.count = page.count;
        this.revision = Math.max(this.revision, page.revision);
      }
      this.rows = rows;
      this.more = more;
      this.late = late;
      this.status = "ready";
      this.changes += 1;
    } catch (error) {
      if (generation === this.#generation) this.#fail(error);
    }
  }

  /** The next page, when a reader comes near the end or a filter has not searched all. */
  async loadMore(): Promise<void> {
    if (this.#paging || !this.more || this.status !== "ready" || this.rows.length >= ROWS_MAX) return;
    this.#paging = true;
    const { prefix, asOf } = this;
    const isWanted = (): boolean => prefix === this.prefix && asOf === this.asOf && this.more && this.rows.length > 0;
    try {
      while (isWanted()) {
        const after = this.rows.at(-1)!.key;
        const page = await this.#lab.call("keys.list", { prefix, after, limit: PAGE, revision: asOf });
        // what was read anew meanwhile may end at another key
        if (!isWanted() || this.rows.at(-1)!.key !== after) continue;
        this.rows = [...this.rows, ...page.keys.map((key) => ({ ...key, name: printableKey(key.key) }))];
        this.more = page.more;
        this.count = page.count;
        return;
      }
    } catch (error) {
      if (isWanted()) this.#fail(error);
    } finally {
      this.#paging = false;
    }
  }

  #fail(error: unknown): void {
    this.status = "failed";
    const { code } = error as { readonly code?: unknown };
    this.needsUser = code === "user-needed";
    this.unrecorded = code === "gone";
    // what may not be read any more, or is of another moment, is not to stand there as if it could
    if (this.needsUser || this.unrecorded) this.rows = [];
    this.failure = error instanceof Error ? error.message : String(error);
  }

  async #takeChanges(): Promise<void> {
    const changed = this.#changed;
    this.#changed = new Set();
    if (changed === "many" || this.status !== "ready" || this.rows.length <= PAGE) {
      await this.reload();
      return;
    }
    const generation = this.#generation;
    try {
      for (const key of changed) {
        if (!this.#covers(key)) continue;
        const { found } = await this.#lab.call("keys.get", { key, revision: 0 });
        if (generation !== this.#generation) return;
        this.#place(key, found === null ? null : { ...found, name: printableKey(key) });
      }
      // keys behind the last row count, too
      const { count } = await this.#lab.call("keys.list", {
        prefix: this.prefix,
        after: "",
        limit: 1,
        revision: 0,
        namesOnly: true,
      });
      if (generation !== this.#generation) return;
      this.count = count;
      this.changes += 1;
    } catch (error) {
      if (generation === this.#generation) this.#fail(error);
    }
  }

  /** A key that belongs to what is loaded: below the prefix and not past the last row. */
  #covers(key: string): boolean {
    const prefix = bytesOf(this.prefix);
    const bytes = bytesOf(key);
    if (bytes.length < prefix.length || compareBytes(bytes.subarray(0, prefix.length), prefix) !== 0) return false;
    const last = this.rows.at(-1);
    return !this.more || (last !== undefined && compareKeys(key, last.key) <= 0);
  }

  #place(key: string, row: KeyRow | null): void {
    let low = 0;
    let high = this.rows.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (compareKeys(this.rows[middle]?.key ?? "", key) < 0) low = middle + 1;
      else high = middle;
    }
    const there = this.rows[low]?.key === key;
    if (row === null && !there) return;
    const rows = [...this.rows];
    if (row === null) rows.splice(low, 1);
    else rows.splice(low, there ? 1 : 0, row);
    this.rows = rows;
  }
}
