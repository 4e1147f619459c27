/** Parses logrotate's configuration: global settings, and `FILES { ... }` blocks that override them. */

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
  /** the log stays as it is */
  readonly copy: boolean;
  /** days after which an old log goes; 0: never */
  readonly maxAge: number;
  /** the number of the youngest */
  readonly start: number;
  /** stays behind the number */
  readonly extension: string;
  /** where old logs go, from the log's folder; "": beside it */
  readonly oldDir: string;
  /** its mode, where it is to be made */
  readonly oldDirMode: number | undefined;
  /** undefined: the day, or with `hourly` the hour */
  readonly dateFormat: string | undefined;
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
  /** file and line of its first name, and of its end */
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
  copy: { copy: true },
  nocopy: { copy: false },
  noolddir: { oldDir: "" },
  nocreateolddir: { oldDirMode: undefined },
  // nothing is sent anywhere, and scripts and packing are the caller's
  nomail: {},
  su: {},
};
const SIZES: Readonly<Record<string, "size" | "minSize" | "maxSize">> = {
  size: "size",
  minsize: "minSize",
  maxsize: "maxSize",
};
const SCRIPTS: ReadonlySet<string> = new Set(["prerotate", "postrotate", "firstaction", "lastaction"]);

/** 100, 100k, 10M, 1G @returns undefined where it is no size */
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

/** @returns what a line changes; a text for a value that is wrong; undefined where nobody knows it */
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
  /** of a file, or of all that count in a folder */
  textsOf(name: string): readonly { readonly name: string; readonly text: string }[];
  /** @param fails the run ends with 1 */
  complain(problem: string, fails: boolean): void;
}

/** Settings outside of a block count for all blocks that follow, in other files too. */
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
    // a brace may share its line with names and settings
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
