/** The form of a rule: a message, its wordings, and what it means. */
import type { ContextId, Meaning, ProblemId } from "../problems.ts";
import type { Program } from "../programs.ts";

/** A part of a program's output that earlier lines began. See `surroundings.ts`. */
export type Place = "other-pod" | "etcd-container" | "talos-etcd-service" | "inactive-alert" | "etcd-connection";

export interface Message {
  readonly means: Meaning;
  /** Its wordings in different releases. Spaces and digits are ignored, and "*" stands for any text. */
  readonly wordings: readonly string[];
  /** The whole record must also match this. No unbounded repetition, because the input is untrusted. */
  readonly with?: RegExp;
  /** Other programs print it too, so the record must be etcd's or mention etcd. */
  readonly generic?: true;
  /** A client or a supervisor of etcd prints it, so it does not show whose log this is. */
  readonly outside?: true;
  /** It counts only if the record, its prefix or its path shows this program. */
  readonly writer?: Program;
  /** It counts only as the first frame of a stack, after a Go panic that matches this. */
  readonly afterPanic?: RegExp;
  /** It counts only in a log that has such a message before it. */
  readonly after?: Meaning;
  readonly inside?: Place;
  readonly notInside?: Place;
  /** Healthy clusters log it too, so it shows a problem only if it repeats. */
  readonly repeated?: true;
  /** A symptom that shows a problem if it goes on for this long. */
  readonly becomes?: { readonly problem: ProblemId; readonly afterMs: number };
  /** in addition to what ends its problem */
  readonly endedBy?: readonly ContextId[];
  /** It repeats more often than the other messages of its problem. See `Problem.quietMs`. */
  readonly quietMs?: number;
  /** Its last group that matches is what the record is about. The default is `topicOf`. */
  readonly topic?: RegExp;
  /** if the summary of its problem would say more or less than this message shows */
  readonly summary?: string;
  /** for a message that says nothing without its hidden fields */
  readonly shownAs?: string;
}

export type Conditions = Omit<Message, "means" | "wordings">;

export function message(means: Meaning, wordings: string | readonly string[], conditions: Conditions = {}): Message {
  return { means, wordings: [wordings].flat(), ...conditions };
}

/** A message of a program that uses, runs or watches etcd. */
export function report(means: Meaning, wordings: string | readonly string[], conditions: Conditions = {}): Message {
  return message(means, wordings, { outside: true, ...conditions });
}

export const generic = { generic: true } as const;
export const repeated = { repeated: true } as const;

const ADDRESS = String.raw`((?:[\w.-]{1,253}|\[[\da-f:]{2,39}\]):\d{4,5})\b`;

/**
 * A host and its port: the one that a connection failed to reach, or else the first at the start of a line or in a URL.
 * A client names its first endpoint before the one that failed.
 */
export const ENDPOINT = new RegExp(
  String.raw`^.{0,4096}?dial tcp ${ADDRESS}|(?:^(?:\| {1,64})?|https?://|endpoint |Addr"?: "|connect to \{|[\da-f]/)${ADDRESS}`,
);
