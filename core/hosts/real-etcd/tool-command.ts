/**
 * Translates an etcdctl or etcdutl command line for the real program. Every flag is rewritten as one word, so the
 * program cannot split the line differently and take an untranslated word for a path or a command to run.
 */
import type { ProgramIo } from "../../programs/program.ts";
import type { ForegroundCommand } from "../foreground-process.ts";
import { TOOL_FLAGS, TOOL_VARIABLES } from "./known-settings.ts";
import {
  checkedListeners,
  checkedPath,
  DEFAULT_PEER_URL,
  membersToDial,
  type RealEnvironment,
  realEnvironment,
  urlsToDial,
} from "./translation.ts";
import { NativeAddresses } from "../native-addresses.ts";

export type RealTool = "etcdctl" | "etcdutl";

export type ToolCommand = RealEnvironment & ForegroundCommand;

type Line = Pick<ProgramIo, "argv" | "env" | "path" | "addressBook">;

/** etcdctl's commands whose arguments are not files, except for those of `snapshot`. */
const CLIENT_COMMANDS: ReadonlySet<string> = new Set(
  `alarm auth check compaction completion defrag del downgrade elect endpoint get help lease lock member move-leader
  options put role snapshot txn user version watch`.split(/\s+/),
);
const OFFLINE_COMMANDS: ReadonlySet<string> = new Set(
  "backup check completion defrag hashkv help migrate snapshot version".split(" "),
);

/**
 * @returns for a command that the real program cannot run on a host, the reason
 * @throws RealEtcdError
 */
export function realToolCommand(tool: RealTool, io: Line): ToolCommand | string {
  const { words, flags } = parse(io.argv);
  const valueOf = (flag: string): string | undefined =>
    flags.findLast(([name]) => name === flag)?.[1] ??
    (tool === "etcdctl" ? io.env[`ETCDCTL_${flag.toUpperCase().replaceAll("-", "_")}`] || undefined : undefined);
  const has = (flag: string): boolean => flags.some(([name]) => name === flag) || valueOf(flag) !== undefined;
  const reason = tool === "etcdctl" ? whyNotReal(io, words, has, valueOf) : "";
  if (reason !== "") return reason;
  if (words[0] !== undefined && !(tool === "etcdctl" ? CLIENT_COMMANDS : OFFLINE_COMMANDS).has(words[0]))
    return "the lab cannot translate this command";
  for (const [name, value] of flags) {
    if (!TOOL_FLAGS.has(name)) return `the lab does not know the flag ${dashed(name)}`;
    if (value === undefined && takesValue(name, words)) return `the flag ${dashed(name)} needs an argument`;
  }

  const [group = "", verb = ""] = words;
  const add = (flag: string, value: string): void => void (has(flag) || flags.unshift([flag, value]));
  if (tool === "etcdctl") add("endpoints", "127.0.0.1:2379");
  // Both programs accept the beginning of a command's name.
  if (group === "snapshot" && verb !== "" && "restore".startsWith(verb)) {
    if (!flags.findLast(([name]) => name === "data-dir")?.[1])
      flags.push(["data-dir", `${valueOf("name") ?? "default"}.etcd`]);
    // The two must match after translation.
    add("initial-advertise-peer-urls", DEFAULT_PEER_URL);
    add("initial-cluster", `default=${DEFAULT_PEER_URL}`);
  }
  // The program would look in its own working directory, which has not been checked for links.
  if (tool === "etcdutl" && group === "backup") add("backup-dir", "");
  if (tool === "etcdutl" && (group === "backup" || group === "check")) add("data-dir", "");
  // `snapshot save` writes to NAME.part first, and a WAL is created as NAME.tmp.
  const path = (name: string, suffix = ".part"): string => checkedPath(io.path(name), io.path("/"), suffix);
  const addresses = new NativeAddresses(io.addressBook);
  const translate = (flag: string, value: string): string => {
    if (value === "")
      return tool === "etcdutl" && group !== "snapshot" && /^(?:backup|data)-dir$/.test(flag) ? path(".") : value;
    const kind = TOOL_VARIABLES.get(flag);
    if (kind === "path") return path(value, ".tmp");
    if (kind === "members") return membersToDial(value, addresses);
    return kind === "dial" ? urlsToDial(value, addresses) : value;
  };
  const firstFile = group === "snapshot" ? 2 : group === "hashkv" ? 1 : Infinity;
  const real = words.map((word, at) => (at >= firstFile ? path(word) : word));
  const cut = real.findIndex((word) => word.startsWith("-"));
  const written = flags.map(([name, value = "true"]) => `${dashed(name)}=${translate(name, value)}`);
  const environment = realEnvironment(io.env, `${tool.toUpperCase()}_`, TOOL_VARIABLES, translate);
  checkedListeners(addresses);
  return {
    args: cut < 0 ? [...real, ...written] : [...real.slice(0, cut), ...written, "--", ...real.slice(cut)],
    ...environment,
    readsInput:
      group === "txn" ||
      (group === "put" && words.length === 2 && !has("ignore-value")) ||
      (group === "user" && valueOf("interactive") === "false"),
    printsPaths: tool === "etcdutl" || firstFile < Infinity || has("data-dir"),
  };
}

const dashed = (flag: string): string => (flag.length === 1 ? `-${flag}` : `--${flag}`);

const takesValue = (flag: string, words: readonly string[]): boolean =>
  (TOOL_FLAGS.get(flag) ?? "switch") !== "switch" || (flag === "prefix" && words[0] === "check");

function parse(argv: readonly string[]): { words: string[]; flags: [name: string, value: string | undefined][] } {
  const words: string[] = [];
  const flags: [string, string | undefined][] = [];
  for (let at = 0; at < argv.length; at++) {
    const word = argv[at]!;
    if (word === "--") return { words: [...words, ...argv.slice(at + 1)], flags };
    const [, name, joined] = /^--([^=]+)(?:=(.*))?$/s.exec(word) ?? /^-([^-])(?:=?(.+))?$/s.exec(word) ?? [];
    if (name === undefined) words.push(word);
    else flags.push([name, joined ?? (takesValue(name, words) ? argv[++at] : undefined)]);
  }
  return { words, flags };
}

/** "" if the real etcdctl can run the command. */
function whyNotReal(
  { argv, env }: Line,
  [group, verb, ...rest]: readonly string[],
  has: (flag: string) => boolean,
  valueOf: (flag: string) => string | undefined,
): string {
  if (env["ETCDCTL_API"] === "2") return "the lab does not translate v2 commands";
  if (group === "make-mirror" || group === "migrate" || has("discovery-srv") || has("d"))
    return "it would resolve names and paths on your computer";
  if (
    (group === "lock" && rest.length > 0) ||
    // A word that begins with a dash would be written behind "--".
    (group === "watch" &&
      (argv.includes("--") || [verb, ...rest].some((word) => word?.startsWith("-")) || has("interactive") || has("i")))
  )
    return "it could start a program on your computer";
  const setsPassword = group === "user" && (verb === "passwd" || (verb === "add" && rest[0]?.includes(":") === false));
  const prompts =
    (setsPassword && !has("no-password") && !has("new-user-password") && valueOf("interactive") !== "false") ||
    (valueOf("user")?.includes(":") === false && !has("password"));
  return prompts ? "it has no terminal to ask for a password" : "";
}
