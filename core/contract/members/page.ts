/** Types of the member page: one member's configuration, metrics and log. */
import * as v from "valibot";
import { finite } from "../../base/schema/fields.ts";
import { byName } from "../../base/schema/recorded.ts";
import type { Infer } from "../../base/schema/validate.ts";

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
export const meterSample = v.object({
  /** wall ms */
  at: finite,
  fsyncMs: finite,
  /** backend commit */
  commitMs: finite,
  /** entries committed per second */
  committed: finite,
  pending: finite,
  dbBytes: finite,
  dbBytesInUse: finite,
  residentBytes: finite,
  /** round-trip times to the other members in ms, by hex ID */
  roundTripMs: byName(finite),
});
export type MeterSample = Infer<typeof meterSample>;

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
