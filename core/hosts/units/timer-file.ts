/** Parses systemd timer units (systemd.timer(5)). */
import { CalendarError, type CalendarEvent, parseCalendar } from "../../base/schedule/calendar.ts";
import { parseSpan } from "../../base/schedule/time-span.ts";
import { type IgnoredLine, readUnitText } from "../../base/systemd/unit-text.ts";

export interface TimerFile {
  readonly description: string;
  /** the unit that it starts, with its suffix */
  readonly unit: string;
  readonly calendar: readonly CalendarEvent[];
  /** Delays in ms after the timer's start, the host's boot, the unit's activation and the unit's deactivation. */
  readonly sinceActive: readonly number[];
  readonly sinceBoot: readonly number[];
  readonly sinceUnitActive: readonly number[];
  readonly sinceUnitInactive: readonly number[];
  /** Catch up on a calendar event that was missed while the timer was inactive. */
  readonly persistent: boolean;
  readonly wantedBy: readonly string[];
  /** Why systemd would refuse to start it; "" if it would not refuse. */
  readonly refusal: string;
  /** ignored lines */
  readonly passed: readonly IgnoredLine[];
}

/** @throws UnitFileError if systemd would not load it */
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
