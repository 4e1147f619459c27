/**
 * Parses crontabs (crontab(5)): environment settings, and commands with five time fields or a nickname such as @daily.
 */
import type { CalendarTimes } from "./calendar.ts";

const WEEKDAYS = ["sun", "mon", "tue", "wed", "thu", "fri", "sat"] as const;

export interface CronJob {
  readonly times: CalendarTimes;
  /** runs once when cron starts */
  readonly reboot: boolean;
  readonly user: string;
  readonly command: string;
  /** the text after the command's first %, with further % signs as newlines; "" if there is none */
  readonly input: string;
  readonly environment: Readonly<Record<string, string>>;
}

export class CrontabError extends Error {
  readonly code = "crontab";
  constructor(
    readonly line: number,
    message: string,
  ) {
    super(message);
    this.name = "CrontabError";
  }
}

const NICKNAMES: Readonly<Record<string, string>> = {
  "@yearly": "0 0 1 1 *",
  "@annually": "0 0 1 1 *",
  "@monthly": "0 0 1 * *",
  "@weekly": "0 0 * * 0",
  "@daily": "0 0 * * *",
  "@midnight": "0 0 * * *",
  "@hourly": "0 * * * *",
};
const MONTHS = ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"] as const;

/**
 * @param withUser lines name the user after the time, as in /etc/crontab and /etc/cron.d
 * @throws CrontabError with the message of crontab(1)
 */
export function parseCrontab(text: string, withUser: boolean): CronJob[] {
  const jobs: CronJob[] = [];
  const environment: Record<string, string> = {};
  for (const [index, whole] of text.split("\n").entries()) {
    const line = whole.trim();
    if (line === "" || line.startsWith("#")) continue;
    const setting = /^([A-Za-z_]\w*)\s*=\s*(.*)$/.exec(line);
    if (setting !== null) {
      environment[setting[1]!] = setting[2]!.replace(/^(["'])(.*)\1$/, "$2");
      continue;
    }
    jobs.push(parseLine(line, index + 1, withUser, { ...environment }));
  }
  return jobs;
}

function parseLine(
  line: string,
  number: number,
  withUser: boolean,
  environment: Readonly<Record<string, string>>,
): CronJob {
  let rest = line;
  const take = (): string => {
    const match = /^(\S*)\s*/.exec(rest)!;
    rest = rest.slice(match[0].length);
    return match[1]!;
  };
  let fields: string[];
  let reboot = false;
  if (line.startsWith("@")) {
    const nickname = take();
    reboot = nickname === "@reboot";
    const meant = reboot ? "0 0 1 1 *" : NICKNAMES[nickname];
    if (meant === undefined) throw new CrontabError(number, "bad time specifier");
    fields = meant.split(" ");
  } else fields = Array.from({ length: 5 }, take);
  const times = timesOf(fields, number);
  const user = withUser ? take() : "root";
  if (withUser && user === "") throw new CrontabError(number, "bad username");
  if (rest === "") throw new CrontabError(number, "bad command");
  const [command = "", ...input] = rest.split(/(?<!\\)%/).map((part) => part.replaceAll("\\%", "%"));
  return { times, reboot, user, command, input: input.length === 0 ? "" : `${input.join("\n")}\n`, environment };
}

/** Parses a cron schedule: five fields or a nickname such as @daily. @throws CrontabError */
export function cronTimes(schedule: string): CalendarTimes {
  return timesOf((NICKNAMES[schedule] ?? schedule).trim().replaceAll("?", "*").split(/\s+/), 1);
}

function timesOf(fields: readonly string[], line: number): CalendarTimes {
  const field = (
    at: number,
    low: number,
    high: number,
    what: string,
    names: readonly string[] = [],
    first = 0,
  ): ReadonlySet<number> => {
    const set = numbers(fields[at] ?? "", low, high, names, first);
    if (set === undefined) throw new CrontabError(line, `bad ${what}`);
    return set;
  };
  const minutes = field(0, 0, 59, "minute");
  const hours = field(1, 0, 23, "hour");
  const days = field(2, 1, 31, "day-of-month");
  const months = field(3, 1, 12, "month", MONTHS, 1);
  const weekdays = new Set([...field(4, 0, 7, "day-of-week", WEEKDAYS)].map((day) => day % 7));
  // if both fields are restricted, a match in either is enough
  const [anyDay, anyWeekday] = [fields[2]!.startsWith("*"), fields[4]!.startsWith("*")];
  return {
    years: undefined,
    months,
    fitsDay: (day, weekday) =>
      anyDay || anyWeekday ? days.has(day) && weekdays.has(weekday) : days.has(day) || weekdays.has(weekday),
    hours,
    minutes,
    seconds: new Set([0]),
  };
}

function numbers(
  text: string,
  low: number,
  high: number,
  names: readonly string[],
  first: number,
): ReadonlySet<number> | undefined {
  const found = new Set<number>();
  for (const part of text.split(",")) {
    const match = /^(\*|[a-z0-9]+)(?:-([a-z0-9]+))?(?:\/(\d+))?$/i.exec(part);
    if (match === null) return undefined;
    const value = (word: string): number => {
      const name = names.indexOf(word.toLowerCase().slice(0, 3));
      return /^\d+$/.test(word) ? Number(word) : name < 0 ? Number.NaN : name + first;
    };
    const from = match[1] === "*" ? low : value(match[1]!);
    const to =
      match[1] === "*" ? high : match[2] === undefined ? (match[3] === undefined ? from : high) : value(match[2]);
    const step = match[3] === undefined ? 1 : Number(match[3]);
    if (!(from >= low && to <= high && from <= to && step >= 1)) return undefined;
    for (let one = from; one <= to; one += step) found.add(one);
  }
  return found;
}
