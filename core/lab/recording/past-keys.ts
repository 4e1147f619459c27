/**
 * The store's contents at a past time. The key change log has them even after a restore. What it lacks (periods without
 * a window, long values, older history) is read from the store by revision.
 */
import { CommandError } from "../../contract/backend.ts";
import type { KeyChangeLog } from "../../contract/recording/key-change-log.ts";
import type { Args, Reply } from "../../contract/commands.ts";
import type { KnownSize } from "../keys/key-list.ts";
import type { Keys } from "../keys/keys.ts";
import { packQuickly } from "./pack-quickly.ts";

/** Approximate characters of JSON in one part of a file. */
const PART_CHARS = 2_000_000;

export class PastKeys {
  constructor(
    private readonly book: KeyChangeLog,
    /** absent for a recording file, which has no store */
    private readonly store?: Pick<Keys, "list" | "get" | "history">,
  ) {}

  /** The change log knows value sizes without reading the store. */
  readonly knownSize: KnownSize = (key, revision) => this.book.sizeAt(key, revision);

  async list({ at, ...args }: Args<"recording.keys.list">): Promise<Reply<"keys.list">> {
    return this.book.covers(at) ? this.book.list({ ...args, at }) : this.asked().list(args);
  }

  async get({ at, ...args }: Args<"recording.keys.get">): Promise<Reply<"keys.get">> {
    if (!this.book.covers(at)) return this.asked().get(args);
    const found = this.book.get(args.key, at);
    if (found?.unkept !== true || this.store === undefined) return { found, revision: args.revision };
    const whole = await this.store.get({ key: args.key, revision: found.modRevision }).catch(() => null);
    const isIt =
      whole !== null &&
      whole.found?.modRevision === found.modRevision &&
      whole.found.createRevision === found.createRevision;
    return { found: isIt ? whole.found : found, revision: args.revision };
  }

  async history({ at, ...args }: Args<"recording.keys.history">): Promise<Reply<"keys.history">> {
    if (!this.book.covers(at)) return this.asked().history(args);
    const revisions = this.book.history(args.key, args.limit, at);
    const newest = revisions[0];
    const stored = newest === undefined ? null : await this.store?.history(args).catch(() => null);
    // the store's history goes further back; use it if it matches the recorded one
    const older = stored?.revisions.filter((one) => one.revision <= newest!.revision) ?? [];
    const same =
      older[0] !== undefined &&
      older[0].revision === newest!.revision &&
      (newest!.unkept === true || older[0].value === newest!.value);
    return same ? { ...stored!, revisions: older } : { revisions, compactRevision: 0 };
  }

  async read({ from, to, after, values }: Args<"recording.keys.read">): Promise<Reply<"recording.keys.read">> {
    const { text, next } = this.book.lines({ from, to, after, values, charsMax: PART_CHARS });
    const packed = (await packQuickly(text)).toString("base64");
    return { packed, next, facts: this.book.factsOf(from, to) };
  }

  private asked(): Pick<Keys, "list" | "get" | "history"> {
    return this.store ?? notRecorded();
  }
}

function notRecorded(): never {
  throw new CommandError("gone", "keys were not recorded at this time");
}
