/**
 * Rewrites a command line from a lab host for the installed kubectl. Every flag becomes one argument, `--name=value`,
 * so kubectl cannot split the line differently and take an unchecked argument for a flag.
 */
import type { Address, AddressBook } from "../../../base/platform/address-book.ts";
import { FlagError, FlagSet } from "../../cobra/flags.ts";
import type { ProgramIo } from "../../program.ts";
import { GLOBAL } from "../global-flags.ts";
import { readKubeconfig } from "../connection/kubeconfig.ts";
import { type Target, targetOf } from "../connection/target.ts";
import { type Arguments, type Flag, parseArguments } from "./arguments.ts";
import { CannotDelegateError, CopiedFiles } from "./files.ts";
import { KNOWN_COMMANDS, KNOWN_OUTPUT } from "./known-commands.ts";
import { copyKustomization } from "./kustomization.ts";
import { listeningOnHost } from "./listening.ts";

export interface DelegatedCommand {
  readonly words: readonly string[];
  /** absent if it needs no server */
  readonly target?: Target;
  readonly files: CopiedFiles;
  readonly readsInput: boolean;
}

/** These flags are not passed: their effect is in the kubeconfig that kubectl is given. */
const CONNECTING: ReadonlySet<string> = new Set(
  `kubeconfig context cluster user server token username password certificate-authority client-certificate client-key
  tls-server-name insecure-skip-tls-verify`.split(/\s+/),
);

/**
 * @param argv without the verb
 * @throws CannotDelegateError; KubectlError for what is wrong with the kubeconfig
 */
export function delegateCommand(verb: string, argv: readonly string[], io: ProgramIo): DelegatedCommand {
  const known = KNOWN_COMMANDS.get(verb);
  if (known === undefined) throw new CannotDelegateError(`the command ${verb} is not known`);
  const typed = parseArguments(argv, known.flags);
  const [subcommand] = typed.positional;
  if (subcommand !== undefined && known.subcommands?.includes(subcommand) === false)
    throw new CannotDelegateError(`the command ${verb} ${subcommand} is not known`);
  const bindsUsers = /^(?:create (?:cluster)?rolebinding|set subject)$/.test(`${verb} ${subcommand}`);
  const connects = ([name]: Flag): boolean => CONNECTING.has(name) && !(name === "user" && bindsUsers);
  const target = targetFor(typed.flags.filter(connects), io);
  const refusal =
    verb === "kustomize" ? undefined : io.addressBook.network?.refusal(serverPlace(target, io.addressBook));
  if (refusal !== undefined && refusal.code !== "ECONNREFUSED") throw new CannotDelegateError(refusal.message);

  const files = new CopiedFiles(io);
  const isRecursive = typed.flags.some(([name]) => name === "recursive");
  const passed = {
    ...typed,
    flags: typed.flags
      .filter((flag) => !connects(flag))
      .map(([name, value]): Flag => [name, value === "" ? value : passedValue(name, value, files, isRecursive)]),
  };
  const { positional, flags, rest } =
    verb === "kustomize"
      ? kustomizing(passed, files)
      : verb === "proxy" || verb === "port-forward"
        ? listeningOnHost(verb, passed, io)
        : passed;
  const own = [...positional, ...flags.map(wordOf)];
  // Not for -i: no lab container reads stdin, and input consumed for it would be missing from the next command.
  const readsInput = own.some((word) => /(?:^|[=,])-(?:$|,)/.test(word));
  return { words: [verb, ...own, ...rest], target, files, readsInput };
}

/** The server's real address. */
export function serverPlace({ server }: Target, book: AddressBook): Address {
  const { hostname, port, protocol } = new URL(server);
  const place = book.resolve({
    host: hostname.replace(/^\[|\]$/g, ""),
    port: Number(port) || (protocol === "https:" ? 443 : 80),
  });
  return book.router?.locate(place) ?? place;
}

const wordOf = ([name, value]: Flag): string => `--${name}=${value}`;

function targetFor(connecting: readonly Flag[], io: ProgramIo): Target {
  const flags = new FlagSet(GLOBAL);
  try {
    flags.parse(connecting.map(wordOf));
  } catch (error) {
    throw error instanceof FlagError ? new CannotDelegateError(error.message) : error;
  }
  const target = targetOf(io, readKubeconfig(io, flags.string("kubeconfig")), flags);
  if (!URL.canParse(target.server)) throw new CannotDelegateError(`the server ${target.server} is not a URL`);
  return target;
}

/** Replaces the names of files with those of their copies. */
function passedValue(flag: string, value: string, files: CopiedFiles, isRecursive: boolean): string {
  const each = (copy: (name: string) => string): string => value.split(",").map(copy).map(listed).join(",");
  switch (flag) {
    case "filename":
      return each((name) => (name === "-" ? name : files.manifests(name, isRecursive)));
    case "from-file":
      return each((source) => files.source(source));
    case "from-env-file":
      return each((name) => files.file(name));
    case "cert":
    case "custom":
    case "key":
    case "patch-file":
      return files.file(value);
    case "kustomize":
      return copyKustomization(value, files);
    case "output":
      if (!KNOWN_OUTPUT.test(value)) throw new CannotDelegateError(`the output format ${value} is not known`);
      return value;
    default:
      return value;
  }
}

/** As one item of a list that pflag reads as CSV. */
const listed = (path: string): string => (/[",\r\n]/.test(path) ? `"${path.replaceAll('"', '""')}"` : path);

function kustomizing({ positional, flags, rest }: Arguments, files: CopiedFiles): Arguments {
  if (flags.some(([name, value]) => name === "help" && value === "true"))
    return { positional: [], flags: [["help", "true"]], rest: [] };
  const [directory = ".", ...others] = [...positional, ...rest.slice(1)];
  if (others.length > 0) throw new CannotDelegateError("kustomize takes one directory");
  return { positional: [copyKustomization(directory, files)], flags, rest: [] };
}
