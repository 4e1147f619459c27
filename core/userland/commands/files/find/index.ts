/** find: selects files by name, age, size and type, and runs actions on them, for example to delete old backups. */
import { quote } from "../../../shell/quote.ts";
import type { Commands, ShellCommand } from "../../command.ts";
import { lstatOf, statOf } from "../../shared/file-lookup.ts";
import { confirmed } from "../copy-targets.ts";
import { type Expression, readExpression } from "./expression.ts";
import { type Actions, FindError } from "./parser-state.ts";
import { type Found, listed } from "./file.ts";
import { formatted } from "./format.ts";
import { Accounts } from "../../../accounts.ts";
import { fileError } from "../../../../base/platform/errno-text.ts";
import type { FileInfo } from "../../../host-file-system.ts";
import { missingFileReason } from "../../../../programs/missing-file-reason.ts";
import { withUsage, section } from "../../shared/help.ts";

/** The maximum number of arguments for one `-exec ... +` command. */
const GATHERED_MAX = 5000;

const find: ShellCommand = async (io, shell) => {
  const fs = shell.fileSystem;
  const words = [...io.argv];
  let follow = false;
  while (/^-[HLP]$/.test(words[0] ?? "")) follow = words.shift() === "-L";
  const first = words.findIndex((word) => /^-./.test(word) || word === "(" || word === "!");
  const starts = words.splice(0, first < 0 ? words.length : first);
  // a dangling symlink is reported as the link itself
  const look = (whole: string): Promise<FileInfo | undefined> =>
    (follow ? fs.stat(whole).catch(() => fs.lstat(whole)) : fs.lstat(whole)).catch(() => undefined);
  let code = 0;
  let [pruned, ended] = [false, false];
  const complain = (text: string): void => {
    io.stderr.write(`find: ${text}\n`);
    code = 1;
  };
  const gathered = new Map<readonly string[], string[]>();
  const runGathered = async (command: readonly string[], files: readonly string[]): Promise<void> => {
    if ((await io.spawn?.([...command.slice(0, -1), ...files], {})) !== 0) code = 1;
  };

  const accounts = new Accounts(shell.host.files);
  const actions: Actions = {
    accounts,
    owner: ({ whole }, database) => lstatOf(io, whole)?.[database === "passwd" ? "uid" : "gid"] ?? 0,
    may: async ({ whole }, test) => (await io.spawn?.(["test", test, whole], {})) === 0,
    now: Date.now(),
    print: (text) => io.stdout.write(text),
    formatted: (format, file) => formatted(format, file, io, shell, accounts),
    list: async (file) =>
      void io.stdout.write(
        listed(
          file,
          lstatOf(io, file.whole)?.ino ?? 0,
          await actions.formatted("%-8u %-8g", file),
          file.info.isSymbolicLink ? await fs.readlink(file.whole) : "",
        ),
      ),
    remove: async (file) => {
      // like find, do not delete the current directory
      if (file.path === ".") return true;
      if (file.info.isDirectory && (await fs.readdir(file.whole)).length > 0) {
        complain(`cannot delete ‘${file.path}’: Directory not empty`);
        return false;
      }
      try {
        await fs.rm(file.whole, { recursive: file.info.isDirectory });
        return true;
      } catch (error) {
        complain(`cannot delete ‘${file.path}’: ${fileError(error)}`);
        return false;
      }
    },
    run: async (command, file, inDirectory) => {
      if (!inDirectory) return (await io.spawn?.(command, {})) === 0;
      return (
        (await shell.runLine(
          `cd ${quote(fs.resolvePath(file.whole, ".."))} && ${command.map(quote).join(" ")}`,
          io,
          {},
        )) === 0
      );
    },
    agreed: ([name = ""], { path }) => confirmed(io, `< ${name} ... ${path} > ? `),
    gather: (command, { path }) => void gathered.set(command, [...(gathered.get(command) ?? []), path]),
    isEmpty: async ({ info, whole }) =>
      info.isDirectory ? (await fs.readdir(whole)).length === 0 : !info.isSymbolicLink && info.size === 0,
    prune: () => (pruned = true),
    quit: () => (ended = true),
    time: ({ info, whole }, kind) => (follow ? statOf : lstatOf)(io, whole)?.[`${kind}timeMs`] ?? info.mtime.getTime(),
    changedAt: (name) => statOf(io, name)?.mtimeMs,
    behind: ({ whole }) => fs.stat(whole).catch(() => undefined),
    target: ({ info, whole }) => (info.isSymbolicLink ? fs.readlink(whole) : Promise.resolve("")),
    links: ({ whole }) => lstatOf(io, whole) ?? { nlink: 1, ino: 0 },
    numberOf: (name) => lstatOf(io, name)?.ino,
  };

  const visit = async (expression: Expression, file: Found): Promise<void> => {
    const { test, least, most, depthFirst } = expression;
    const ask = async (): Promise<void> => {
      if (file.depth >= least && !ended) await test(file);
    };
    pruned = false;
    if (!depthFirst) await ask();
    if (file.info.isDirectory && file.depth < most && !pruned) {
      const names = await fs
        .readdir(file.whole)
        .catch((error: unknown) => complain(`‘${file.path}’: ${fileError(error)}`));
      for (const name of names?.sort() ?? []) {
        if (ended || io.signal.aborted) return;
        const whole = fs.resolvePath(file.whole, name);
        // the file may have been removed since the directory was read
        const info = await look(whole);
        if (info !== undefined)
          await visit(expression, {
            path: `${file.path.replace(/\/$/, "")}/${name}`,
            start: file.start,
            depth: file.depth + 1,
            info,
            whole,
          });
      }
    }
    if (depthFirst) await ask();
  };

  try {
    const expression = await readExpression(words, actions);
    for (const start of starts.length > 0 ? starts : ["."]) {
      const whole = fs.resolvePath(io.cwd, start);
      const info = await look(whole);
      if (info === undefined) complain(`‘${start}’: ${missingFileReason(io, start)}`);
      else if (!ended) await visit(expression, { path: start, start, depth: 0, info, whole });
    }
  } catch (error) {
    if (!(error instanceof FindError)) throw error;
    complain(error.message);
  }
  for (const [command, files] of gathered)
    for (let at = 0; at < files.length; at += GATHERED_MAX)
      await runGathered(command, files.slice(at, at + GATHERED_MAX));
  return io.signal.aborted ? 130 : code;
};

const USAGE =
  "find [-H|-L|-P] [FOLDER]... [EXPRESSION]" +
  section("Options", ["-maxdepth -mindepth -depth -daystart -xdev -regextype"]) +
  section("Tests", [
    "-name -iname -path -ipath -regex -iregex -lname -type -xtype -size -empty -mtime -ctime -atime -mmin -cmin -amin -newer -newermt -perm -user -group",
    "-uid -gid -nouser -nogroup -readable -writable -executable -links -inum -samefile -true -false",
  ]) +
  section("Actions", ["-print -print0 -printf -ls -delete -exec -execdir -ok -prune -quit"]) +
  section("Operators", ["( ) ! -not -a -and -o -or"]);

export const commands: Commands = { find: withUsage(USAGE, "+", find) };
