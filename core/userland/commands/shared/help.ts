/**
 * --help and --version. The option list is generated from the command's option spec, so it shows exactly the supported
 * options.
 */
import type { ProgramIo } from "../../../programs/program.ts";
import { Arguments } from "../../tools/text/getopt.ts";
import type { ShellCommand } from "../command.ts";

const COREUTILS =
  "arch b2sum base32 base64 basename cat chgrp chmod chown cksum comm cp csplit cut date dd df dirname du env expand factor fold groups head id install join " +
  "ln ls md5sum mkdir mktemp mv nice nl nohup nproc numfmt od paste printenv readlink realpath rm rmdir seq sha1sum sha224sum sha256sum sha384sum sha512sum " +
  "shred shuf sleep sort split stat stdbuf sum sync tac tail tee timeout touch tr truncate tty uname unexpand uniq unlink wc whoami yes";

/** Scripts use these version strings to choose between GNU and BSD options. */
const FAMILIES: readonly (readonly [names: string, words: string])[] = [
  [COREUTILS, "(GNU coreutils) 9.1 "],
  ["find xargs", "(GNU findutils) 4.9.0 "],
  ["cmp diff", "(GNU diffutils) 3.8 "],
  ["tar", "(GNU tar) 1.34 "],
];

const versionOf = (name: string): string =>
  `${name} ${FAMILIES.find(([names]) => names.split(" ").includes(name))?.[1] ?? ""}(Quorum Lab)\n`;

/** Adds --help and --version to a spec, unless it already lists them with a short option. */
export const withHelp = (spec: string): string =>
  [spec, ...["help", "version"].filter((name) => !spec.includes(`${name},`))].join(" ");

function optionLines(spec: string): string[] {
  return spec
    .split(/[ +]/)
    .filter((one) => one !== "")
    .map((one) => {
      const names = one.replace(/:+$/, "").split(",");
      const value = one.endsWith("::") ? "[=VALUE]" : one.endsWith(":") ? " VALUE" : "";
      return `  ${[...names.filter((name) => name.length === 1).map((name) => `-${name}`), ...names.filter((name) => name.length > 1).map((name) => `--${name}`)].join(", ")}${value}\n`;
    });
}

function helpOf(usage: string, spec: string): string {
  const options = optionLines(spec);
  return `Usage: ${usage}\n${options.length === 0 ? "" : `\n${options.join("")}`}`;
}

/** Handles --help and --version. @returns whether either was given */
export function printHelpOrVersion(options: Arguments, name: string, spec: string, io: ProgramIo): boolean {
  const asked = options.last("help", "version");
  if (asked !== undefined)
    io.stdout.write(options.has("help") ? helpOf(`${name} [OPTION]... [ARGUMENT]...`, spec) : versionOf(name));
  return asked !== undefined;
}

/**
 * Adds --help and --version to a command that parses its own options. If the spec has `version`, the command handles
 * it.
 * @param usage starts with the command's name. @param spec in the format of {@link Arguments}
 */
export function withUsage(usage: string, spec: string, command: ShellCommand): ShellCommand {
  const hasVersion = /\bversion\b/.test(spec);
  return (io, shell) => {
    const options =
      io.argv.includes("--help") || io.argv.includes("--version")
        ? new Arguments(io.argv, `${spec} help ${hasVersion ? "" : "version"}`)
        : undefined;
    if (options?.has("help") === true) io.stdout.write(helpOf(usage, spec));
    else if (options?.has("version") === true && !hasVersion) io.stdout.write(versionOf(usage.split(" ")[0]!));
    else return command(io, shell);
    return Promise.resolve(0);
  };
}

/** A titled list for a usage text, wrapped to fit a terminal. */
export const section = (title: string, words: Iterable<string>): string =>
  `\n\n${title}:\n  ${[...words]
    .join(" ")
    .replace(/(.{1,76})(?: |$)/g, "$1\n  ")
    .trimEnd()}`;
