/** The state that the parsers of find's operators and predicates share. */
import type { Accounts, Database } from "../../../accounts.ts";
import type { FileInfo } from "../../../host-file-system.ts";
import type { Found } from "./file.ts";

/** What predicates need from the running command: its output, the file system and the accounts. */
export interface Actions {
  print(text: string): void;
  /** expands a -printf format for the file */
  formatted(format: string, file: Found): Promise<string>;
  list(file: Found): Promise<void>;
  remove(file: Found): Promise<boolean>;
  run(command: readonly string[], file: Found, inDirectory: boolean): Promise<boolean>;
  /** prompts before `-ok` runs its command */
  agreed(command: readonly string[], file: Found): Promise<boolean>;
  /** collects the file for `-exec ... +` */
  gather(command: readonly string[], file: Found): void;
  isEmpty(file: Found): Promise<boolean>;
  prune(): void;
  quit(): void;
  /** the access, status change or modification time, in ms since the epoch */
  time(file: Found, kind: "a" | "c" | "m"): number;
  /** The modification time, in ms since the epoch. @returns undefined if there is no such file */
  changedAt(file: string): number | undefined;
  /** Follows symbolic links. @returns undefined if the link is broken */
  behind(file: Found): Promise<FileInfo | undefined>;
  /** the target of a symbolic link; "" for other files */
  target(file: Found): Promise<string>;
  /** the number of hard links, and the inode number */
  links(file: Found): { readonly nlink: number; readonly ino: number };
  /** the inode number */
  numberOf(file: string): number | undefined;
  owner(file: Found, database: Database): number;
  may(file: Found, test: "-r" | "-w"): Promise<boolean>;
  readonly accounts: Accounts;
  readonly now: number;
}

export type Test = (file: Found) => boolean | Promise<boolean>;

export class FindError extends Error {}

export class ParserState {
  /** the index of the next argument */
  at = 0;
  minDepth = 0;
  maxDepth = Number.POSITIVE_INFINITY;
  depthFirst = false;
  /** without an action, find prints the files that match */
  hasAction = false;
  /** -daystart and -regextype affect only the tests that follow them */
  dayStart = false;
  regexType = "emacs";

  constructor(
    readonly args: readonly string[],
    readonly actions: Actions,
  ) {}

  /** Consumes the argument of a predicate. */
  argument(predicate: string): string {
    const value = this.args[this.at++];
    if (value === undefined) throw new FindError(`missing argument to \`${predicate}'`);
    return value;
  }
}
