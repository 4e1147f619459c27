/** The interface of a shell builtin. The files in this directory export builtins, and index.ts collects them. */
import type { ShellHost } from "../../world.ts";
import type { Conditions } from "../conditions.ts";
import type { Expander } from "../expansion.ts";
import type { Lookup } from "../lookup.ts";
import type { Processes } from "../processes.ts";
import type { Shell } from "../shell.ts";
import type { Source } from "../syntax.ts";
import type { ExpandedAssignment } from "../variables.ts";

/** The evaluator operations that builtins need. */
export interface Runner {
  readonly shell: Shell;
  readonly host: ShellHost;
  readonly processes: Processes;
  readonly words: Expander;
  readonly conditions: Conditions;
  readonly lookup: Lookup;
  /** runs source text in this shell */
  runText(source: Source): Promise<number>;
  /** runs a command from its expanded words */
  call(
    argv: readonly string[],
    options?: { readonly functions?: boolean; readonly builtins?: boolean },
  ): Promise<number>;
  /** prints a `set -x` line */
  trace(words: readonly string[]): Promise<void>;
  /** waits until the promise settles or a signal arrives */
  untilSignal<T>(promise: Promise<T>): Promise<T | undefined>;
}

export interface BuiltinCall {
  /** includes the builtin's name */
  readonly argv: readonly string[];
  /** for `declare` and similar builtins: the operands, including assignments */
  readonly given: readonly (string | ExpandedAssignment)[];
  readonly shell: Shell;
  readonly run: Runner;
  out(text: string | Buffer): void;
  /** prints an error prefixed with the command's name */
  fail(message: string, status?: number): number;
}

export type Builtin = (call: BuiltinCall) => number | Promise<number>;
export type Builtins = Readonly<Record<string, Builtin>>;
