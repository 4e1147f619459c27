/** The commands that read and write the keys of a lab. */
import * as v from "valibot";
import { integer, textUpTo } from "../../base/schema/fields.ts";
import { CHANGES_LAB, type CommandTable, noReply, READS_LAB, replyOf } from "../command-entry.ts";
import { base64UpTo, etcdKey, KEY_CHARS_MAX, keyBound, wholeNumber } from "../fields.ts";
import type { KeyDetail, KeyRevision, KeySummary, SearchProgress } from "./state.ts";

const VALUE_CHARS_MAX = 3 * 1024 * 1024;
const READS_KEYS = { ...READS_LAB, inRewind: "recorded" } as const;

export const keyCommands = {
  /**
   * Keys under a prefix (base64), after a key (base64, exclusive), at a revision (0: current). `namesOnly` skips
   * reading values to find their sizes.
   *
   * With `containing`, keys that cannot contain that text (ignoring case) may be left out, and then `searched` is set.
   * The caller still has to filter: a recording leaves out nothing. A page can be empty although there is `more`.
   */
  "keys.list": {
    ...READS_KEYS,
    args: v.object({
      prefix: keyBound,
      after: keyBound,
      limit: integer(1, 5000),
      revision: wholeNumber,
      namesOnly: v.optional(v.boolean()),
      containing: v.optional(textUpTo(KEY_CHARS_MAX)),
    }),
    /** `late`, in a recording: changes were so frequent that one may be shown up to this many ms late */
    reply: replyOf<{
      keys: readonly KeySummary[];
      more: boolean;
      count: number;
      revision: number;
      late?: number;
      /** in a recording: the newest revision that the keys show */
      recordedRevision?: number;
      searched?: SearchProgress;
    }>(),
  },
  "keys.get": {
    ...READS_KEYS,
    args: v.object({ key: etcdKey, revision: wholeNumber }),
    reply: replyOf<{ found: KeyDetail | null; revision: number }>(),
  },
  /**
   * Newest first, back to the last compaction. `unsearched`: the search for earlier generations of the key timed out.
   */
  "keys.history": {
    ...READS_KEYS,
    args: v.object({ key: etcdKey, limit: integer(1, 1000) }),
    reply: replyOf<{ revisions: readonly KeyRevision[]; compactRevision: number; unsearched?: boolean }>(),
  },
  /** With `modRevision`, it replaces only that revision of the key, and keeps the key's lease. */
  "keys.put": {
    ...CHANGES_LAB,
    args: v.object({ key: etcdKey, value: base64UpTo(VALUE_CHARS_MAX), modRevision: v.optional(wholeNumber) }),
    reply: replyOf<{ revision: number }>(),
  },
  "keys.delete": {
    ...CHANGES_LAB,
    args: v.object({ key: etcdKey }),
    reply: replyOf<{ revision: number; deleted: number }>(),
  },
  /**
   * Sets the user for the lab's own key reads and writes, in memory only. An empty name clears it. Fails if the cluster
   * rejects the credentials.
   */
  "keys.user": { ...READS_LAB, args: v.object({ name: textUpTo(256), password: textUpTo(1024) }), reply: noReply },
} satisfies CommandTable;
