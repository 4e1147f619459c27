/** logrotate's configuration: settings for all logs, and blocks `FILES { ... }` with their own. */

export interface LogSettings {
  readonly every: "hour" | "day" | "week" | "month" | "year" | "size";
  /** bytes, of `size`; and the bounds that go with a time */
  readonly size: number;
  readonly minSize: number;
  readonly maxSize: number;
  /** old logs that are kept */
  readonly rotate: number;
  readonly compress: boolean;
  readonly delayCompress: boolean;
  readonly missingOk: boolean;
  readonly ifEmpty: boolean;
  readonly copyTruncate: boolean;
  /** a new empty log; its mode, or undefined for that of the old one */
  readonly create: boolean;
  readonly mode: number | undefined;
  /** user and group, as far as they are named */
  readonly owner: readonly string[];
  readonly dateExt: boolean;
  readonly sharedScripts: boolean;
  readonly scripts: Readonly<Record<string, string>>;
}

export interface LogBlock extends LogSettings {
  /** as they were written, with their patterns */
  readonly patterns: readonly string[];
}

const START: LogSettings = {
  every: "size",
  size: 1024 * 1024,
  minSize: 0,
  maxSize: Number.POSITIVE_INFINITY,
  rotate: 0,
  compress: false,
  delayCompress: false,
  missingOk: false,
  ifEmpty: true,
  copyTruncate: false,
  create: false,
  mode: undefined,
  owner: [],
  dateExt: false,
  sharedScripts: false,
  scripts: {},
};

/** Settings that are one word. */
const PLAIN: Readonly<Record<string, Partial<LogSettings>>> = {
  hourly: { every: "hour" },
  daily: { every: "day" },
  weekly: { every: "week" },
  monthly: { every: "month" },
  yearly: { every: "year" },
  compress: { compress: true },
  nocompress: { compress: false },
  delaycompress: { delayCompress: true },
  nodelaycompress: { delayCompress: false },
  missingok: { missingOk: true },
  nomissingok: { missingOk: false },
  ifempty: { ifEmpty: true },
  notifempty: { ifEmpty: false },
  copytruncate: { copyTruncate: true },
  nocopytruncate: { copyTruncate: false },
  nocreate: { create: false },
  dateext: { dateExt: true },
  nodateext: { dateExt: false },
  sharedscripts: { sharedScripts: true },
  nosharedscripts: { sharedScripts: false },
  // nothing is sent anywhere, and what is old may go
  nomail: {},
  noolddir: {},
};
const SIZES: Readonly<Record<string, "size" | "minSize" | "maxSize">> = { size: "size", minsize: "minSize", maxsize: "maxSize" };
const SCRIPTS: ReadonlySet<string> = new Set(["prerotate", "postrotate", "firstaction", "lastaction"]);

/** 100, 100k, 10M, 1G @returns undefined where it is no size */
function bytesOf(text: string): number | undefined {
  const [, count, unit = ""] = /^(\d+)([kMG]?)$/.exec(text) ?? [];
  return count === undefined ? undefined : Number(count) * 1024 ** ["", "k", "M", "G"].indexOf(unit);
}

/** @returns what a line changes; undefined where nobody knows it */
function settingOf([name = "", value = "", ...rest]: readonly string[]): Partial<LogSettings> | undefined {
  if (Object.hasOwn(PLAIN, name)) return PLAIN[name];
  if (name === "rotate") return /^(-1|\d+)$/.test(value) ? { rotate: value === "-1" ? Number.POSITIVE_INFINITY : Number(value) } : undefined;
  // everybody is root on a host: there is no owner to give a log to
  if (name === "su") return {};
  if (name === "create") {
    const mode = [value, ...rest].find((word) => /^0?[0-7]{3}$/.test(word));
    return { create: true, owner: [value, ...rest].filter((word) => word !== mode), mode: mode === undefined ? undefined : Number.parseInt(mode, 8) };
  }
  const key = Object.hasOwn(SIZES, name) ? SIZES[name]! : undefined;
  const bytes = bytesOf(value);
  if (key === undefined || bytes === undefined) return undefined;
  return key === "size" ? { every: "size", size: bytes } : { [key]: bytes };
}

const wordsOf = (line: string): string[] => [...line.matchAll(/"([^"]*)"|'([^']*)'|[^\s"']+/g)].map(([word, double, single]) => double ?? single ?? word);

/** @param complain told of lines that do not count, with their numbers */
export function readConfiguration(text: string, complain: (line: number, problem: string) => void): LogBlock[] {
  const blocks: LogBlock[] = [];
  let all = START;
  let patterns: string[] = [];
  let block: LogBlock | undefined;
  // a brace may share its line with names and settings
  const lines = text.split("\n").flatMap((line, at) =>
    line
      .replace(/^\s*#.*|\s#.*/, "")
      .split(/(?<=[{}])|(?=[{}])/)
      .map((part) => ({ part: part.trim(), at: at + 1, whole: line })),
  );
  for (let index = 0; index < lines.length; index++) {
    const { part, at } = lines[index]!;
    if (part === "") continue;
    if (part === "{") {
      block = { ...all, patterns };
      patterns = [];
      continue;
    }
    if (part === "}") {
      if (block === undefined) complain(at, "unexpected } (missing previous '{')");
      else blocks.push(block);
      block = undefined;
      continue;
    }
    const words = wordsOf(part);
    if (block === undefined && /^["'/]/.test(part)) {
      patterns.push(...words);
      continue;
    }
    if (SCRIPTS.has(words[0]!)) {
      const end = lines.findIndex((line, later) => later > index && line.part === "endscript");
      if (end < 0) {
        complain(at, `${words[0]!} without endscript`);
        return blocks;
      }
      const script = [...new Map(lines.slice(index + 1, end).map((line) => [line.at, line.whole])).values()].join("\n");
      if (block !== undefined) block = { ...block, scripts: { ...block.scripts, [words[0]!]: script } };
      index = end;
      continue;
    }
    const setting = settingOf(words);
    if (setting === undefined) complain(at, `unknown option '${words[0]!}' -- ignoring line`);
    else if (block === undefined) all = { ...all, ...setting };
    else block = { ...block, ...setting };
  }
  if (block !== undefined) complain(lines.at(-1)!.at, "missing '}'");
  return blocks;
}
