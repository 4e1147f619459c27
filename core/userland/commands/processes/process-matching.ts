/** Shared by pgrep, pidof, pkill and killall: selects and signals a host's services and shell processes. */
import { programName } from "../../kernel/usage.ts";
import { allProcesses } from "../../process-list.ts";
import { readFileSync } from "../../../base/platform/permissions/fs.ts";
import type { ProcessRow } from "../../world.ts";
import type { ShellCommand, ShellControl } from "../command.ts";
import { expressionOf } from "../shared/regex-argument.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";
import { signalOf } from "../../shell/signals.ts";

/** Command lines that only wrap a listed process or the search itself. bash would have replaced them with exec. */
const LEADING = /^(\S*sh (-c )?|sudo |nohup )*(\S*\/)?(etcd|kube-apiserver)( |$)|\b(pgrep|pkill|pidof|killall)\b/;

function candidates(shell: ShellControl): ProcessRow[] {
  const services = shell.host.processes();
  return allProcesses(shell.host).filter(
    (row) => row.pid !== 1 && (services.some(({ pid }) => pid === row.pid) || !LEADING.test(row.command)),
  );
}

export const CRITERIA = "f,full x,exact i,ignore-case n,newest o,oldest u,U,euid,uid: c,count F,pidfile:";

function pidIn({ io }: Tool, file: string): number {
  try {
    const [pid] = /^\d+(?=\s|$)/.exec(readFileSync(io.path(file), "utf8")) ?? [];
    if (pid !== undefined) return Number(pid);
  } catch {
    // procps prints no reason
  }
  throw new ToolError("pidfile not valid", true);
}

export function matching(call: Tool): ProcessRow[] {
  const [[text], user, file] = [call.words, call.value("u"), call.value("F")];
  const pid = file === undefined ? undefined : pidIn(call, file);
  if (text === undefined && user === undefined && pid === undefined)
    throw new ToolError("no matching criteria specified");
  const pattern = expressionOf(
    text ?? "",
    { extended: true, ignoresCase: call.has("i"), ...(call.has("x") && { at: "all" }) },
    "regex error: ",
  );
  const rows = candidates(call.shell)
    .filter((row) => pid === undefined || row.pid === pid)
    .filter(
      (row) =>
        pattern.test(call.has("f") ? row.command : programName(row)) &&
        (user === undefined || row.user === call.accounts.user(user)?.name),
    )
    .sort((a, b) => a.startedAt - b.startedAt);
  if (call.has("c")) call.write(`${rows.length}\n`);
  return call.has("n") ? rows.slice(-1) : call.has("o") ? rows.slice(0, 1) : rows;
}

export const named = (call: Tool, name: string): ProcessRow[] =>
  candidates(call.shell).filter((row) => programName(row) === name.split("/").at(-1));

export function killCommand(name: string, spec: string, find: (call: Tool) => ProcessRow[]): ShellCommand {
  const run = (call: Tool): number => {
    const signal = signalOf(call.value("s") ?? "TERM");
    if (signal === undefined) throw new ToolError(`Unknown signal "${call.value("s")!}".`);
    const rows = find(call);
    for (const row of rows) {
      const problem = call.shell.processes.signal(row.pid, `SIG${signal}`);
      if (problem !== undefined) call.fail(`killing pid ${row.pid} failed: ${problem}`);
      else if (call.has("e")) call.write(`${programName(row)} killed (pid ${row.pid})\n`);
    }
    return rows.length > 0 && call.code === 0 ? 0 : 1;
  };
  // -9 and -KILL
  return (io, shell) =>
    tool(
      name,
      `s,signal: ${spec}`,
      run,
      2,
    )({ ...io, argv: io.argv.map((word) => word.replace(/^-(\d+|[A-Z]{3,}\d?)$/, "--signal=$1")) }, shell);
}
