/** Translates a command line from a lab host for the installed kubectl. */
import { firstPositionalIndex } from "../../cobra/command.ts";
import { FlagError, FlagSet } from "../../cobra/flags.ts";
import type { ProgramIo } from "../../program.ts";
import { GLOBAL } from "../global-flags.ts";
import { readKubeconfig } from "../connection/kubeconfig.ts";
import { type Target, targetOf } from "../connection/target.ts";
import { DelegatedFiles, CannotDelegateError } from "./files.ts";
import { listeningOnHost } from "./listening.ts";

export interface DelegatedCommand {
  readonly words: readonly string[];
  readonly target: Target;
  /** files as they were typed, by their real paths */
  readonly typed: ReadonlyMap<string, string>;
  readonly readsInput: boolean;
}

const setOf = (words: string): ReadonlySet<string> => new Set(words.split(" "));

/**
 * Not config, cp, diff, edit and exec, which need the host's files or programs; nor cluster-info, which would show the
 * machine's addresses.
 */
const VERBS = setOf(
  "annotate api-resources api-versions apply attach auth autoscale certificate cordon create debug delete describe drain events explain expose get " +
    "kustomize label logs patch port-forward proxy replace rollout run scale set taint top uncordon version wait",
);
/** What they say goes into the kubeconfig that it is given. */
const CONNECTING = setOf(
  "kubeconfig context cluster user server token username password certificate-authority client-certificate client-key tls-server-name",
);
const NAMING_FILES = setOf("from-env-file patch-file cert key custom");
/** Any other flag that may name a file or start a program, of a later kubectl too. */
const SUSPECT = /(?<!pro)file|dir|path|-output|kuberc|edit|www|socket|helm|plugins|exec|restrictor|mount|network/;
const LETTERS: Readonly<Record<string, string>> = { f: "filename", k: "kustomize", s: "server", o: "output" };
/** Flags that take no value, so that `--` behind them is the end of all flags. */
const SWITCH =
  /^(?:-[itq]+|--(?:command|rm|stdin|tty|quiet|attach|expose|dry-run|privileged|share-processes|replace|same-node))$/;

/** @throws NotHandedOver; KubectlError for what is wrong with the kubeconfig */
export function delegateCommand(io: ProgramIo): DelegatedCommand {
  const at = firstPositionalIndex(io.argv, GLOBAL);
  const verb = io.argv[at] ?? "";
  if (!VERBS.has(verb) || io.argv.includes("edit-last-applied")) throw new CannotDelegateError(verb);
  const files = new DelegatedFiles(io);
  const { passed, connecting, rest } = sorted(verb, io.argv.toSpliced(at, 1), files);
  const flags = new FlagSet(GLOBAL);
  try {
    flags.parse(connecting);
  } catch (error) {
    throw error instanceof FlagError ? new CannotDelegateError(error.message) : error;
  }
  const target = targetOf(io, readKubeconfig(io, flags.string("kubeconfig")), flags);
  if (!URL.canParse(target.server)) throw new CannotDelegateError(target.server);
  const own =
    verb === "kustomize"
      ? kustomizing(passed, files)
      : verb === "proxy" || verb === "port-forward"
        ? listeningOnHost(verb, passed, io)
        : passed;
  // not with -i: no container of a lab reads, and what was read for it would be missing from the next command
  const readsInput = passed.some((word) => /(?:^|[=,])-(?:$|,)/.test(word));
  return { words: [verb, ...own, ...rest], target, typed: files.typed, readsInput };
}

/**
 * Each word is looked at, though it may be the value of the flag before it; what is rewritten becomes one word, so that
 * none slips by.
 */
function sorted(
  verb: string,
  words: string[],
  files: DelegatedFiles,
): { passed: string[]; connecting: string[]; rest: string[] } {
  const passed: string[] = [];
  const connecting: string[] = [];
  const bindsUsers =
    words.some((word) => /^(?:(?:cluster)?rolebinding|subject)$/.test(word)) && (verb === "create" || verb === "set");
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (word === "--") {
      if (/^-[^=]*$/.test(passed.at(-1) ?? "") && !SWITCH.test(passed.at(-1)!)) throw new CannotDelegateError("--");
      return { passed, connecting, rest: [word, ...words] };
    }
    const { switches, name, inline } = flagOf(word, verb);
    const value = (): string => inline ?? words.shift() ?? "";
    const pass = (text: string): void => void passed.push(...switches, `--${name}=${text}`);
    const each = (map: (one: string) => string): string => value().split(",").map(map).map(listed).join(",");
    if (CONNECTING.has(name) && !(name === "user" && bindsUsers)) connecting.push(`--${name}=${value()}`);
    else if (name === "insecure-skip-tls-verify") connecting.push(word);
    else if (name === "filename") pass(each((one) => (one === "-" ? one : files.real(one))));
    else if (name === "from-file") pass(each((one) => files.source(one)));
    else if (name === "kustomize") pass(files.kustomization(value()));
    else if (NAMING_FILES.has(name)) pass(files.real(value()));
    else if (name === "output") pass(withoutFile(value()));
    else if (SUSPECT.test(name) && name !== "delete-emptydir-data") throw new CannotDelegateError(word);
    else passed.push(word);
  }
  return { passed, connecting, rest: [] };
}

/**
 * @returns `name` is "" of a word that is no flag, or none that is rewritten; `switches` stood before it in one word,
 *   as in -Rf
 */
function flagOf(
  word: string,
  verb: string,
): { readonly switches: readonly string[]; readonly name: string; readonly inline: string | undefined } {
  const long = /^--([^=]+)(?:=(.*))?$/s.exec(word);
  // pflag takes the one for the other
  if (long !== null) return { switches: [], name: long[1]!.replaceAll("_", "-"), inline: long[2] };
  const [, before = "", letter = "", behind = ""] =
    (verb === "logs" ? /^-([fpAh]*)(.?)(.*)$/s : /^-([ARiqtwh]*)(.?)(.*)$/s).exec(word) ?? [];
  if (letter !== "" && !/[fksonlLcpve=\d]/.test(letter)) throw new CannotDelegateError(word);
  return {
    switches: before === "" ? [] : [`-${before}`],
    name: LETTERS[letter] ?? "",
    inline: behind === "" ? undefined : behind.replace(/^=/, ""),
  };
}

/** As one item of a list that pflag reads as CSV. */
const listed = (path: string): string => (/[",]/.test(path) ? `"${path.replaceAll('"', '""')}"` : path);

function withoutFile(format: string): string {
  if (/^[^=]*file/i.test(format)) throw new CannotDelegateError(format);
  return format;
}

/** It prints what one folder makes: its flags are for plugins, and for writing. */
function kustomizing(words: readonly string[], files: DelegatedFiles): readonly string[] {
  if (words.length > 1 || words[0]?.startsWith("-") === true) throw new CannotDelegateError("kustomize");
  return [files.kustomization(words[0] ?? ".")];
}
