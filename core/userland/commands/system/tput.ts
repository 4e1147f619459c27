/**
 * tput: prints the escape sequences for colors and cursor movement. Lab terminals are xterms; a cron job has no
 * terminal.
 */
import type { Commands } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";

const CSI = "\x1b[";
const KNOWN = /^(?:xterm|screen|tmux|linux|vt\d+|ansi|dumb)/;
const EXIT = { lacks: 1, misuse: 2, terminal: 3, capability: 4 } as const;
const [COLUMNS, LINES] = [80, 24];

const colour =
  (base: 30 | 40) =>
  (number = 0): string =>
    `${CSI}${number < 8 ? base + number : number < 16 ? base + 52 + number : `${base + 8};5;${number}`}m`;

const CAPABILITIES: ReadonlyMap<string, string | ((...numbers: number[]) => string)> = new Map(
  Object.entries({
    bold: `${CSI}1m`,
    dim: `${CSI}2m`,
    sitm: `${CSI}3m`,
    ritm: `${CSI}23m`,
    smul: `${CSI}4m`,
    rmul: `${CSI}24m`,
    blink: `${CSI}5m`,
    rev: `${CSI}7m`,
    smso: `${CSI}7m`,
    rmso: `${CSI}27m`,
    sgr0: `\x1b(B${CSI}m`,
    op: `${CSI}39;49m`,
    setaf: colour(30),
    setab: colour(40),
    clear: `${CSI}H${CSI}2J${CSI}3J`,
    el: `${CSI}K`,
    ed: `${CSI}J`,
    cr: "\r",
    bel: "\x07",
    home: `${CSI}H`,
    cup: (row = 0, column = 0): string => `${CSI}${row + 1};${column + 1}H`,
    cuu1: `${CSI}A`,
    cuu: (rows = 0): string => `${CSI}${rows}A`,
    sc: "\x1b7",
    rc: "\x1b8",
    civis: `${CSI}?25l`,
    cnorm: `${CSI}?12l${CSI}?25h`,
  }),
);

function tput(call: Tool): number {
  const { stdout, stderr, env } = call.io;
  const refuse = (why: string, code: number): number => (call.fail(why), code);
  const terminal = call.value("T") ?? env["TERM"] ?? "";
  if (terminal === "") return refuse("No value for $TERM and no -T specified", EXIT.misuse);
  if (!KNOWN.test(terminal)) return refuse(`unknown terminal "${terminal}"`, EXIT.terminal);
  const isDumb = terminal === "dumb";
  const numbers = new Map([
    // in `$(tput cols)`, only stderr is the terminal
    ["cols", Number(env["COLUMNS"]) || ([stdout, stderr].find((one) => one.isTerminal)?.columns ?? COLUMNS)],
    ["lines", Number(env["LINES"]) || LINES],
    ["colors", isDumb ? -1 : terminal.includes("256") ? 256 : 8],
  ]);
  const name = call.operand(0);
  const found = CAPABILITIES.get(name);
  if (numbers.has(name)) call.write(`${numbers.get(name)!}\n`);
  else if (found === undefined) return refuse(`unknown terminfo capability '${name}'`, EXIT.capability);
  else if (isDumb && name !== "bel" && name !== "cr") return name === "clear" ? EXIT.misuse : EXIT.lacks;
  else call.write(typeof found === "string" ? found : found(...call.words.slice(1).map((word) => Number(word) || 0)));
  return 0;
}

export const commands: Commands = { tput: tool("tput", "T: x", tput, EXIT.misuse) };
