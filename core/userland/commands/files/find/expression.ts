/** Parses find's expression (tests and actions combined with `-o`, `!` and parentheses) as GNU findutils does. */
import { ExpressionError } from "../../../../base/expressions/expression-error.ts";
import { timeOf } from "../../system/date.ts";
import { type Found, kindOf, modeOf, nameOf } from "./file.ts";
import { namePattern } from "../../../tools/text/patterns.ts";
import { regexOf, regexTypes } from "./regex.ts";
import type { Accounts, Database } from "../../../accounts.ts";
import type { FileInfo } from "../../../host-file-system.ts";

/** What a test does beside answering. */
export interface Actions {
  print(text: string): void;
  /** the file's path by a format of -printf */
  formatted(format: string, file: Found): Promise<string>;
  list(file: Found): Promise<void>;
  remove(file: Found): Promise<boolean>;
  run(command: readonly string[], file: Found, inFolder: boolean): Promise<boolean>;
  /** asks before `-ok` runs its command */
  agreed(command: readonly string[], file: Found): Promise<boolean>;
  /** `-exec ... +` */
  gather(command: readonly string[], file: Found): void;
  isEmpty(file: Found): Promise<boolean>;
  prune(): void;
  quit(): void;
  /** ms since the epoch: read, its state changed, or written */
  time(file: Found, kind: "a" | "c" | "m"): number;
  /** ms since the epoch. @returns undefined when there is no such file */
  changedAt(file: string): number | undefined;
  /** what a link leads to; a file itself. @returns undefined when there is nothing */
  behind(file: Found): Promise<FileInfo | undefined>;
  /** where a link leads, "" for what is none */
  target(file: Found): Promise<string>;
  /** how often the file stands in folders, and its number on the disk */
  links(file: Found): { readonly nlink: number; readonly ino: number };
  /** the number of a file on the disk */
  numberOf(file: string): number | undefined;
  owner(file: Found, database: Database): number;
  may(file: Found, test: "-r" | "-w"): Promise<boolean>;
  readonly accounts: Accounts;
  readonly now: number;
}

export type Test = (file: Found) => boolean | Promise<boolean>;

export interface Expression {
  readonly test: Test;
  readonly least: number;
  readonly most: number;
  /** a folder's contents come before itself */
  readonly depthFirst: boolean;
}

export class FindError extends Error {}

const DAY_MS = 86_400_000;
const UNITS: Readonly<Record<string, number>> = { c: 1, w: 2, b: 512, k: 1024, M: 1024 ** 2, G: 1024 ** 3 };

/** `+7`, `-7`, `7` */
function compared(text: string, predicate: string): (value: number) => boolean {
  const [, sign, digits] = /^([+-]?)(\d+)$/.exec(text) ?? [];
  if (digits === undefined) throw new FindError(`invalid argument \`${text}' to \`${predicate}'`);
  const wanted = Number(digits);
  return (value) => (sign === "+" ? value > wanted : sign === "-" ? value < wanted : value === wanted);
}

export async function readExpression(words: readonly string[], actions: Actions): Promise<Expression> {
  let at = 0;
  let [least, most, depthFirst, acts, daily] = [0, Number.POSITIVE_INFINITY, false, false, false];
  let regexType = "emacs";

  const argument = (predicate: string): string => {
    const word = words[at++];
    if (word === undefined) throw new FindError(`missing argument to \`${predicate}'`);
    return word;
  };
  const depthOf = (predicate: string): number => {
    const text = argument(predicate);
    if (!/^\d+$/.test(text))
      throw new FindError(`Expected a positive decimal integer argument to ${predicate}, but got ‘${text}’`);
    return Number(text);
  };
  const action = (test: Test): Test => {
    acts = true;
    return test;
  };
  const newerThan = (time: number | undefined, name: string): Test => {
    if (time === undefined) throw new FindError(`‘${name}’: No such file or directory`);
    return (file) => actions.time(file, "m") > time;
  };

  const executed = (predicate: string): Test => {
    const command: string[] = [];
    for (;;) {
      const word = argument(predicate);
      if (word === ";")
        return action((file) =>
          actions.run(
            command.map((one) => one.replaceAll("{}", predicate === "-execdir" ? `./${nameOf(file)}` : file.path)),
            file,
            predicate === "-execdir",
          ),
        );
      if (word === "+" && command.at(-1) === "{}") {
        return action((file) => {
          actions.gather(command, file);
          return true;
        });
      }
      command.push(word);
    }
  };

  const primary = async (predicate: string): Promise<Test> => {
    switch (predicate) {
      case "-name":
      case "-iname": {
        const pattern = namePattern(argument(predicate), predicate === "-iname");
        return (file) => pattern.test(nameOf(file));
      }
      case "-path":
      case "-wholename":
      case "-ipath": {
        const pattern = namePattern(argument(predicate), predicate === "-ipath");
        return ({ path }) => pattern.test(path);
      }
      case "-regex":
      case "-iregex": {
        const text = argument(predicate);
        try {
          const pattern = regexOf(text, regexType, predicate === "-iregex");
          return ({ path }) => pattern.test(path);
        } catch (error) {
          throw error instanceof ExpressionError
            ? new FindError(`failed to compile regular expression '${text}': ${error.message}`)
            : error;
        }
      }
      case "-type":
      case "-xtype": {
        const kinds = argument(predicate);
        if (!/^[bcdpflsD](,[bcdpflsD])*$/.test(kinds)) throw new FindError(`Unknown argument to -type: ${kinds}`);
        if (predicate === "-type") return ({ info }) => kinds.includes(kindOf(info));
        // a link that leads nowhere is all that there is
        return async (file) => kinds.includes(kindOf((await actions.behind(file)) ?? file.info));
      }
      case "-size": {
        const text = argument(predicate);
        const unit = /[^\d]$/.exec(text)?.[0];
        if (unit !== undefined && !(unit in UNITS)) throw new FindError(`invalid -size type \`${unit}'`);
        const fits = compared(unit === undefined ? text : text.slice(0, -1), predicate);
        return ({ info }) => fits(Math.ceil(info.size / UNITS[unit ?? "b"]!));
      }
      case "-mtime":
      case "-ctime":
      case "-atime": {
        const fits = compared(argument(predicate), predicate);
        const from = daily ? Math.ceil(actions.now / DAY_MS) * DAY_MS : actions.now;
        return (file) => fits(Math.floor((from - actions.time(file, predicate[1] as "a" | "c" | "m")) / DAY_MS));
      }
      case "-mmin":
      case "-cmin":
      case "-amin": {
        const text = argument(predicate);
        const fits = compared(text, predicate);
        const minutes = (age: number): number => (text.startsWith("-") || text.startsWith("+") ? age : Math.ceil(age));
        return (file) => fits(minutes((actions.now - actions.time(file, predicate[1] as "a" | "c" | "m")) / 60_000));
      }
      case "-newer":
      case "-newermm": {
        const name = argument(predicate);
        return newerThan(actions.changedAt(name), name);
      }
      case "-newermt": {
        const text = argument(predicate);
        const time = timeOf(text, new Date(actions.now));
        if (time === undefined) throw new FindError(`I cannot figure out how to interpret ‘${text}’ as a date or time`);
        return newerThan(time.getTime(), text);
      }
      case "-perm": {
        const text = argument(predicate);
        const mode = modeOf(text.replace(/^[-/]/, ""));
        if (mode === undefined) throw new FindError(`invalid mode ‘${text}’`);
        return ({ info }) =>
          text.startsWith("-")
            ? (info.mode & mode) === mode
            : text.startsWith("/")
              ? mode === 0 || (info.mode & mode) !== 0
              : (info.mode & 0o7777) === mode;
      }
      case "-user":
      case "-group":
      case "-uid":
      case "-gid": {
        const who = argument(predicate);
        const database = predicate.startsWith("-u") ? "passwd" : "group";
        const id = actions.accounts.id(database, who.replace(/^[-+]/, ""));
        if (id === undefined)
          throw new FindError(
            `‘${who}’ is not the name of ${database === "passwd" ? "a known user" : "an existing group"}`,
          );
        return (file) =>
          Math.sign(actions.owner(file, database) - id) === (who.startsWith("+") ? 1 : who.startsWith("-") ? -1 : 0);
      }
      case "-nouser":
      case "-nogroup": {
        const database = predicate === "-nouser" ? "passwd" : "group";
        return (file) => actions.accounts.row(database, actions.owner(file, database)) === undefined;
      }
      case "-false":
        return () => false;
      case "-true":
        return () => true;
      case "-readable":
      case "-writable":
        return (file) => actions.may(file, predicate === "-readable" ? "-r" : "-w");
      case "-executable":
        return ({ info }) => (info.mode & 0o111) !== 0;
      case "-empty":
        return (file) => actions.isEmpty(file);
      case "-maxdepth":
        most = depthOf(predicate);
        return () => true;
      case "-mindepth":
        least = depthOf(predicate);
        return () => true;
      case "-depth":
        depthFirst = true;
        return () => true;
      case "-daystart":
        daily = true;
        return () => true;
      case "-links": {
        const fits = compared(argument(predicate), predicate);
        return (file) => fits(actions.links(file).nlink);
      }
      case "-inum": {
        const fits = compared(argument(predicate), predicate);
        return (file) => fits(actions.links(file).ino);
      }
      case "-samefile": {
        const name = argument(predicate);
        const number = actions.numberOf(name);
        if (number === undefined) throw new FindError(`‘${name}’: No such file or directory`);
        return (file) => actions.links(file).ino === number;
      }
      case "-lname":
      case "-ilname": {
        const pattern = namePattern(argument(predicate), predicate === "-ilname");
        return async (file) => file.info.isSymbolicLink && pattern.test(await actions.target(file));
      }
      case "-xdev":
      case "-mount":
      case "-noleaf":
        return () => true;
      case "-regextype":
        regexType = argument(predicate);
        if (!regexTypes.has(regexType))
          throw new FindError(
            `Unknown regular expression type ‘${regexType}’; valid types are ${[...regexTypes.keys()].map((one) => `‘${one}’`).join(", ")}.`,
          );
        return () => true;
      case "-print":
        return action(({ path }) => (actions.print(`${path}\n`), true));
      case "-print0":
        return action(({ path }) => (actions.print(`${path}\0`), true));
      case "-printf": {
        const format = argument(predicate);
        return action(async (file) => (actions.print(await actions.formatted(format, file)), true));
      }
      case "-ls":
        return action(async (file) => (await actions.list(file), true));
      case "-delete":
        depthFirst = true;
        return action((file) => actions.remove(file));
      case "-ok": {
        const test = executed(predicate);
        const command = words.slice(words.lastIndexOf(predicate, at - 1) + 1, at - 1);
        return async (file) => (await actions.agreed(command, file)) && test(file);
      }
      case "-exec":
      case "-execdir":
        return executed(predicate);
      case "-prune":
        return () => (actions.prune(), true);
      case "-quit":
        return action(() => (actions.quit(), true));
      default:
        throw new FindError(
          predicate.startsWith("-")
            ? `unknown predicate \`${predicate}'`
            : `paths must precede expression: \`${predicate}'\nfind: possible unquoted pattern after predicate \`${words[at - 3] ?? "find"}'?`,
        );
    }
  };

  const negated = async (): Promise<Test> => {
    const word = words[at++];
    if (word === undefined) throw new FindError(`expected an expression after '${words.at(-1) ?? ""}'`);
    if (word === "!" || word === "-not") {
      const test = await negated();
      return async (file) => !(await test(file));
    }
    if (word !== "(") return primary(word);
    const test = await either();
    if (words[at++] !== ")")
      throw new FindError("invalid expression; I was expecting to find a ')' somewhere but did not see one.");
    return test;
  };
  const both = async (): Promise<Test> => {
    let test = await negated();
    while (at < words.length && ![")", "-o", "-or", ","].includes(words[at]!)) {
      if (words[at] === "-a" || words[at] === "-and") at++;
      const [first, second] = [test, await negated()];
      test = async (file) => (await first(file)) && second(file);
    }
    return test;
  };
  const either = async (): Promise<Test> => {
    let test = await both();
    while (["-o", "-or", ","].includes(words[at] ?? "")) {
      const listing = words[at++] === ",";
      const [first, second] = [test, await both()];
      test = async (file) => ((await first(file)) && !listing) || second(file);
    }
    return test;
  };

  const wanted = words.length === 0 ? (): boolean => true : await either();
  if (at < words.length) throw new FindError("you have too many ')'");
  const test: Test = acts ? wanted : async (file) => (await wanted(file)) && (actions.print(`${file.path}\n`), true);
  return { test, least, most, depthFirst };
}
