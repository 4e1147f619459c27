/** which: prints the path of the program that a name resolves to. */
import { isExecutableMode } from "../../executable.ts";
import type { Commands, ShellCommand } from "../command.ts";

const which: ShellCommand = async (io, shell) => {
  const flags = io.argv.filter((word) => /^-./.test(word)).join("");
  const wrong = /[^-as]/.exec(flags);
  if (wrong !== null) {
    io.stderr.write(`Illegal option -${wrong[0]}\n`);
    io.stdout.write("Usage: /usr/bin/which [-a] args\n");
    return 2;
  }
  const names = io.argv.filter((word) => !/^-./.test(word));
  const { fileSystem } = shell;
  const runs = async (path: string): Promise<boolean> =>
    fileSystem.stat(fileSystem.resolvePath(io.cwd, path)).then(
      ({ isDirectory, mode }) => !isDirectory && isExecutableMode(mode),
      () => false,
    );
  let code = names.length === 0 ? 1 : 0;
  for (const name of names) {
    const paths = name.includes("/")
      ? [name]
      : (io.env["PATH"] ?? "").split(":").map((directory) => `${directory || "."}/${name}`);
    const found: string[] = [];
    for (const path of paths) if ((found.length === 0 || flags.includes("a")) && (await runs(path))) found.push(path);
    if (!flags.includes("s")) io.stdout.write(found.map((path) => `${path}\n`).join(""));
    if (found.length === 0) code = 1;
  }
  return code;
};

export const commands: Commands = { which };
