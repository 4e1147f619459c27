/**
 * The keys under one prefix, loaded in pages and updated from the lab's change events. Values are not stored here: they
 * are read when a key is displayed.
 */
import type { KeySummary } from "../../core/contract/keys/state.ts";
import { printableKey } from "../derive/bytes.ts";
import { ChangedKeys, KeyRows, type RowPage } from "./key-rows.svelte.ts";
import type { LabStore } from "./lab.svelte.ts";
import { ThrottledReload } from "./throttled-reload.ts";

export interface KeyRow extends KeySummary {
  /** The key in printable form. */
  readonly name: string;
}

const PAGE = 1000;
const REFRESH_MS = 250;

const rowOf = (key: KeySummary): KeyRow => ({ ...key, name: printableKey(key.key) });

export class KeysStore {
  prefix = $state("");
  filter = $state("");
  count = $state(0);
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
  /** When rewound: the newest revision that the recorded keys show. The members report their revisions a little later. */
  recordedRevision = $state(0);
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

  readonly #all = this.#rowsContaining(() => "");
  readonly #found = this.#rowsContaining(() => this.#searched);
  /** The filter that `#found` is for; "" while the table is closed. */
  #searched = $state("");
  /** The rows of the table. */
  readonly list = $derived(this.#searched === "" ? this.#all : this.#found);

  readonly #lab: LabStore;
  readonly #changed = new ChangedKeys();
  readonly #refresh = new ThrottledReload(() => this.#takeChanges(), REFRESH_MS);

  constructor(lab: LabStore) {
    this.#lab = lab;
    lab.on("keys", (change) => {
      // Changes arrive in order, so a lower revision means a restore. A change of auth has no revision.
      if (change.revision > 0) this.revision = change.revision;
      // Past revisions do not change.
      if (this.status === "idle" || this.asOf !== 0) return;
      this.#changed.add(change.keys);
      this.#refresh.soon();
    });
  }

  /** The loaded keys, whatever the filter. */
  get rows(): readonly KeyRow[] {
    return this.#all.rows;
  }

  /** Shows the keys below a prefix (base64). */
  open(prefix: string): void {
    this.prefix = prefix;
    this.#clear();
    void this.reload();
  }

  /** Shows the store at a revision; 0 for the latest. */
  lookAt(revision: number): void {
    this.at = revision;
    this.#clear();
    void this.reload();
  }

  /** A throttled reload, for moving quickly through time. */
  reloadSoon(): void {
    this.#changed.add([]);
    this.#refresh.soon();
  }

  /** Call when the table is closed. The first page stays up to date, for the palette and for terminal links. */
  leave(): void {
    this.#searched = "";
    this.#found.clear();
    if (this.#all.shrink()) void this.reload();
  }

  /** Applies the filter to the table. The matches among the loaded rows are shown until the search has found some. */
  search(): void {
    if (this.filter === this.#searched) return;
    const loaded = this.list.rows;
    this.#searched = this.filter;
    this.#found.clear(this.filter === "" ? [] : loaded);
    // While loading, the reload in progress starts the search.
    if (this.status === "failed") void this.reload();
    else if (this.status === "ready" && this.filter !== "") this.load(this.#found.reload());
  }

  /** Reloads all loaded pages. */
  async reload(): Promise<void> {
    if (this.rows.length === 0) this.status = "loading";
    try {
      if (!(await this.#all.reload())) return;
      this.status = "ready";
      this.changes += 1;
      if (this.#searched !== "") await this.#found.reload();
    } catch (error) {
      this.#fail(error);
    }
  }

  /** Runs a request of the table, such as for its next page, and reports a failure. */
  load(request: Promise<unknown>): void {
    request.catch((error: unknown) => this.#fail(error));
  }

  #clear(): void {
    this.#all.clear();
    this.#found.clear();
    this.status = "loading";
  }

  #rowsContaining(text: () => string): KeyRows<KeyRow> {
    return new KeyRows<KeyRow>(PAGE, {
      includes: (key) =>
        atob(key).startsWith(atob(this.prefix)) && printableKey(key).toLowerCase().includes(text().toLowerCase()),
      page: (after) => this.#page(after, text()),
      row: async (key) => {
        const { found } = await this.#lab.call("keys.get", { key, revision: 0 });
        if (found === null) return null;
        const { value: _, ...summary } = found;
        return rowOf(summary);
      },
    });
  }

  async #page(after: string, containing: string): Promise<RowPage<KeyRow>> {
    const { prefix, asOf, revision: before } = this;
    const page = await this.#lab.call("keys.list", { prefix, after, limit: PAGE, revision: asOf, containing });
    if (prefix === this.prefix && asOf === this.asOf) {
      this.count = page.count;
      this.late = page.late ?? 0;
      this.recordedRevision = page.recordedRevision ?? 0;
      // The page may be older than a change that has arrived meanwhile.
      const isLatest = asOf === 0 && this.revision === before;
      this.revision = isLatest ? page.revision : Math.max(this.revision, page.revision);
    }
    const wanted = containing.toLowerCase();
    return {
      rows: page.keys.map(rowOf).filter((row) => row.name.toLowerCase().includes(wanted)),
      more: page.more,
      searched: page.searched ?? { keys: page.keys.length, last: page.keys.at(-1)?.key ?? "" },
    };
  }

  #fail(error: unknown): void {
    const { code } = error as { readonly code?: unknown };
    this.needsUser = code === "user-needed";
    this.unrecorded = code === "gone";
    // Do not keep showing keys that are no longer readable or that belong to another time.
    if (this.needsUser || this.unrecorded) this.#clear();
    this.status = "failed";
    this.failure = error instanceof Error ? error.message : String(error);
  }

  async #takeChanges(): Promise<void> {
    const changed = this.#changed.take();
    if (changed === "many" || this.status !== "ready") return this.reload();
    try {
      if (this.rows.length <= PAGE) await this.#all.reload();
      else await Promise.all([this.#all.update(changed), this.#recount()]);
      this.changes += 1;
      if (this.#searched !== "") await this.#found.update(changed);
    } catch (error) {
      this.#fail(error);
    }
  }

  /** The count includes keys after the last loaded row. */
  async #recount(): Promise<void> {
    const { prefix } = this;
    const { count } = await this.#lab.call("keys.list", { prefix, after: "", limit: 1, revision: 0, namesOnly: true });
    if (prefix === this.prefix && this.asOf === 0) this.count = count;
  }
}
