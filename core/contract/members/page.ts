/** Types of the member page: one member's configuration, metrics and log. */

export interface Setting {
  readonly name: string;
  readonly value: string;
  /** where it was set: the command line, the config file or the environment */
  readonly source: "command" | "file" | "environment";
}

export interface MemberConfiguration {
  /** the unit's ExecStart command line */
  readonly command: string;
  /** path on the host; "" if there is none */
  readonly configFile: string;
  readonly given: readonly Setting[];
  /** as the member logged them at its last start; empty if the journal has no start */
  readonly effective: readonly (readonly [name: string, value: string])[];
  /** wall ms of that start; 0 if there is none */
  readonly effectiveAt: number;
  /** the unit or the config file was changed after the member started */
  readonly stale: boolean;
}

/** Metrics for the interval that ends at `at`. A mean is -1 if the interval had no observations. */
export interface MeterSample {
  /** wall ms */
  readonly at: number;
  readonly fsyncMs: number;
  /** backend commit */
  readonly commitMs: number;
  /** entries committed per second */
  readonly committed: number;
  readonly pending: number;
  readonly dbBytes: number;
  readonly dbBytesInUse: number;
  readonly residentBytes: number;
  /** round-trip times to the other members in ms, by hex ID */
  readonly roundTripMs: Readonly<Record<string, number>>;
}

/** Samples kept per member: one per second for ten minutes. */
export const SAMPLES_MAX = 600;

export type LogLevel = "debug" | "info" | "warn" | "error" | "fatal" | "other";

export interface LogLineView {
  /** ascending on one host */
  readonly id: number;
  readonly at: number;
  readonly level: LogLevel;
  readonly message: string;
  /** the line's remaining fields, as name=value */
  readonly detail: string;
}

/** Maximum lines in one reply or change. */
export const LOG_LINES_MAX = 2000;

export interface MemberPageCommands {
  "member.configuration": { args: { host: string }; reply: MemberConfiguration };
  "member.samples": { args: { host: string }; reply: { samples: readonly MeterSample[] } };
  /** The newest lines of the member's log, oldest first. */
  "member.log": { args: { host: string; limit: number }; reply: { lines: readonly LogLineView[]; more: boolean } };
}
