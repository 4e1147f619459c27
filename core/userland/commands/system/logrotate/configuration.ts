/** Parses logrotate's configuration: global settings, and `FILES { ... }` blocks that override them. */

export interface LogSettings {
  readonly every: "hour" | "day" | "week" | "month" | "year" | "size";
  /** in bytes: `size`, and the limits that combine with a time interval */
  readonly size: number;
  readonly minSize: number;
  readonly maxSize: number;
  /** number of old logs to keep */
  readonly rotate: number;
  readonly compress: boolean;
  readonly delayCompress: boolean;
  readonly missingOk: boolean;
  readonly ifEmpty: boolean;
  readonly copyTruncate: boolean;
  /** leave the original log unchanged */
  readonly copy: boolean;
  /** days after which an old log is deleted; 0 for never */
  readonly maxAge: number;
  /** the number of the newest old log */
  readonly start: number;
  /** the extension that follows the number */
  readonly extension: string;
  /** directory for old logs, relative to the log's; "" for the same directory */
  readonly oldDir: string;
  /** the mode of that directory, if it is to be created */
  readonly oldDirMode: number | undefined;
  /** defaults to the date, plus the hour with `hourly` */
  readonly dateFormat: string | undefined;
  /** create a new empty log; the mode defaults to that of the old log */
  readonly create: boolean;
  readonly mode: number | undefined;
  /** user and group, if given */
  readonly owner: readonly string[];
  readonly dateExt: boolean;
  readonly sharedScripts: boolean;
  readonly scripts: Readonly<Record<string, string>>;
}

export interface LogBlock extends LogSettings {
  /** as written, with unexpanded globs */
  readonly patterns: readonly string[];
  /** file and line of the block's start and end */
  readonly from: string;
  readonly to: string;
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
  copy: false,
  maxAge: 0,
  start: 1,
  extension: "",
  oldDir: "",
  oldDirMode: undefined,
  dateFormat: undefined,
  create: false,
  mode: undefined,
  owner: [],
  dateExt: false,
  sharedScripts: false,
  scripts: {},
};

/** Directives without a value. */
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
  copy: { copy: true },
  nocopy: { copy: false },
  noolddir: { oldDir: "" },
  nocreateolddir: { oldDirMode: undefined },
  // no mail is sent, and scripts and compression run as the caller
  nomail: {},
  su: {},
};
const SIZES: Readonly<Record<string, "size" | "minSize" | "maxSize">> = {
  size: "size",
  minsize: "minSize",
  maxsize: "maxSize",
};
const SCRIPTS: ReadonlySet<string> = new Set(["prerotate", "postrotate", "firstaction", "lastaction"]);

/** 100, 100k, 10M, 1G @returns undefined if the size is invalid */
function bytesOf(text: string): number | undefined {
  const [, count, unit = ""] = /^(\d+)([kMG]?)$/.exec(text.replace("K", "k")) ?? [];
  return count === undefined ? undefined : Number(count) * 1024 ** ["", "k", "M", "G"].indexOf(unit);
}

const COUNTS: Readonly<Record<string, readonly [key: "rotate" | "maxAge" | "start", what: string]>> = {
  rotate: ["rotate", "rotation count"],
  maxage: ["maxAge", "maximum age"],
  start: ["start", "start count"],
};
const TEXTS: Readonly<Record<string, "extension" | "oldDir" | "dateFormat">> = {
  extension: "extension",
  olddir: "oldDir",
  dateformat: "dateFormat",
};

/**
 * @returns the settings that a line changes, an error message for a bad value, or undefined for an unknown directive
 */
function settingOf([name = "", value = "", ...rest]: readonly string[]): Partial<LogSettings> | string | undefined {
  if (name in Object.prototype) return undefined;
  if (name === "create" || name === "createolddir") {
    const mode = /^[0-7]{3,4}$/.test(value) ? Number.parseInt(value, 8) : undefined;
    return name === "create"
      ? { create: true, owner: mode === undefined ? [value, ...rest] : rest, mode }
      : { oldDirMode: mode ?? 0o755 };
  }
  const [count, text, size] = [COUNTS[name], TEXTS[name], SIZES[name]];
  // no comment may follow a count
  const number = [value, ...rest].join(" ");
  if (name === "rotate" && number === "-1") return { rotate: Number.POSITIVE_INFINITY };
  if (count !== undefined) return /^\d+$/.test(number) ? { [count[0]]: Number(number) } : `bad ${count[1]} '${number}'`;
  if (text !== undefined) return { [text]: value };
  if (size === undefined) return PLAIN[name];
  const bytes = bytesOf(value);
  if (bytes === undefined)
    return /\D$/.test(value) && !/[kKMG]$/.test(value) ? `unknown unit '${value.at(-1)!}'` : `bad size '${value}'`;
  return size === "size" ? { every: "size", size: bytes } : { [size]: bytes };
}

const wordsOf = (line: string): string[] =>
  [...line.matchAll(/"([^"]*)"|'([^']*)'|[^\s"']+/g)].map(([word, double, single]) => double ?? single ?? word);

export interface ConfigurationSource {
  /** reads a file, or all eligible files in a directory */
  textsOf(name: string): readonly { readonly name: string; readonly text: string }[];
  /** @param fails whether logrotate exits with 1 */
  complain(problem: string, fails: boolean): void;
}

/** Settings outside a block apply to all later blocks, including those in other files. */
export class Configuration {
  readonly blocks: LogBlock[] = [];
  private all = START;

  constructor(private readonly source: ConfigurationSource) {}

  /** @param within the files that include it */
  read(name: string, within: readonly string[] = []): void {
    for (const file of this.source.textsOf(name)) {
      if (within.includes(file.name)) this.source.complain(`${file.name} includes itself`, true);
      else this.readText(file.text, [...within, file.name]);
    }
  }

  private readText(text: string, files: readonly string[]): void {
    let patterns: string[] = [];
    let from = "";
    let block: LogSettings | undefined;
    let isSpoilt = false;
    // a brace may share a line with file names and directives
    const lines = text.split("\n").flatMap((line, at) =>
      line
        .replace(/^\s*#.*|(?<!^\s*(?:rotate|maxage|start) .*)\s#.*/, "")
        .split(/(?<=[{}])|(?=[{}])/)
        .map((part) => ({ part: part.trim(), at: `${files.at(-1)!}:${at + 1}`, whole: line })),
    );
    const complain = (at: string, problem: string, fails = true): void =>
      this.source.complain(`${at} ${problem}`, fails);
    for (let index = 0; index < lines.length; index++) {
      const { part, at } = lines[index]!;
      const words = wordsOf(part.replace(/^(\w+)\s*=/, "$1 "));
      const [name = ""] = words;
      if (part === "{") block = this.all;
      else if (part === "}") {
        if (block === undefined) complain(at, "unexpected } (missing previous '{')");
        else if (isSpoilt) this.source.complain(`found error in ${patterns.join(" ")} , skipping`, true);
        else this.blocks.push({ ...block, patterns, from, to: at });
        [block, patterns, isSpoilt] = [undefined, [], false];
      } else if (block === undefined && /^["'/]/.test(part)) {
        if (patterns.length === 0) from = at;
        patterns.push(...words);
      } else if (name === "include") this.read(words[1] ?? "", files);
      else if (SCRIPTS.has(name)) {
        const end = lines.findIndex((line, later) => later > index && line.part === "endscript");
        if (end < 0) return complain(at, `${name} without endscript`);
        const script = [...new Map(lines.slice(index + 1, end).map((line) => [line.at, line.whole])).values()].join(
          "\n",
        );
        if (block !== undefined) block = { ...block, scripts: { ...block.scripts, [name]: script } };
        index = end;
      } else if (part !== "") {
        const setting = settingOf(words);
        if (setting === undefined) complain(at, `unknown option '${name}' -- ignoring line`, false);
        else if (typeof setting === "string") {
          complain(at, setting);
          isSpoilt = block !== undefined;
        } else if (block === undefined) this.all = { ...this.all, ...setting };
        else block = { ...block, ...setting };
      }
    }
    if (block !== undefined) complain(lines.at(-1)!.at, "missing '}'");
  }
}
