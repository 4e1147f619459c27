/** What a command of quorum-lab declares. Parsing, help, completion and the reference are derived from it. */

/** What a shell offers for a value: these words, paths, or the names of drills or labs. */
export type Completion = readonly string[] | "files" | "directories" | "drills" | "labs";

export interface OptionDefinition {
  readonly help: string;
  /** The placeholder of its value, such as FILE. Without one, the option is a flag. */
  readonly value?: string;
  readonly short?: string;
  readonly multiple?: true;
  /** As with Go's boolean flags, it takes a value only after "=", and is "true" without one. */
  readonly goBoolean?: true;
  /** The only valid values. The help lists them. */
  readonly choices?: readonly string[];
  readonly complete?: Completion;
}

export type Options = Readonly<Record<string, OptionDefinition>>;

export interface Operands {
  readonly min: number;
  readonly max: number;
  /** Completes the error "COMMAND takes ...". */
  readonly expected: string;
  /** One for each position. If `max` is infinite, the last one repeats. */
  readonly complete?: readonly (Completion | undefined)[];
}

export interface CommandDefinition {
  /** The words after `quorum-lab`, such as "lab create". */
  readonly name: string;
  /** The operands and required options in the usage line. */
  readonly synopsis?: string;
  /** One line in a list of commands, without a period. */
  readonly summary: string;
  /** Follows the summary in the command's help. It is wrapped; a line break starts a new line. */
  readonly description?: string;
  /** Undefined: it takes none. */
  readonly operands?: Operands;
  readonly options: Options;
  /** The arguments after `quorum-lab`, as typed in a shell. */
  readonly examples: readonly string[];
}

export interface CommandGroup {
  readonly name: string;
  readonly summary: string;
  readonly description?: string;
  readonly commands: readonly CommandDefinition[];
  /** The command that runs if none is named. */
  readonly default?: CommandDefinition;
}

export type HelpTopic = CommandDefinition | CommandGroup;

export const isGroup = (topic: HelpTopic): topic is CommandGroup => "commands" in topic;

/** "create" for `lab create` */
export const lastWord = ({ name }: HelpTopic): string => name.slice(name.lastIndexOf(" ") + 1);
