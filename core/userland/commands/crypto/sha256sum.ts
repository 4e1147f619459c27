/** sha256sum, md5sum, b2sum and the other SHA variants: print and verify checksums. */
import { createHash } from "node:crypto";
import type { ProgramIo } from "../../../programs/program.ts";
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands, ShellCommand } from "../command.ts";
import { piecesOf } from "../../tools/text/input.ts";
import { Arguments } from "../../tools/text/getopt.ts";
import { withUsage } from "../shared/help.ts";
import { quotedIfNeeded } from "../shared/quoted.ts";

interface Algorithm {
  /** the algorithm's name in Node */
  readonly hash: string;
  /** the algorithm's name in checksum files */
  readonly tag: string;
  /** length of the printed checksum */
  readonly digits: number;
}

const ALGORITHMS: Readonly<Record<string, Algorithm>> = {
  md5sum: { hash: "md5", tag: "MD5", digits: 32 },
  sha1sum: { hash: "sha1", tag: "SHA1", digits: 40 },
  sha224sum: { hash: "sha224", tag: "SHA224", digits: 56 },
  sha256sum: { hash: "sha256", tag: "SHA256", digits: 64 },
  sha384sum: { hash: "sha384", tag: "SHA384", digits: 96 },
  sha512sum: { hash: "sha512", tag: "SHA512", digits: 128 },
  b2sum: { hash: "blake2b512", tag: "BLAKE2b", digits: 128 },
};

const OPTIONS = "check,c binary,b text,t tag zero,z ignore-missing quiet status strict warn,w";

const ONLY_CHECKING = ["ignore-missing", "status", "warn", "quiet", "strict"] as const;

async function sumOf(io: ProgramIo, file: string, { hash }: Algorithm): Promise<string> {
  const sum = createHash(hash);
  for await (const piece of piecesOf(io, file)) sum.update(piece);
  return sum.digest("hex");
}

function misused(program: string, options: Arguments): string | undefined {
  const checks = options.has("check");
  const meaningless = ONLY_CHECKING.find((option) => !checks && options.has(option));
  const problem =
    meaningless !== undefined
      ? `the --${meaningless} option is meaningful only when verifying checksums`
      : checks && options.has("tag")
        ? "the --tag option is meaningless when verifying checksums"
        : checks && options.has("zero")
          ? "the --zero option is not supported when verifying checksums"
          : checks && (options.has("binary") || options.has("text"))
            ? "the --binary and --text options are meaningless when verifying checksums"
            : undefined;
  return problem === undefined
    ? options.misuse(program)
    : `${program}: ${problem}\nTry '${program} --help' for more information.\n`;
}

function digest(program: string, algorithm: Algorithm): ShellCommand {
  return async (io) => {
    const options = new Arguments(io.argv, OPTIONS);
    const wrong = misused(program, options);
    if (wrong !== undefined) {
      io.stderr.write(wrong);
      return 1;
    }
    const files = options.words.length === 0 ? ["-"] : options.words;
    let code = 0;
    for (const file of files) {
      try {
        if (options.has("check")) code = (await check(program, algorithm, file, options, io)) ? code : 1;
        else io.stdout.write(lineOf(file, await sumOf(io, file, algorithm), algorithm, options));
      } catch (error) {
        const why = fileError(error);
        io.stderr.write(
          `${program}: ${quotedIfNeeded(file)}: ${options.has("check") && why === "Is a directory" ? "read error" : why}\n`,
        );
        code = 1;
      }
      if (io.signal.aborted) return 130;
    }
    return code;
  };
}

/** Special characters in a name are escaped with backslashes. A leading backslash marks such a line. */
function lineOf(file: string, sum: string, { tag }: Algorithm, options: Arguments): string {
  if (options.has("zero"))
    return options.has("tag") ? `${tag} (${file}) = ${sum}\0` : `${sum} ${options.has("binary") ? "*" : " "}${file}\0`;
  const name = file.replaceAll("\\", "\\\\").replaceAll("\n", "\\n").replaceAll("\r", "\\r");
  const mark = name === file ? "" : "\\";
  return options.has("tag")
    ? `${mark}${tag} (${name}) = ${sum}\n`
    : `${mark}${sum} ${options.has("binary") ? "*" : " "}${name}\n`;
}

interface Listed {
  readonly file: string;
  readonly sum: string;
}

function listed(line: string, { tag, digits }: Algorithm): Listed | undefined {
  const match =
    new RegExp(`^\\s*(\\\\?)(?<sum>[0-9a-f]{${digits}}) [ *]?(?<file>.+)$`, "is").exec(line) ??
    new RegExp(`^\\s*(\\\\?)${tag} ?\\((?<file>.+)\\) ?= ?(?<sum>[0-9a-f]{${digits}})$`, "is").exec(line);
  if (match === null) return undefined;
  const { file, sum } = match.groups as unknown as Listed;
  const name =
    match[1] === "" ? file : file.replace(/\\(.)/g, (_, char: string) => ({ n: "\n", r: "\r" })[char] ?? char);
  return { file: name, sum: sum.toLowerCase() };
}

/** @returns whether all files listed in `from` passed the check */
async function check(
  program: string,
  algorithm: Algorithm,
  from: string,
  options: Arguments,
  io: ProgramIo,
): Promise<boolean> {
  const parts: Buffer[] = [];
  for await (const piece of piecesOf(io, from)) parts.push(piece);
  const lines = Buffer.concat(parts)
    .toString("utf8")
    .split("\n")
    .map((line) => line.replace(/\r$/, ""));
  const name = from === "-" ? "'standard input'" : from;
  const complain = (text: string): void => void io.stderr.write(`${program}: ${text}\n`);
  const report = (file: string, result: string): void =>
    void (
      options.has("status") ||
      io.stdout.write(`${/\n/.test(file) ? "\\" : ""}${file.replaceAll("\n", "\\n")}: ${result}\n`)
    );
  const count = { right: 0, wrong: 0, unreadable: 0, malformed: 0 };
  let found = 0;
  for (const [at, line] of lines.entries()) {
    if (line === "" || line.startsWith("#")) continue;
    const entry = listed(line, algorithm);
    if (entry === undefined) {
      count.malformed++;
      if (options.has("warn")) complain(`${name}: ${at + 1}: improperly formatted ${algorithm.tag} checksum line`);
      continue;
    }
    found++;
    try {
      const same = (await sumOf(io, entry.file, algorithm)) === entry.sum;
      count[same ? "right" : "wrong"]++;
      if (!same || !options.has("quiet")) report(entry.file, same ? "OK" : "FAILED");
    } catch (error) {
      const why = fileError(error);
      if (why === "No such file or directory" && options.has("ignore-missing")) continue;
      complain(`${quotedIfNeeded(entry.file)}: ${why}`);
      report(entry.file, "FAILED open or read");
      count.unreadable++;
    }
  }
  if (found === 0) {
    complain(`${name}: no properly formatted checksum lines found`);
    return false;
  }
  if (!options.has("status")) for (const warning of warnings(count)) complain(`WARNING: ${warning}`);
  const none = options.has("ignore-missing") && count.right + count.wrong === 0;
  if (none && !options.has("status")) complain(`${name}: no file was verified`);
  return !none && count.wrong + count.unreadable === 0 && !(options.has("strict") && count.malformed > 0);
}

function warnings({
  wrong,
  unreadable,
  malformed,
}: Readonly<Record<"wrong" | "unreadable" | "malformed", number>>): string[] {
  return [
    ...(malformed === 0
      ? []
      : [malformed === 1 ? "1 line is improperly formatted" : `${malformed} lines are improperly formatted`]),
    ...(unreadable === 0
      ? []
      : [unreadable === 1 ? "1 listed file could not be read" : `${unreadable} listed files could not be read`]),
    ...(wrong === 0
      ? []
      : [wrong === 1 ? "1 computed checksum did NOT match" : `${wrong} computed checksums did NOT match`]),
  ];
}

export const commands: Commands = Object.fromEntries(
  Object.entries(ALGORITHMS).map(([program, algorithm]) => [
    program,
    withUsage(`${program} [OPTION]... [FILE]...`, OPTIONS, digest(program, algorithm)),
  ]),
);
