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
  /** to the command with that number */
  | { readonly letter: "b" | "t" | "T"; readonly target: number }
  /** a block; where it is not for this line, it goes on at `target` */
  | { readonly letter: "{"; readonly target: number };

export interface Command {
  /** undefined: it is for every line */
  readonly place: AddressRange | undefined;
  /** it must know whether another line follows */
  readonly looksAhead: boolean;
  readonly action: Action;
}

export interface Script {
  readonly commands: readonly Command[];
  /** it begins with `#n` */
  readonly quiet: boolean;
  /** files that are written, which are made at once */
  readonly written: readonly string[];
}
