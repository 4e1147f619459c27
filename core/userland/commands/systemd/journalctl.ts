/** journalctl: reads a host's journal, filtered by unit, boot, line count or time, and follows it. */
import { PerlExpression } from "../../tools/text/perl-expressions.ts";
import { bootsIn, KERNEL, levelNamed, LEVELS } from "../../kernel/log.ts";
import { bootId } from "../../kernel/proc-files.ts";
import type { JournalLine, ShellHost } from "../../world.ts";
import type { Commands, ShellCommand } from "../command.ts";
import { journalText, journalTag, unitPattern, unitTime } from "./unit-status.ts";
import { Arguments } from "../../tools/text/getopt.ts";
import { withUsage } from "../shared/help.ts";

const OPTIONS =
  "unit,u: lines,n: since,S: until,U: output,o: grep,g: priority,p: identifier,t: follow,f no-pager reverse,r pager-end,e catalog,x boot: list-boots dmesg,k full,l " +
  "all,a quiet,q no-tail no-hostname utc";

/**
 * Program output always has priority "info", whatever it contains. Only systemd's own messages have other priorities.
 */
const SYSTEMD: readonly (readonly [RegExp, string])[] = [
  [/^Failed to start /, "err"],
  [/: Failed with result /, "warning"],
  [/: Main process exited, /, "notice"],
];

function levelOf({ pid, text, level }: JournalLine): number {
  return (
    level ?? LEVELS.indexOf((pid === 1 ? SYSTEMD.find(([pattern]) => pattern.test(text)) : undefined)?.[1] ?? "info")
  );
}

/** Parses "err", "3" or "warning..err". Returns undefined if the text is invalid. */
function levelsOf(text: string): readonly [number, number] | undefined {
  const ends = text.split("..").map(levelNamed);
  if (ends.length > 2 || ends.includes(-1)) return undefined;
  return ends.length === 1 ? [0, ends[0]!] : [Math.min(...ends), Math.max(...ends)];
}

const stamped = (line: JournalLine, host: string, stamp: string): string =>
  `${stamp} ${journalText(line, host).slice("Nov 24 04:15:09 ".length)}`;

/** The journal fields, for machine-readable output. */
function fieldsOf(line: JournalLine, host: string): Readonly<Record<string, string>> {
  return {
    __REALTIME_TIMESTAMP: String(Math.round(line.at * 1000)),
    PRIORITY: String(levelOf(line)),
    _HOSTNAME: host,
    _PID: String(line.pid),
    SYSLOG_IDENTIFIER: journalTag(line),
    ...(line.pid === 1 ? { _SYSTEMD_UNIT: "init.scope", UNIT: line.unit } : { _SYSTEMD_UNIT: line.unit }),
    _COMM: journalTag(line),
    MESSAGE: line.text,
  };
}

/** The output formats of -o. */
const FORMS: Readonly<Record<string, (line: JournalLine, host: string) => string>> = {
  short: journalText,
  "short-iso": (line, host) => stamped(line, host, `${new Date(line.at).toISOString().slice(0, 19)}+0000`),
  "short-precise": (line, host) =>
    stamped(
      line,
      host,
      `${journalText(line, host).slice(0, 15)}.${String(Math.floor(line.at % 1000)).padStart(3, "0")}000`,
    ),
  "short-unix": (line, host) => stamped(line, host, (line.at / 1000).toFixed(6)),
  cat: (line) => line.text,
  json: (line, host) => JSON.stringify(fieldsOf(line, host)),
  "json-pretty": (line, host) => JSON.stringify(fieldsOf(line, host), null, "\t"),
};

/** Rewrites `-b N` as `--boot=N`, because a negative number looks like an option. */
function withBoot(argv: readonly string[]): string[] {
  const words = [...argv];
  for (let at = 0; at < words.length; at++) {
    const [, before, own, behind] =
      /^(?:(-[aefklqrx]*)b|--boot)([-+]?\d+)?(?<=b|boot|\d)([a-z]*)$/.exec(words[at]!) ?? [];
    if (behind === undefined) continue;
    const next =
      own === undefined && behind === "" && /^[-+]?\d+$|^[\da-f]{32}$/.test(words[at + 1] ?? "")
        ? words.splice(at + 1, 1)[0]
        : undefined;
    const letters = `${before ?? "-"}${behind}`;
    words.splice(at, 1, `--boot=${own ?? next ?? "0"}`, ...(letters === "-" ? [] : [letters]));
  }
  return words;
}

/** `-n` alone means ten lines. */
const withCount = (word: string, at: number, all: readonly string[]): string =>
  /^-[a-z]*n$/.test(word) && !/^-[a-z]*[ugot]/.test(word) && !/^(\+?\d+|all)$/.test(all[at + 1] ?? "")
    ? `${word}${TAIL}`
    : word;

/** Case-sensitive only if the pattern has an uppercase letter. @returns undefined if the pattern is invalid */
function grepped(pattern: string): PerlExpression | undefined {
  try {
    return new PerlExpression(pattern, !/[A-Z]/.test(pattern), (source) => source);
  } catch {
    return undefined;
  }
}

function listBoots(boots: readonly (readonly JournalLine[])[], host: ShellHost): string {
  const rows = boots.map(
    (lines, at) =>
      `${String(at + 1 - boots.length).padStart(3)} ${bootId(host, lines[0]!.at)} ${unitTime(lines[0]!.at)} ${unitTime(lines.at(-1)!.at)}\n`,
  );
  return `IDX ${"BOOT ID".padEnd(32)} ${"FIRST ENTRY".padEnd(27)} LAST ENTRY\n${rows.join("")}`;
}

/** The number of existing lines that -f and -e show. */
const TAIL = 10;

const journalctl: ShellCommand = async (io, shell) => {
  const options = new Arguments(withBoot(io.argv).map(withCount), OPTIONS);
  const wrong = options.unknown ?? options.incomplete;
  if (wrong !== undefined) {
    io.stderr.write(
      `journalctl: ${options.unknown === undefined ? `option '${wrong}' requires an argument` : `unrecognized option '${wrong}'`}\n`,
    );
    return 1;
  }
  const now = Date.now();
  const since = timeOf(options.value("since"), now);
  const until = timeOf(options.value("until"), now);
  if (since === null || until === null) {
    io.stderr.write(`Failed to parse timestamp: ${options.value(since === null ? "since" : "until")}\n`);
    return 1;
  }
  const priority = options.value("priority") ?? "debug";
  const levels = levelsOf(priority);
  if (levels === undefined) {
    io.stderr.write(`Unknown log level ${priority}\n`);
    return 1;
  }
  const form = FORMS[options.value("output") ?? "short"];
  if (form === undefined) {
    io.stderr.write(`lab: journalctl supports only these output formats: ${Object.keys(FORMS).join(", ")}\n`);
    return 1;
  }
  const units = (options.has("dmesg") ? [KERNEL] : options.values("unit")).map(unitPattern);
  const tags = options.values("identifier");
  const follow = options.has("follow");
  // a path selects the messages of that executable
  const fields = options.words.map(
    (word) => word.replace(/^\/(.*\/)?/, "_COMM=").split(/=(.*)/s) as [name: string, value?: string],
  );
  const pattern = grepped(options.value("grep") ?? "");
  const unread = fields.find(([, value]) => value === undefined)?.[0];
  if (pattern === undefined || unread !== undefined) {
    io.stderr.write(
      unread === undefined
        ? `Bad pattern "${options.value("grep")!}"\n`
        : `Failed to add match '${unread}': Invalid argument\n`,
    );
    return 1;
  }
  const matches = (line: JournalLine): boolean =>
    (units.length === 0 || units.some((unit) => unit.test(line.unit))) &&
    fields.every(([name]) =>
      fields.some(([same, value]) => same === name && fieldsOf(line, shell.host.hostname)[name] === value),
    ) &&
    (tags.length === 0 || tags.includes(journalTag(line))) &&
    levelOf(line) >= levels[0] &&
    levelOf(line) <= levels[1] &&
    pattern.test(line.text);
  const format = (line: JournalLine): string => `${form(line, shell.host.hostname)}\n`;

  // subscribe before reading, so that no line is missed
  const fresh: JournalLine[] = [];
  let emit = (line: JournalLine): void => void fresh.push(line);
  const stop = follow ? shell.host.journal.follow((line) => emit(line)) : undefined;
  try {
    const boots = bootsIn(await shell.host.journal.read());
    if (options.has("list-boots")) {
      io.stdout.write(listBoots(boots, shell.host));
      return 0;
    }
    // 0 is the current boot, -1 the previous one, 1 the first
    const boot = options.value("boot") ?? (options.has("dmesg") ? "0" : "all");
    const named = boots.find((one) => bootId(shell.host, one[0]!.at) === boot);
    const chosen =
      boot === "all"
        ? boots.flat()
        : boot === "0"
          ? (boots.at(-1) ?? [])
          : /^[-+]?\d{1,9}$/.test(boot)
            ? boots.at(Number(boot) - 1)
            : named;
    if (chosen === undefined) {
      io.stderr.write(`Data from the specified boot (${boot}) is not available: No such boot ID in journal\n`);
      return 1;
    }
    let lines = chosen.filter(
      (line) => matches(line) && (since === undefined || line.at >= since) && (until === undefined || line.at <= until),
    );
    const count = options.value("lines") ?? (follow ? String(TAIL) : options.has("pager-end") ? "1000" : undefined);
    if (count !== undefined && count !== "all") lines = Number(count) === 0 ? [] : lines.slice(-Number(count));
    if (options.has("reverse")) lines.reverse();
    if (lines.length === 0 && !follow && !options.has("quiet")) io.stdout.write("-- No entries --\n");
    io.stdout.write(lines.map(format).join(""));
    if (!follow) return 0;
    const seen = new Set(lines);
    emit = (line) => {
      if (matches(line)) io.stdout.write(format(line));
    };
    for (const line of fresh) if (!seen.has(line)) emit(line);
    await new Promise<void>((resolve) => {
      if (io.signal.aborted) resolve();
      else io.signal.addEventListener("abort", () => resolve(), { once: true });
    });
    return 130;
  } finally {
    stop?.();
  }
};

const UNITS: Readonly<Record<string, number>> = {
  s: 1,
  sec: 1,
  second: 1,
  m: 60,
  min: 60,
  minute: 60,
  h: 3600,
  hour: 3600,
  d: 86400,
  day: 86400,
};

/** Parses "5 min ago", "-10m", "today" or "2026-11-24 04:00". Returns null if the text is invalid. */
function timeOf(text: string | undefined, now: number): number | undefined | null {
  if (text === undefined) return undefined;
  const relative = /^-?\s*(\d+)\s*([a-z]+?)s?(\s+ago)?$/i.exec(text.trim());
  const unit =
    relative === null ? undefined : (UNITS[relative[2]!.toLowerCase()] ?? UNITS[`${relative[2]!.toLowerCase()}s`]);
  if (relative !== null && unit !== undefined) return now - Number(relative[1]) * unit * 1000;
  const day = 86_400_000;
  const midnight = Math.floor(now / day) * day;
  if (text === "today") return midnight;
  if (text === "yesterday") return midnight - day;
  if (text === "now") return now;
  const clock = /^\d{1,2}:\d{2}(:\d{2})?$/.test(text)
    ? `${new Date(midnight).toISOString().slice(0, 10)} ${text}`
    : text;
  const parsed = Date.parse(/[zZ]|UTC$/.test(clock) ? clock.replace(" UTC", "Z") : `${clock.replace(" ", "T")}Z`);
  return Number.isNaN(parsed) ? null : parsed;
}

export const commands: Commands = {
  journalctl: withUsage("journalctl [OPTION]... [FIELD=VALUE]...", OPTIONS, journalctl),
};
