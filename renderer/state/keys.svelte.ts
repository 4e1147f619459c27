/**
 * The keys under one prefix, loaded in pages and updated from the lab's change events. Values are not stored here: they
 * are read when a key is displayed.
 */
import type { KeySummary } from "../../core/contract/protocol.ts";
import { bytesOf, printableKey } from "../derive/bytes.ts";
import type { LabStore } from "./lab.svelte.ts";
import { ThrottledReload } from "./throttled-reload.ts";

export interface KeyRow extends KeySummary {
  /** The key in printable form. */
  readonly name: string;
}

const PAGE = 1000;
/** If more keys than this changed, reload the pages instead of reading each key. */
const SINGLE_READS_MAX = 8;
const REFRESH_MS = 250;
/** The maximum number of loaded rows. A narrower prefix reaches the rest. */
const ROWS_MAX = 120_000;

function compareBytes(a: Uint8Array, b: Uint8Array): number {
  const shared = Math.min(a.length, b.length);
  for (let at = 0; at < shared; at += 1) {
    const difference = (a[at] ?? 0) - (b[at] ?? 0);
    if (difference !== 0) return difference;
  }
  return a.length - b.length;
}

/** Compares two base64 keys in etcd's byte order. */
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
  /** The revision that the user chose; 0 for none. */
  at = $state(0);
  /** The store's revision at the displayed time in the past; 0 when live. */
  readonly then = $derived.by(() =>
    this.#lab.past === null
      ? 0
      : Math.max(1, ...this.#lab.past.state.members.map((member) => member.raft?.revision ?? 0)),
  );
  /**
   * The revision at which keys are shown; 0 for the latest. When rewound, the displayed time overrides the user's
   * choice.
   */
  readonly asOf = $derived(this.then === 0 ? this.at : this.then);
  /** When rewound: changes may appear up to this many ms late. */
  late = $state(0);
  /** When rewound: keys were not being recorded at that time. */
  unrecorded = $state(false);
  status = $state<"idle" | "loading" | "ready" | "failed">("idle");
  failure = $state("");
  /** The cluster requires authentication. */
  needsUser = $state(false);
  /** Incremented when keys may have been added or removed, so that the prefix tree reloads. */
  changes = $state(0);

  readonly shown = $derived.by(() => {
    const wanted = this.filter.toLowerCase();
    return wanted === "" ? this.rows : this.rows.filter((row) => row.name.toLowerCase().includes(wanted));
  });

  readonly #lab: LabStore;
  #generation = 0;
  #changed: Set<string> | "many" = new Set();
  readonly #refresh = new ThrottledReload(() => this.#takeChanges(), REFRESH_MS);
  #paging = false;

  constructor(lab: LabStore) {
    this.#lab = lab;
    lab.on("keys", (change) => {
      this.revision = Math.max(this.revision, change.revision);
      // Past revisions do not change.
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

  /** Shows the store at a revision; 0 for the latest. */
  lookAt(revision: number): void {
    this.at = revision;
    this.rows = [];
    void this.reload();
  }

  /** A throttled reload, for moving quickly through time. */
  reloadSoon(): void {
    this.#changed = "many";
    this.#refresh.soon();
  }

  /** Call when the table is closed. The first page stays up to date, for the palette and for terminal links. */
  leave(): void {
    if (this.rows.length <= PAGE) return;
    this.#generation += 1;
    this.rows = this.rows.slice(0, PAGE);
    this.more = true;
  }

  /** Reloads all loaded pages. */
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

  /** Loads the next page, when the user scrolls near the end or a filter has not searched all keys. */
  async loadMore(): Promise<void> {
    if (this.#paging || !this.more || this.status !== "ready" || this.rows.length >= ROWS_MAX) return;
    this.#paging = true;
    const { prefix, asOf } = this;
    const isWanted = (): boolean => prefix === this.prefix && asOf === this.asOf && this.more && this.rows.length > 0;
    try {
      while (isWanted()) {
        const after = this.rows.at(-1)!.key;
        const page = await this.#lab.call("keys.list", { prefix, after, limit: PAGE, revision: asOf });
        // A reload in the meantime may have changed the last key.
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
    // Do not keep showing keys that are no longer readable or that belong to another time.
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
      // The count includes keys after the last loaded row.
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

  /** Whether a key is in the loaded range: under the prefix and not after the last row. */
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
