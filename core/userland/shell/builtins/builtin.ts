/** The interface of a shell builtin. The files in this directory export builtins, and index.ts collects them. */
import type { ShellHost } from "../../world.ts";
import type { Conditions } from "../conditions.ts";
import type { Expander } from "../expansion.ts";
import type { Lookup } from "../lookup.ts";
import type { Processes } from "../processes.ts";
import type { Shell } from "../shell.ts";
import type { Source } from "../syntax.ts";
import type { ExpandedAssignment } from "../variables.ts";

/** What built-ins ask of the evaluator. */
export interface Runner {
  readonly shell: Shell;
  readonly host: ShellHost;
  readonly processes: Processes;
  readonly words: Expander;
  readonly conditions: Conditions;
  readonly lookup: Lookup;
  /** commands of a text, in this shell */
  runText(source: Source): Promise<number>;
  /** a command by its words */
  call(
    argv: readonly string[],
    options?: { readonly functions?: boolean; readonly builtins?: boolean },
  ): Promise<number>;
  /** a line of `set -x` */
  trace(words: readonly string[]): Promise<void>;
  /** waits, unless a signal comes */
  untilSignal<T>(promise: Promise<T>): Promise<T | undefined>;
}

export interface BuiltinCall {
  /** with its own name first */
  readonly argv: readonly string[];
  /** of `declare` and its like: what stands between the flags */
  readonly given: readonly (string | ExpandedAssignment)[];
  readonly shell: Shell;
  readonly run: Runner;
  out(text: string | Buffer): void;
  /** an error with the command's name in front */
  fail(message: string, status?: number): number;
}

export type Builtin = (call: BuiltinCall) => number | Promise<number>;
export type Builtins = Readonly<Record<string, Builtin>>;
