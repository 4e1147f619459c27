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
  /** the source text */
  readonly text: string;
  /** `export -f`: child shells inherit it */
  exported?: boolean;
}

/** A running function or sourced file. */
export interface Call {
  readonly name: string;
  /** the file that defines it */
  readonly file: string;
  /** the line of the call */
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
  /** the enabled `set -o` options */
  options = new Set<string>(ON_FROM_THE_START);
  /** the enabled `shopt` options */
  shopts = new Set<string>([...SHOPTS_ON, "patsub_replacement", "progcomp", "promptvars", "sourcepath"]);
  /** $0 */
  name = "bash";
  positional: readonly string[] = [];
  /** the directory stack without the current directory, newest first */
  pushed: readonly string[] = [];
  pipeStatus: readonly number[] = [0];
  /** by signal name without SIG, or EXIT, ERR, DEBUG or RETURN; "" ignores the signal */
  traps = new Map<string, string>();
  /** in a subshell, until it sets a trap: the parent's traps, for `old=$(trap -p EXIT)` */
  trapsShown: ReadonlyMap<string, string> | undefined;
  /** the last `<( )` or `>( )`, which is not a job but can be waited for */
  substituted: { readonly pid: number; readonly done: Promise<number> } | undefined;
  umask = 0o022;
  /** $! */
  lastPid: number | undefined;
  /** $$ */
  pid = 0;
  depth = 0;
  calls: readonly Call[] = [];
  /** the running source, for $LINENO and error messages */
  source: Source = { text: "", line: 1 };
  at = 0;
  /** nonzero while a condition is evaluated, where set -e and ERR ignore failures */
  unminded = 0;
  /** $BASH_COMMAND */
  command = "";
  /** number of running traps */
  trapped = 0;
  /** a failure inside the ERR trap does not trigger it again */
  inErrorTrap = false;
  /** nesting depth of `eval`, `source` and traps */
  texts = 0;
  /** its commands come from `bash -c` */
  inline = false;
  /** a job that consists of a single command */
  single = false;
  /** `local -`: the options to restore when the function returns */
  kept: Set<string> | undefined;
  /** number of enclosing loops */
  loops = 0;
  /** number of `+` before each `set -x` line: one more in each `$( )` */
  traced = 0;
  /** job status is reported, and errors do not exit the shell */
  interactive = false;
  /** the shell has exited */
  ended = false;
  startedAt = Date.now();
  private code = 0;

  constructor(
    public cwd: string,
    public descriptors: Descriptors,
    public process: Process,
    public jobs: Jobs,
    /** commands arrive one at a time, and errors have no line number */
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

  /** Records a command for $BASH_COMMAND, unless it runs in a trap. */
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

  /** Creates an independent copy, which must close its own file descriptors. */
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

  /** Prints an error, prefixed with its location unless the command was typed. @param label the source of the text */
  complain(message: string, label = ""): void {
    this.say(
      2,
      `${this.typed ? "bash: " : `${this.source.file ?? this.name}: ${label}line ${this.line}: `}${message}\n`,
    );
  }

  /** @returns false if the output has no reader */
  say(descriptor: number, text: string | Buffer): boolean {
    const output = this.descriptors.get(descriptor)?.output;
    return output?.write(typeof text === "string" ? Buffer.from(text) : text) ?? false;
  }
}
