/**
 * The state of one shell: variables, functions, options, file descriptors and working directory. A subshell starts with
 * a copy.
 */
import type { CompoundCommand, CompoundList, Redirected } from "unbash";
import type { Descriptors } from "./descriptors.ts";
import type { Jobs } from "../jobs.ts";
import type { Process } from "./processes.ts";
import { lineAt, type Source } from "./syntax.ts";
import { Variables } from "./variables.ts";

export interface ShellFunction {
  readonly name: string;
  readonly body: CompoundCommand | Redirected | CompoundList;
  readonly source: Source;
  /** as it was written */
  readonly text: string;
  /** `export -f`: shells that it starts have it, too */
  exported?: boolean;
}

/** A function or a file that runs. */
export interface Call {
  readonly name: string;
  /** file that it is from */
  readonly file: string;
  /** line that it was called from */
  readonly line: number;
}

const ON_FROM_THE_START = ["braceexpand", "hashall", "interactive-comments"] as const;
const SHOPTS_ON = [
  "cmdhist",
  "complete_fullquote",
  "extquote",
  "force_fignore",
  "globasciiranges",
  "globskipdots",
  "hostcomplete",
  "interactive_comments",
] as const;

export class Shell {
  variables = new Variables();
  functions = new Map<string, ShellFunction>();
  aliases = new Map<string, string>();
  /** The options of `complete`, by the name of the command that they apply to. */
  completions = new Map<string, readonly string[]>();
  /** of `set -o`: those that are on */
  options = new Set<string>(ON_FROM_THE_START);
  /** of `shopt`: those that are on */
  shopts = new Set<string>([...SHOPTS_ON, "patsub_replacement", "progcomp", "promptvars", "sourcepath"]);
  /** $0 */
  name = "bash";
  positional: readonly string[] = [];
  /** below the folder that one is in, the newest first */
  pushed: readonly string[] = [];
  pipeStatus: readonly number[] = [0];
  /** by the signal's name without SIG, EXIT, ERR, DEBUG, RETURN; "" ignores it */
  traps = new Map<string, string>();
  /** of a copy, until it sets one: those of the shell that it was made of, for `old=$(trap -p EXIT)` */
  trapsShown: ReadonlyMap<string, string> | undefined;
  /** the last `<( )` or `>( )`, which is no job and can be waited for */
  substituted: { readonly pid: number; readonly done: Promise<number> } | undefined;
  umask = 0o022;
  /** $! */
  lastPid: number | undefined;
  /** $$ */
  pid = 0;
  depth = 0;
  calls: readonly Call[] = [];
  /** what is being run, for $LINENO and errors */
  source: Source = { text: "", line: 1 };
  at = 0;
  /** a condition is being looked at: set -e and ERR do not mind a failure */
  unminded = 0;
  /** $BASH_COMMAND */
  command = "";
  /** traps that run now */
  trapped = 0;
  /** what fails in the trap for ERR does not call it again */
  inErrorTrap = false;
  /** that run within each other, by `eval`, `source` and traps */
  texts = 0;
  /** its commands are words of `bash -c` */
  inline = false;
  /** a job of one command */
  single = false;
  /** `local -`: the options that come back when the function ends */
  kept: Set<string> | undefined;
  /** loops that run around what runs */
  loops = 0;
  /** how many `+` stand in front of what `set -x` shows: one more in each `$( )` */
  traced = 0;
  /** somebody sits at it: jobs are told of, and no error ends it */
  interactive = false;
  /** it has run to its end */
  ended = false;
  startedAt = Date.now();
  private code = 0;

  constructor(
    public cwd: string,
    public descriptors: Descriptors,
    public process: Process,
    public jobs: Jobs,
    /** its commands come one by one, and errors name no line */
    readonly typed: boolean,
  ) {}

  /** $? */
  get status(): number {
    return this.code;
  }
  set status(code: number) {
    this.code = code;
    this.pipeStatus = [code];
  }

  /** Notes a command for $BASH_COMMAND, unless it is one of a trap. */
  begin({ pos, end }: { readonly pos: number; readonly end: number }): void {
    if (this.trapped === 0) this.command = this.source.text.slice(pos, end);
  }

  get line(): number {
    return lineAt(this.source, this.at);
  }

  get previousCwd(): string {
    return this.variables.text("OLDPWD") ?? this.cwd;
  }
  /** An exported variable's value. */
  exported(name: string): string | undefined {
    const variable = this.variables.get(name);
    return variable?.exported === true ? variable.text : undefined;
  }
  get variableNames(): string[] {
    return this.variables.names();
  }
  get functionNames(): string[] {
    return [...this.functions.keys()];
  }
  get aliasNames(): string[] {
    return [...this.aliases.keys()];
  }

  /** A copy that goes its own way, with files of its own that it must close. */
  fork(process: Process, jobs: Jobs): Shell {
    const copy = new Shell(this.cwd, this.descriptors.copy(), process, jobs, false);
    copy.variables = this.variables.fork();
    copy.functions = new Map(this.functions);
    copy.aliases = new Map(this.aliases);
    copy.completions = new Map(this.completions);
    copy.options = new Set(this.options);
    copy.shopts = new Set(this.shopts);
    copy.trapsShown = this.trapsShown ?? this.traps;
    copy.traps = new Map(
      [...this.traps].filter(([name, action]) => action === "" || (name === "ERR" && this.options.has("errtrace"))),
    );
    copy.inErrorTrap = this.inErrorTrap;
    const {
      name,
      positional,
      pushed,
      lastPid,
      pid,
      calls,
      source,
      at,
      unminded,
      loops,
      traced,
      startedAt,
      command,
      inline,
      trapped,
      umask,
    } = this;
    Object.assign(copy, {
      name,
      positional,
      pushed,
      lastPid,
      pid,
      calls,
      source,
      at,
      unminded,
      loops,
      traced,
      startedAt,
      command,
      inline,
      trapped,
      umask,
    });
    copy.depth = this.depth + 1;
    copy.code = this.code;
    copy.pipeStatus = this.pipeStatus;
    return copy;
  }

  /** An error begins with its place, unless somebody has just typed it. @param label where the text comes from */
  complain(message: string, label = ""): void {
    this.say(
      2,
      `${this.typed ? "bash: " : `${this.source.file ?? this.name}: ${label}line ${this.line}: `}${message}\n`,
    );
  }

  /** @returns false where nobody reads it */
  say(descriptor: number, text: string | Buffer): boolean {
    const output = this.descriptors.get(descriptor)?.output;
    return output?.write(typeof text === "string" ? Buffer.from(text) : text) ?? false;
  }
}
