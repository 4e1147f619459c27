/**
 * Translates an etcdctl or etcdutl command line for the real program. Every flag is rewritten as one word, so the
 * program cannot split the line differently and take an untranslated word for a path or a command to run.
 */
import type { ProgramIo } from "../../programs/program.ts";
import { VALUED_FLAGS } from "../../userland/corrections/etcdctl-arguments.ts";
import { DEFAULT_PEER_URL, realEnvironment, refuseLinks, urlsToDial } from "./translation.ts";

export type RealTool = "etcdctl" | "etcdutl";

export interface ToolCommand {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly readsInput: boolean;
  /** Its standard output names files, and contains no keys or values. */
  readonly printsPaths: boolean;
}

type Line = Pick<ProgramIo, "argv" | "env" | "path" | "addressBook">;

const PATH_FLAG = /^(?:cert|key|cacert|.*-dir|.*-file|output)$/;
const URL_FLAG = /^(?:endpoints|peer-urls|initial-cluster|initial-advertise-peer-urls)$/;
const ALSO_VALUED = /^(?:.*-dir|target-version|initial-memory-map-size|new-user-password)$/;
/** etcdctl's commands whose arguments are not files, except for those of `snapshot`. */
const CLIENT_COMMANDS: ReadonlySet<string> = new Set(
  `alarm auth check compaction completion defrag del downgrade elect endpoint get help lease lock member move-leader
  options put role snapshot txn user version watch`.split(/\s+/),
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
  const path = (name: string): string => {
    const real = io.path(name);
    // `snapshot save` writes to the second first
    for (const one of [real, `${real}.part`]) refuseLinks(one);
    return real;
  };
  const translate = (flag: string, value: string): string =>
    value !== "" && PATH_FLAG.test(flag)
      ? path(value)
      : URL_FLAG.test(flag)
        ? urlsToDial(value, io.addressBook)
        : value;
  const firstFile =
    group === "snapshot" ? 2 : tool === "etcdutl" && !/^(?:help|completion)$/.test(group) ? 1 : Infinity;
  const real = words.map((word, at) => (at >= firstFile ? path(word) : word));
  const dashed = real.findIndex((word) => word.startsWith("-"));
  const written = flags
    // An unknown flag may take the next word as its value, so those without a value come last.
    .toSorted(([, a], [, b]) => Number(a === undefined) - Number(b === undefined))
    .map(
      ([name, value]) =>
        `${isShort(name) ? "-" : "--"}${name}${value === undefined ? "" : `=${translate(name, value)}`}`,
    );
  return {
    args: dashed < 0 ? [...real, ...written] : [...real.slice(0, dashed), ...written, "--", ...real.slice(dashed)],
    env: realEnvironment(io.env, `${tool.toUpperCase()}_`, translate),
    readsInput:
      group === "txn" ||
      (group === "put" && words.length === 2 && !has("ignore-value")) ||
      (group === "user" && valueOf("interactive") === "false"),
    printsPaths: firstFile < Infinity || has("data-dir"),
  };
}

const isShort = (flag: string): boolean => flag.length === 1;

function parse(argv: readonly string[]): { words: string[]; flags: [name: string, value: string | undefined][] } {
  const words: string[] = [];
  const flags: [string, string | undefined][] = [];
  for (let at = 0; at < argv.length; at++) {
    const word = argv[at]!;
    if (word === "--") return { words: [...words, ...argv.slice(at + 1)], flags };
    const [, name, joined] = /^--([^=]+)(?:=(.*))?$/s.exec(word) ?? /^-([^-])(?:=?(.+))?$/s.exec(word) ?? [];
    if (name === undefined) words.push(word);
    else {
      const isValued = VALUED_FLAGS.has(name) || ALSO_VALUED.test(name) || (name === "prefix" && words[0] === "check");
      flags.push([name, joined ?? (isValued ? argv[++at] : undefined)]);
    }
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
  if (group !== undefined && !CLIENT_COMMANDS.has(group)) return "the lab cannot translate this command";
  if (
    (group === "lock" && rest.length > 0) ||
    (group === "watch" && (argv.includes("--") || has("interactive") || has("i")))
  )
    return "it could start a program on your computer";
  const setsPassword = group === "user" && (verb === "passwd" || (verb === "add" && rest[0]?.includes(":") === false));
  const prompts =
    (setsPassword && !has("no-password") && !has("new-user-password") && valueOf("interactive") !== "false") ||
    (valueOf("user")?.includes(":") === false && !has("password"));
  return prompts ? "it has no terminal to ask for a password" : "";
}
