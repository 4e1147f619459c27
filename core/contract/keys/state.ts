/** The keys and values that the Keys view shows. */

/** A key in a list. Keys and values are bytes, so they are sent as base64. */
export interface KeySummary {
  readonly key: string;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
  readonly lease: string;
  /** -1 if the value was not read, because earlier values used up the read limit */
  readonly valueBytes: number;
}

export interface KeyDetail extends KeySummary {
  readonly value: string;
  /** in a recording: the value was too long to record, or was omitted */
  readonly unkept?: true;
}

/** One revision of a key. A tombstone has version 0 and no value. */
export interface KeyRevision {
  readonly revision: number;
  readonly version: number;
  readonly value: string;
  readonly deleted: boolean;
  /** the value is too long to include, so use `keys.get`; in a recording, it may not have been recorded */
  readonly unkept?: true;
}

/** How far one call of a search got. */
export interface SearchProgress {
  /** number of keys that it examined */
  readonly keys: number;
  /** the last of them, base64: the `after` of the next call */
  readonly last: string;
}
