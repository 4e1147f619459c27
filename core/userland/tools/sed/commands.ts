/** The parsed form of a sed script. */
import type { AddressRange } from "./addresses.ts";
import type { Substitution } from "./substitution.ts";

export type Action =
  | { readonly letter: "=" | "d" | "D" | "F" | "g" | "G" | "h" | "H" | "n" | "N" | "p" | "P" | "x" | "z" }
  | { readonly letter: "a" | "c" | "i"; readonly text: string }
  | { readonly letter: "r" | "R" | "w" | "W"; readonly file: string }
  | { readonly letter: "l" | "q" | "Q"; readonly number: number | undefined }
  | { readonly letter: "s"; readonly substitution: Substitution }
  | { readonly letter: "y"; readonly from: RegExp; readonly to: ReadonlyMap<string, string> }
  /** jumps to the command with that index */
  | { readonly letter: "b" | "t" | "T"; readonly target: number }
  /** a block; if its address does not match, execution continues at `target` */
  | { readonly letter: "{"; readonly target: number };

export interface Command {
  /** undefined: applies to every line */
  readonly place: AddressRange | undefined;
  /** the script needs to know whether another line follows */
  readonly looksAhead: boolean;
  readonly action: Action;
}

export interface Script {
  readonly commands: readonly Command[];
  /** the script starts with `#n` */
  readonly quiet: boolean;
  /** output files, which are created immediately */
  readonly written: readonly string[];
}
