/** ps: selects and prints this host's processes as procps does. */
import type { Arguments } from "../../../tools/text/getopt.ts";
import { currentUser } from "../../../../base/platform/permissions/user.ts";
import { programName, usageOf } from "../../../kernel/usage.ts";
import { Accounts } from "../../../accounts.ts";
import { allProcesses, loginsOf } from "../../../process-list.ts";
import type { Commands, ShellCommand, ShellControl } from "../../command.ts";
import { ToolError } from "../../shared/tool.ts";
import { type Column, COLUMNS, type Listed } from "./columns.ts";
import { columnsOf, listOf, optionsOf } from "./options.ts";
import type { ProcessRow } from "../../../world.ts";

/** Only the owner and root may see a process's environment. */
function commandOf(row: ProcessRow, options: Arguments): string {
  const variables =
    options.has("variables") && [row.user, "root"].includes(currentUser().name)
      ? Object.entries(row.environment ?? {})
      : [];
  return [
    options.has("program-only") ? programName(row) : row.command,
    ...variables.map((pair) => pair.join("=")),
  ].join(" ");
}

/**
 * The processes that match any selector, or by default those with a terminal. An idle shell is listed only on request.
 */
function chosen(options: Arguments, { host }: ShellControl): Listed[] {
  const [accounts, services, logins] = [new Accounts(host.files), host.processes(), loginsOf(host)];
  const pids = listOf(options, "p");
  if (options.has("p") && (pids.length === 0 || pids.some((pid) => !/^\d+$/.test(pid))))
    throw new ToolError("process ID list syntax error");
  const groupOf = (row: Listed): number => accounts.user(row.user)?.gid ?? 0;
  const namesOf: Readonly<Record<string, (row: Listed) => readonly (string | number)[]>> = {
    p: (row) => [row.pid],
    ppid: (row) => [COLUMNS["ppid"]!.of(row)],
    C: (row) => [programName(row)],
    u: (row) => [row.user, row.uid],
    g: (row) => [groupOf(row), accounts.name("group", groupOf(row))],
    t: ({ terminal }) => [terminal, terminal === "?" ? "-" : `/dev/${terminal}`],
  };
  const ways = Object.keys(namesOf).filter((way) => options.has(way));
  const all = ["e", "d", "x"].some((one) => options.has(one));
  const isChosen = (row: Listed): boolean =>
    all ||
    (ways.length === 0
      ? row.terminal !== "?"
      : ways.some((way) => namesOf[way]!(row).some((name) => listOf(options, way).includes(String(name)))));
  return [
    ...allProcesses(host),
    ...logins.filter(({ pid }) => (!all && ways.length === 0) || pids.includes(String(pid))),
  ]
    .map((row) => ({
      ...row,
      ...usageOf(row),
      shownCommand: commandOf(row, options),
      uid: accounts.id("passwd", row.user) ?? 0,
      seconds: Math.max(0, Date.now() - row.startedAt) / 1000,
      terminal: row.pid === 1 || services.some(({ pid }) => pid === row.pid) ? "?" : "pts/0",
    }))
    .filter((row) => isChosen(row) !== options.has("N"));
}

function columnOf(name: string): Column {
  if (!Object.hasOwn(COLUMNS, name))
    throw new ToolError(
      `unknown user-defined format specifier "${name}"; the lab supports ${Object.keys(COLUMNS).join(", ")}`,
    );
  return COLUMNS[name]!;
}

function sorted(rows: readonly Listed[], keys: readonly string[]): Listed[] {
  const orders = [...keys, "pid"].map((key) => {
    const { of, by = of } = columnOf(key.replace(/^[-+]/, ""));
    return (a: Listed, b: Listed): number =>
      (key.startsWith("-") ? -1 : 1) * (Number(by(a) > by(b)) - Number(by(a) < by(b)));
  });
  return rows.toSorted((a, b) => orders.reduce((found, order) => found || order(a, b), 0));
}

/** `-o pid=,args:40`. If all titles are empty, the header is omitted. */
function tableOf(rows: readonly Listed[], options: Arguments): string {
  const columns = columnsOf(options).map((one) => {
    const [, name = "", width, title] = /^([^:=]*)(?::(\d{1,3}))?(?:=(.*))?$/.exec(one) ?? [];
    const column = columnOf(name);
    return { ...column, title: title ?? column.title, width: Number(width ?? column.width) };
  });
  const titles =
    options.has("no-headers") || columns.every(({ title }) => title === "") ? [] : [columns.map(({ title }) => title)];
  const cells = [...titles, ...rows.map((row) => columns.map(({ of }) => String(of(row))))];
  const widths = columns.map(({ width }, at) => Math.max(width, ...cells.map((row) => row[at]!.length)));
  const cell = (text: string, at: number): string =>
    columns[at]!.text !== true
      ? text.padStart(widths[at]!)
      : at === columns.length - 1
        ? text
        : text.padEnd(widths[at]!);
  return cells.map((row) => `${row.map(cell).join(" ")}\n`).join("");
}

const ps: ShellCommand = async (io, shell) => {
  try {
    const options = optionsOf(io.argv);
    const rows = sorted(chosen(options, shell), listOf(options, "sort"));
    io.stdout.write(tableOf(rows, options));
    return rows.length > 0 ? 0 : 1;
  } catch (error) {
    if (!(error instanceof ToolError)) throw error;
    io.stderr.write(`error: ${error.message}\n`);
    return 1;
  }
};

export const commands: Commands = { ps };
