/** Formats a command's usage and help in cobra's default layout. */
import { type Command, commandName, useLine } from "./command.ts";
import { defaultText, type FlagDefinition } from "./flags.ts";

/** Flags as pflag lists them. */
export function flagLines(flags: readonly FlagDefinition[]): string {
  const shown = flags.filter((flag) => !flag.hidden).sort((a, b) => (a.name < b.name ? -1 : 1));
  const rows = shown.map((flag) => {
    const type = flag.kind === "bool" ? "" : ` ${flag.kind}`;
    const value =
      flag.default === "" || (flag.kind !== "string" && ["false", "0"].includes(flag.default))
        ? ""
        : ` (default ${defaultText(flag)})`;
    return [
      `  ${flag.shorthand === undefined ? "    " : `-${flag.shorthand}, `}--${flag.name}${type}`,
      `${flag.usage}${value}`,
    ] as const;
  });
  const width = Math.max(...rows.map(([name]) => name.length)) + 3;
  return rows.map(([name, usage]) => `${name.padEnd(width)}${usage}\n`).join("");
}

export interface UsageStyle {
  /** the root's command names, grouped under titles */
  readonly groups?: Readonly<Record<string, readonly string[]>>;
  /** omit the root's inherited flags and its --help */
  readonly hidesRootFlags?: boolean;
  /** a command's description in a list; defaults to its short text */
  readonly summary?: (command: Command) => string;
}

function commandLists(path: readonly Command[], { groups, summary = ({ short }) => short }: UsageStyle): string[] {
  const own = path.at(-1)!.commands ?? [];
  // the `help` command is added only when the tree is run
  const listed =
    path.length === 1 && !own.some(({ use }) => use.startsWith("help"))
      ? [...own, { use: "help", short: "Help about any command" }]
      : own;
  const children = listed.filter((child) => !child.hidden).sort((a, b) => (commandName(a) < commandName(b) ? -1 : 1));
  if (children.length === 0) return [];
  const width = Math.max(11, ...children.map((child) => commandName(child).length));
  const lines = (commands: readonly Command[]): string =>
    commands.map((child) => `  ${commandName(child).padEnd(width)} ${summary(child)}\n`).join("");
  if (groups === undefined || path.length > 1) return [`Available Commands:\n${lines(children)}`];
  return Object.entries(groups).map(
    ([title, names]) => `${title}\n${lines(children.filter((child) => names.includes(commandName(child))))}`,
  );
}

export function cobraUsage(path: readonly Command[], style: UsageStyle = {}): string {
  const command = path.at(-1)!;
  const way = path.map(commandName).join(" ");
  const lists = commandLists(path, style);
  const handedDown = (one: Command): readonly FlagDefinition[] =>
    one === path[0] && style.hidesRootFlags === true ? [] : (one.inherited ?? []);
  const help: FlagDefinition = {
    name: "help",
    shorthand: "h",
    kind: "bool",
    default: "false",
    usage: `help for ${commandName(command)}`,
  };
  const own =
    path.length === 1 && style.hidesRootFlags === true ? [] : [...(command.flags ?? []), help, ...handedDown(command)];
  const global = path.slice(0, -1).flatMap(handedDown);
  return [
    `Usage:\n${command.run === undefined ? "" : `  ${useLine(path)}\n`}${lists.length === 0 ? "" : `  ${way} [command]\n`}`,
    ...(command.example === undefined ? [] : [`Examples:\n${command.example.trim().replace(/^/gm, "  ")}\n`]),
    ...lists,
    ...(own.length === 0 ? [] : [`Flags:\n${flagLines(own)}`]),
    ...(global.length === 0 ? [] : [`Global Flags:\n${flagLines(global)}`]),
    ...(lists.length === 0 ? [] : [`Use "${way} [command] --help" for more information about a command.\n`]),
  ].join("\n");
}

/** The command's description, followed by its usage. */
export function cobraHelp(path: readonly Command[]): string {
  const { long, short } = path.at(-1)!;
  return `${long ?? short}\n\n${cobraUsage(path)}`;
}
