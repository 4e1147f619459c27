/** fuser: lists the processes that have a file or port of this host open. */
import { programName } from "../../kernel/usage.ts";
import type { Commands } from "../command.ts";
import { statOf } from "../shared/file-lookup.ts";
import { type Tool, tool } from "../shared/tool.ts";
import { socketsOf, filesOf } from "./open-files.ts";

/** PIDs go to stdout and everything else to stderr, so that `kill $(fuser 2379/tcp)` works. */
function fuser(call: Tool): number {
  const { io, shell } = call;
  const { files } = shell.host;
  let found = false;
  for (const word of call.words) {
    const port = (call.value("n") === "tcp" ? /^(\d+)/ : /^(\d+)\/tcp$/).exec(word)?.[1];
    if (port === undefined && statOf(io, word) === undefined)
      io.stderr.write(`Specified filename ${word} does not exist.\n`);
    const name = port === undefined ? files.shown(io.path(word)) : `${port}/tcp`;
    const users = shell.host
      .processes()
      .filter((process) =>
        port === undefined
          ? filesOf(process, shell).some((row) => row.name === name)
          : socketsOf(shell).some((one) => one.process.pid === process.pid && one.local.port === Number(port)),
      );
    const reports = users.length > 0 && !call.has("s");
    if (reports && call.has("v") && !found) io.stderr.write(`${"".padEnd(21)}USER        PID ACCESS COMMAND\n`);
    for (const [at, process] of reports ? users.entries() : []) {
      if (at === 0 || call.has("v"))
        io.stderr.write(
          `${at === 0 ? `${name}:` : ""}`.padEnd(20) + (call.has("v") ? ` ${process.user.padEnd(9)}` : ""),
        );
      io.stdout.write(` ${String(process.pid).padStart(5)}`);
      if (call.has("v") || at === users.length - 1)
        io.stderr.write(call.has("v") ? ` F.... ${programName(process)}\n` : "\n");
    }
    if (call.has("k")) for (const { pid } of users) shell.processes.signal(pid, "SIGKILL");
    found ||= users.length > 0;
  }
  return Number(!found);
}

export const commands: Commands = { fuser: tool("fuser", "k,kill n,namespace: s,silent v,verbose", fuser) };
