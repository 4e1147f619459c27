/** `quorum-lab backup extract` in a rehearsal's shells: the real command, with its paths translated to the host's. */
import { dirname, join } from "node:path";
import { backupExtract } from "../command-line/commands/backup.ts";
import { findTopic, parseCommandLine, scan, usageAdvice } from "../command-line/parse.ts";
import { UsageError } from "../command-line/usage-error.ts";
import { cleanEnvironment, type SpawnMember } from "../hosts/member/member-process.ts";
import type { Program, ProgramIo } from "../programs/program.ts";

/** Only known options pass, so that no untranslated path can name a file of the user's computer. @throws UsageError */
function translated(io: ProgramIo, real: (name: string) => string): string[] {
  const command = backupExtract.name.split(" ");
  const line = parseCommandLine(io.argv);
  if (line.kind !== "command") return [...command, "--help"];
  const [file = "", ...selection] = line.input.operands;
  const flags = line.input.options.map(({ name, value }) =>
    value === undefined
      ? `--${name}`
      : `--${name}=${backupExtract.options[name]!.complete === "files" ? real(value) : value}`,
  );
  return [...command, ...flags, "--", real(file), ...selection];
}

/** @param etcdProgram quorum-lab is in the same directory */
export function extractProgram(etcdProgram: string, spawn: SpawnMember): Program {
  return async (io) => {
    const { words } = scan(io.argv);
    if (findTopic(words[0] === "help" ? words.slice(1) : words).topic !== backupExtract) {
      io.stderr.write("quorum-lab: only backup extract is available in the lab\n");
      return 2;
    }
    const typed = new Map<string, string>();
    let args: string[];
    try {
      args = translated(io, (name) => (typed.set(io.path(name), name), io.path(name)));
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      io.stderr.write(`quorum-lab: ${error.message}\n${usageAdvice(error, io.argv)}`);
      return 2;
    }
    const cwd = dirname(etcdProgram);
    const child = spawn({ program: join(cwd, "quorum-lab"), args, env: cleanEnvironment(), cwd });
    const errors: Buffer[] = [];
    child.onOutput((data, stream) => (stream === "out" ? io.stdout.write(data) : errors.push(data)));
    const stop = (): boolean => child.kill("SIGTERM");
    io.signal.addEventListener("abort", stop);
    const code = await new Promise<number | null>((resolve) => child.onExit(resolve));
    io.signal.removeEventListener("abort", stop);
    io.stderr.write(
      [...typed].reduce((text, [real, name]) => text.replaceAll(real, () => name), Buffer.concat(errors).toString()),
    );
    return code ?? 1;
  };
}
