/** What the entry of a command declares. Each feature lists its entries in its `commands.ts`. */
import type * as v from "valibot";

/**
 * The part of the backend that has a command's handler. "lab" is the lab that the window shows. "recording" is that lab
 * too, or the recording file that the window shows instead. "window" is the window's connection.
 */
export type Service =
  | "lab"
  | "recording"
  | "window"
  | "library"
  | "backups"
  | "diagnosis"
  | "self-test"
  | "drills"
  | "lessons"
  | "classroom"
  | "rehearsal";

/** One backend has these services, and is loaded on first use. */
export const TRAINING_SERVICES = ["drills", "lessons", "classroom", "rehearsal"] as const;
export type TrainingService = (typeof TRAINING_SERVICES)[number];

/** Carries only a type. A reply needs no schema, because the UI trusts the backend. */
export interface ReplyType<T> {
  readonly type?: T;
}

interface CommonEntry {
  /** The backend validates the arguments with this schema, and drops undeclared fields. */
  readonly args: v.GenericSchema;
  readonly reply: ReplyType<unknown>;
  /** "long" is for a command that copies or reads whole labs or files, or that waits for members to exit. */
  readonly timeout: "short" | "long";
  /**
   * What the UI does with the command while it shows the past: send it to the backend ("live"), answer it from the
   * recording ("recorded"), or refuse it, because its reply would be mistaken for the past.
   */
  readonly inRewind: "live" | "recorded" | "refused";
}

interface LabEntry extends CommonEntry {
  readonly servedBy: "lab";
  /** What the lab does with the command while a drill hides its faults. A handler may refuse some arguments too. */
  readonly inDrill: "allowed" | "refused";
  /** A lesson must know whether the learner has changed the lab. It reads what is typed in a terminal by itself. */
  readonly changesLab: boolean;
}

interface OtherEntry extends CommonEntry {
  readonly servedBy: Exclude<Service, "lab">;
  /** Only a lab knows whether a drill hides its faults. */
  readonly inDrill: "allowed";
}

export type CommandEntry = LabEntry | OtherEntry;
export type CommandTable = Readonly<Record<string, CommandEntry>>;

export const replyOf = <T>(): ReplyType<T> => ({});
export const noReply = replyOf<null>();

/** The usual rules of a command that a lab serves. An entry spreads its rules, and overrides those that differ. */
export const READS_LAB = {
  servedBy: "lab",
  timeout: "short",
  inRewind: "refused",
  inDrill: "allowed",
  changesLab: false,
} as const;
export const CHANGES_LAB = { ...READS_LAB, changesLab: true } as const;
/** A drill that hides its faults refuses further faults, because they would be hidden too. */
export const INJECTS_FAULT = { ...CHANGES_LAB, inDrill: "refused" } as const;

/** The usual rules of a command that does not depend on the present state of the window's lab. */
export function servedBy<S extends OtherEntry["servedBy"]>(
  service: S,
): { readonly servedBy: S; readonly timeout: "short"; readonly inRewind: "live"; readonly inDrill: "allowed" } {
  return { servedBy: service, timeout: "short", inRewind: "live", inDrill: "allowed" };
}
