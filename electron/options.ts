/**
 * The desktop app's options. Unlike the CLI it ignores unknown options, because Chromium and test drivers add their
 * own.
 */
import { fileURLToPath } from "node:url";
import { start } from "../core/cli/syntax/commands/start.ts";
import { findTopic, scan } from "../core/cli/syntax/parse.ts";
import { type PublishedPort, readPublishedPort } from "../core/lab/published-ports.ts";

export interface AppOptions {
  /** A directory, or the name of a lab in the library. Default: the lab in the user's data directory. */
  readonly lab: string | undefined;
  /** The lab library. Default: the one in the user's data directory. */
  readonly library: string | undefined;
  /** A directory of drills. Default: the bundled drills. */
  readonly drills: string | undefined;
  /** A directory of lessons, which are added to the bundled ones. */
  readonly lessons: string | undefined;
  readonly members: number;
  /** Ports of the user's computer that are forwarded into the lab (`--publish`). */
  readonly published: readonly PublishedPort[];
  /** Backups, saved labs, recordings and classes to open. */
  readonly files: readonly string[];
}

const DEFAULT_MEMBERS = 3;
const TOOLS = new Set(["etcd", "etcdctl", "etcdutl"]);
const WINDOW_VERBS = new Set(["start", "open"]);
const TERMINAL_OPTION = /^(?:-h|-c|--help|--version|--browser|--no-open|--(?:port|origin)(?:=.*)?)$/;

/** Some desktop environments pass a file as a URL. */
const pathOf = (argument: string): string => (argument.startsWith("file://") ? fileURLToPath(argument) : argument);

/**
 * The program in dist/bin that should handle a command line of the installed app; undefined if it should open a window.
 */
export function programFor(
  argv: readonly string[],
  exists: (path: string) => boolean,
): { readonly name: string; readonly args: readonly string[] } | undefined {
  // An AppImage prepends this option on systems without unprivileged user namespaces.
  const args = argv[0] === "--no-sandbox" ? argv.slice(1) : argv;
  const [first = "", ...rest] = args;
  if (TOOLS.has(first)) return { name: first, args: rest };
  const [argument = "start"] = scan(args).words;
  const isCommand = findTopic([argument]).topic !== undefined;
  const opens = WINDOW_VERBS.has(argument) || (!isCommand && exists(pathOf(argument)));
  return opens && !args.some((arg) => TERMINAL_OPTION.test(arg)) ? undefined : { name: "quorum-lab", args };
}

const joined = ({ rawName, value }: { rawName: string; value?: string | undefined }): string =>
  value === undefined ? rawName : `${rawName}=${value}`;

/**
 * The arguments for Electron. On Windows, it exits if an argument follows one that looks like a URL, such as
 * `localhost:8080:m1:80`, so each option is joined with its value. The window never runs without its sandbox.
 */
export function windowArguments(args: readonly string[]): string[] {
  const { words, options } = scan(args);
  const paths = words.map(pathOf).map((word) => (word.startsWith("-") ? `./${word}` : word));
  return [...options.filter(({ rawName }) => rawName !== "--no-sandbox").map(joined), ...paths];
}

/** The same request for the CLI, which refuses Chromium's options and opens only one file. */
export function browserCommandLine(args: readonly string[]): string[] {
  const { words, options } = scan(args);
  const file = words.find((word, at) => at > 0 || !WINDOW_VERBS.has(word));
  const own = options.filter(({ name }) => Object.hasOwn(start.options, name)).map(joined);
  return file === undefined ? ["start", "--browser", ...own] : ["open", "--browser", ...own, "--", pathOf(file)];
}

/**
 * @param own how many positional arguments name the app itself: its executable and, in a working copy, its directory
 * @throws Error if a `--publish` value is malformed; unlike an unknown option, it is certainly meant for this app
 */
export function readOptions(argv: readonly string[], own: number): AppOptions {
  const valuesOf = (name: string): readonly (string | undefined)[] =>
    argv.flatMap((argument, at) =>
      argument === name ? [argv[at + 1]] : argument.startsWith(`${name}=`) ? [argument.slice(name.length + 1)] : [],
    );
  const valueOf = (name: string): string | undefined => valuesOf(name).at(-1);
  const published = valuesOf("--publish").map((text = ""): PublishedPort => {
    const port = readPublishedPort(text);
    if (port === undefined) throw new Error(`--publish takes [ADDRESS:]PORT:HOST:HOSTPORT, not ${text}`);
    return port;
  });
  const members = Number(valueOf("--members") ?? DEFAULT_MEMBERS);
  const named = scan(argv)
    .words.slice(own)
    .filter((argument, at) => at > 0 || !WINDOW_VERBS.has(argument));
  return {
    lab: valueOf("--lab"),
    library: valueOf("--labs"),
    published,
    drills: valueOf("--drills"),
    lessons: valueOf("--lessons"),
    files: named.map(pathOf),
    members: Number.isInteger(members) && members >= 1 && members <= 9 ? members : DEFAULT_MEMBERS,
  };
}
