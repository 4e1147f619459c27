/**
 * The app's own options. Chromium and test drivers put switches of theirs among them, so what is unknown is passed over here,
 * unlike in the command line programs.
 */
import { fileURLToPath } from "node:url";
import { plainWords } from "../core/cli/arguments.ts";
import { type PublishedPort, readPublishedPort } from "../core/lab/published-ports.ts";

export interface AppOptions {
  /** a folder, or the name of a lab in the library; undefined: the one in the user's data directory */
  readonly lab: string | undefined;
  /** the library of labs; undefined: the one in the user's data directory */
  readonly library: string | undefined;
  /** a folder of drills; undefined: those that came with the app */
  readonly drills: string | undefined;
  readonly members: number;
  /** ports of this machine that lead into the lab, in the form of the command line */
  readonly published: readonly PublishedPort[];
  /** snapshots, saved labs and recordings to be shown */
  readonly files: readonly string[];
}

const MEMBERS_USUAL = 3;
const TOOLS = new Set(["etcd", "etcdctl", "etcdutl"]);
const WINDOW_VERBS = new Set(["start", "open"]);
const TERMINAL_VERBS = new Set(["sh", "lab", "drill", "exam"]);
const TERMINAL_OPTION = /^(?:-h|-c|--help|--version|--browser|--no-open|--port(?:=.*)?)$/;

/** Some desktops name a file by its URL. */
const pathOf = (word: string): string => (word.startsWith("file://") ? fileURLToPath(word) : word);

/** The program of dist/bin that a command line of the installed app is meant for; undefined: it is meant for the window. */
export function programFor(
  argv: readonly string[],
  exists: (path: string) => boolean,
): { readonly name: string; readonly args: readonly string[] } | undefined {
  // an AppImage puts it first where users may not make namespaces
  const args = argv[0] === "--no-sandbox" ? argv.slice(1) : argv;
  const [first = "", ...rest] = args;
  if (TOOLS.has(first)) return { name: first, args: rest };
  const [word = "start"] = plainWords(args);
  const opens = WINDOW_VERBS.has(word) || (!TERMINAL_VERBS.has(word) && exists(pathOf(word)));
  return opens && !args.some((arg) => TERMINAL_OPTION.test(arg)) ? undefined : { name: "quorum-lab", args };
}

/**
 * @param own how many of the plain words name the app itself: its program and, in a working copy, its folder
 * @throws Error for a port in a form that there is not: what the user wants to be open is no switch of somebody else's
 */
export function readOptions(argv: readonly string[], own: number): AppOptions {
  const valuesOf = (name: string): readonly (string | undefined)[] =>
    argv.flatMap((word, at) =>
      word === name ? [argv[at + 1]] : word.startsWith(`${name}=`) ? [word.slice(name.length + 1)] : [],
    );
  const valueOf = (name: string): string | undefined => valuesOf(name).at(-1);
  const published = valuesOf("--publish").map((text = ""): PublishedPort => {
    const port = readPublishedPort(text);
    if (port === undefined) throw new Error(`--publish takes [ADDRESS:]PORT:HOST:HOSTPORT, not ${text}`);
    return port;
  });
  const members = Number(valueOf("--members") ?? MEMBERS_USUAL);
  const named = plainWords(argv)
    .slice(own)
    .filter((word, at) => at > 0 || !WINDOW_VERBS.has(word));
  return {
    lab: valueOf("--lab"),
    library: valueOf("--labs"),
    published,
    drills: valueOf("--drills"),
    files: [...valuesOf("--open").flatMap((file) => file ?? []), ...named].map(pathOf),
    members: Number.isInteger(members) && members >= 1 && members <= 9 ? members : MEMBERS_USUAL,
  };
}
