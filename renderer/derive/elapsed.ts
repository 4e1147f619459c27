import { roughDuration } from "../../core/base/text/duration.ts";
import { span } from "./format.ts";

const HOUR_MS = 3_600_000;

/** How long ago a recorded moment was. A reopened lab has moments from days ago, whose seconds do not matter. */
export function elapsed(ms: number): string {
  return ms < HOUR_MS ? span(ms) : roughDuration(ms);
}
