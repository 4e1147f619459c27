/** `quorum-lab backup extract` in a rehearsal's shells: the real command, with its paths translated to the host's. */
import { dirname, join } from "node:path";
import { parseArgs } from "node:util";
import { cleanEnvironment, type SpawnMember } from "../hosts/member/member-process.ts";
import type { Program, ProgramIo } from "../programs/program.ts";

const OPTIONS = {
  namespace: { type: "string", short: "n" },
  revision: { type: "string" },
  prefix: { type: "string" },
  "encryption-config": { type: "string" },
  "no-secrets": { type: "boolean" },
  json: { type: "boolean" },
  help: { type: "boolean", short: "h" },
} as const;

/** Only known options pass, so that no untranslated path can name a file of the user's computer. @throws TypeError */
function translated(io: ProgramIo, real: (name: string) => string): string[] {
  const { values, positionals } = parseArgs({ args: [...io.argv], options: OPTIONS, allowPositionals: true });
  const [group, command, file, ...selection] = positionals;
  if (group !== "backup" || command !== "extract") throw new TypeError("only backup extract is available in the lab");
  const flags = Object.entries(values).map(([name, value]) =>
    typeof value === "string" ? `--${name}=${name === "encryption-config" ? real(value) : value}` : `--${name}`,
  );
  return [group, command, ...flags, "--", ...(file === undefined ? [] : [real(file)]), ...selection];
}

/** @param etcdProgram quorum-lab is in the same directory */
export function extractProgram(etcdProgram: string, spawn: SpawnMember): Program {
  return async (io) => {
    const typed = new Map<string, string>();
    let args: string[];
    try {
      args = translated(io, (name) => (typed.set(io.path(name), name), io.path(name)));
    } catch (error) {
      if (!(error instanceof TypeError)) throw error;
      io.stderr.write(`quorum-lab: ${error.message.split(/\.\s/)[0]}\n`);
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
