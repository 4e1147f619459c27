/** ps: the processes of this host, chosen and shown as procps does it, with options of UNIX (-ef), BSD (aux) and GNU (--sort). */
import { Arguments } from "../../../../programs/text/getopt.ts";
import { programName, usageOf } from "../../kernel/usage.ts";
import { Accounts } from "../../accounts.ts";
import { allProcesses, loginsOf } from "../../process-list.ts";
import type { Commands, ShellCommand, ShellControl } from "../command.ts";
import { Refusal } from "../tool.ts";
import { type Column, COLUMNS, type Listed } from "./columns.ts";

const OPTIONS = "e,A a x f F l L j w cols,columns,width: H,forest o,format: p,q,pid: ppid: C: u,U,user: sort: no-headers,no-heading,no-header bsd user-form";

/** `aux`, `axo pid`: letters without a dash, as the options that mean the same. Scripts write `-aux` too. */
function fromBsd(word: string): string[] {
  const [, letters, valued] = /^(?:-(?=aux|ax))?([axuwfh]*)([opU]?)$/.exec(word) ?? [];
  if (letters === undefined || word === "") return /^\d+$/.test(word) ? ["--bsd", "-p", word] : [word];
  const meaning: Readonly<Record<string, string>> = { u: "--user-form", h: "--no-headers", f: "-H" };
  return ["--bsd", ...[...letters, ...valued!].map((letter) => meaning[letter] ?? `-${letter}`)];
}

function optionsOf(argv: readonly string[]): Arguments {
  const words: string[] = [];
  for (const word of argv)
    words.push(...(/^-[a-zA-Z]*[opqCuU]$|^--(format|p?pid|user|sort|cols|columns|width)$/.test(words.at(-1) ?? "") ? [word] : fromBsd(word)));
  const options = new Arguments(words, OPTIONS);
  const wrong = options.unknown ?? options.incomplete ?? options.words[0];
  if (wrong !== undefined) throw new Refusal(`${wrong} is no option of the lab's ps, or lacks its value`);
  return options;
}

const listOf = (options: Arguments, name: string): string[] => options.values(name).flatMap((one) => one.split(/[,\s]+/).filter(Boolean));

/** What is chosen in any of the ways; without one, what has a terminal. A shell that only waits is listed where it is asked for. */
function chosen(options: Arguments, { host }: ShellControl): Listed[] {
  const [accounts, services, logins] = [new Accounts(host.files), host.processes(), loginsOf(host)];
  const [pids, parents, programs, users] = ["p", "ppid", "C", "u"].map((name) => listOf(options, name)) as [string[], string[], string[], string[]];
  if (options.has("p") && (pids.length === 0 || pids.some((pid) => !/^\d+$/.test(pid)))) throw new Refusal("process ID list syntax error");
  const [all, some] = [options.has("e") || options.has("x"), [pids, parents, programs, users].flat().length > 0];
  return [...allProcesses(host), ...logins.filter(({ pid }) => (!all && !some) || pids.includes(String(pid)))]
    .map((row) => ({
      ...row,
      ...usageOf(row),
      uid: accounts.id("passwd", row.user) ?? 0,
      seconds: Math.max(0, Date.now() - row.startedAt) / 1000,
      terminal: row.pid === 1 || services.some(({ pid }) => pid === row.pid) ? "?" : "pts/0",
    }))
    .filter(
      (row) =>
        all ||
        (!some && row.terminal !== "?") ||
        pids.includes(String(row.pid)) ||
        parents.includes(String(COLUMNS["ppid"]!.of(row))) ||
        programs.includes(programName(row)) ||
        users.includes(row.user) ||
        users.includes(String(row.uid)),
    );
}

function columnOf(name: string): Column {
  if (!Object.hasOwn(COLUMNS, name)) throw new Refusal(`unknown user-defined format specifier "${name}"; here there are ${Object.keys(COLUMNS).join(", ")}`);
  return COLUMNS[name]!;
}

function sorted(rows: readonly Listed[], keys: readonly string[]): Listed[] {
  const orders = [...keys, "pid"].map((key) => {
    const { of, by = of } = columnOf(key.replace(/^[-+]/, ""));
    return (a: Listed, b: Listed): number => (key.startsWith("-") ? -1 : 1) * (Number(by(a) > by(b)) - Number(by(a) < by(b)));
  });
  return rows.toSorted((a, b) => orders.reduce((found, order) => found || order(a, b), 0));
}

function usualColumns(options: Arguments): string {
  if (options.has("user-form")) return "user pid %cpu %mem vsz rss tname stat start_time bsdtime args";
  if (options.has("F")) return "user=UID pid ppid c sz rss psr stime tname time cmd";
  if (options.has("l") && options.has("f")) return "f s user=UID pid ppid c opri ni addr sz wchan stime tname time cmd";
  if (options.has("l")) return "f s uid pid ppid c opri ni addr sz wchan tname time ucmd";
  // of a process's threads the first one is listed
  if (options.has("L")) return options.has("f") ? "user=UID pid ppid pid=LWP c nlwp stime tname time cmd" : "pid pid=LWP tname time ucmd";
  if (options.has("j")) return options.has("f") ? "user=UID pid ppid pid=PGID pid=SID c stime tname time cmd" : "pid pid=PGID pid=SID tname time ucmd";
  if (options.has("f")) return "user=UID pid ppid c stime tname time cmd";
  return options.has("bsd") ? "pid tname stat bsdtime args" : "pid tname time ucmd";
}

/** `-o pid=,args:40`: an empty title for all takes the line of titles away. */
function tableOf(rows: readonly Listed[], options: Arguments): string {
  const columns = (options.has("o") ? listOf(options, "o") : usualColumns(options).split(" ")).map((one) => {
    const [, name = "", width, title] = /^([^:=]*)(?::(\d{1,3}))?(?:=(.*))?$/.exec(one) ?? [];
    const column = columnOf(name);
    return { ...column, title: title ?? column.title, width: Number(width ?? column.width) };
  });
  const titles = options.has("no-headers") || columns.every(({ title }) => title === "") ? [] : [columns.map(({ title }) => title)];
  const cells = [...titles, ...rows.map((row) => columns.map(({ of }) => String(of(row))))];
  const widths = columns.map(({ width }, at) => Math.max(width, ...cells.map((row) => row[at]!.length)));
  const cell = (text: string, at: number): string =>
    columns[at]!.text !== true ? text.padStart(widths[at]!) : at === columns.length - 1 ? text : text.padEnd(widths[at]!);
  return cells.map((row) => `${row.map(cell).join(" ")}\n`).join("");
}

const ps: ShellCommand = async (io, shell) => {
  try {
    const options = optionsOf(io.argv);
    const rows = sorted(chosen(options, shell), listOf(options, "sort"));
    io.stdout.write(tableOf(rows, options));
    return rows.length > 0 ? 0 : 1;
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    io.stderr.write(`error: ${error.message}\n`);
    return 1;
  }
};

export const commands: Commands = { ps };
