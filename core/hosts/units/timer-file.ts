/** systemd timer units (systemd.timer(5)). */
import { CalendarError, type CalendarEvent, parseCalendar } from "../../base/schedule/calendar.ts";
import { parseSpan } from "../../base/schedule/time-span.ts";
import { type PassedLine, readUnitText } from "./unit-text.ts";

export interface TimerFile {
  readonly description: string;
  /** what it starts, with its suffix */
  readonly unit: string;
  readonly calendar: readonly CalendarEvent[];
  /** ms after the timer was started, after the host's start, after the unit left inactivity, after it came back to it */
  readonly sinceActive: readonly number[];
  readonly sinceBoot: readonly number[];
  readonly sinceUnitActive: readonly number[];
  readonly sinceUnitInactive: readonly number[];
  /** a calendar event that fell into a time when the timer was down is made up for */
  readonly persistent: boolean;
  readonly wantedBy: readonly string[];
  /** why systemd would not start it; "" where it would */
  readonly refusal: string;
  /** lines that do not count */
  readonly passed: readonly PassedLine[];
}

/** @throws UnitFileError where systemd would not load it */
export function parseTimer(name: string, text: string, ...dropIns: readonly string[]): TimerFile {
  const unit = readUnitText(text, ...dropIns);
  const spans = (key: string): number[] => unit.parsed(`Timer.${key}`, "timer value", parseSpan);
  const calendar = unit.parsed("Timer.OnCalendar", "calendar specification", (value) => {
    try {
      return parseCalendar(value);
    } catch (error) {
      if (error instanceof CalendarError) return undefined;
      throw error;
    }
  });
  const moments = {
    sinceActive: spans("OnActiveSec"),
    sinceBoot: [...spans("OnBootSec"), ...spans("OnStartupSec")],
    sinceUnitActive: spans("OnUnitActiveSec"),
    sinceUnitInactive: spans("OnUnitInactiveSec"),
  };
  return {
    ...moments,
    calendar,
    description: unit.last("Unit.Description") ?? "",
    unit: unit.last("Timer.Unit") ?? name.replace(/\.timer$/, ".service"),
    persistent: /^(yes|true|on|1)$/i.test(unit.last("Timer.Persistent") ?? ""),
    wantedBy: unit.words("Install.WantedBy"),
    refusal: [calendar, ...Object.values(moments)].every((one) => one.length === 0)
      ? "Timer unit lacks value setting. Refusing."
      : "",
    passed: unit.passed,
  };
}
