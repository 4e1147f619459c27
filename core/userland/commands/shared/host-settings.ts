/** Shared by hostnamectl, timedatectl and lsb_release: verb dispatch, table layout and /etc/os-release. */
import type { ProgramIo } from "../../../programs/program.ts";
import type { ShellCommand, ShellControl } from "../command.ts";
import { existsSync, readFileSync } from "../../../base/platform/permissions/fs.ts";
import { Arguments } from "../../tools/text/getopt.ts";
import { withUsage, section } from "./help.ts";

export type Verb = (io: ProgramIo, shell: ShellControl, words: readonly string[], options: Arguments) => number;

/** @param otherwise the default verb */
export const verbCommand = (
  name: string,
  table: string,
  otherwise: string,
  verbs: Readonly<Record<string, Verb>>,
): ShellCommand =>
  withUsage(`${name} [OPTION]... COMMAND ...${section("Commands", Object.keys(verbs))}`, table, (io, shell) => {
    const options = new Arguments(io.argv, table);
    const [verb = otherwise, ...words] = options.words;
    const run = Object.hasOwn(verbs, verb) ? verbs[verb] : undefined;
    if (options.unknown === undefined && run !== undefined) return Promise.resolve(run(io, shell, words, options));
    io.stderr.write(
      options.unknown === undefined
        ? `Unknown command verb ${verb}.\n`
        : `${name}: unrecognized option '${options.unknown}'\n`,
    );
    return Promise.resolve(1);
  });

/** Names are right-aligned, as in systemd's tables. */
export function table(io: ProgramIo, rows: readonly (readonly [name: string, value: string])[]): number {
  const width = Math.max(...rows.map(([name]) => name.length));
  io.stdout.write(rows.map(([name, value]) => `${name.padStart(width)}: ${value}\n`).join(""));
  return 0;
}

export function osReleaseField({ host }: ShellControl, name: string, otherwise: string): string {
  const file = host.files.real("/etc/os-release");
  const text = existsSync(file) ? readFileSync(file, "utf8") : "";
  return new RegExp(`^${name}="?(.*?)"?$`, "m").exec(text)?.[1] ?? otherwise;
}
