/** The operands and options that a command was given. */
import type { CommandDefinition } from "./definition.ts";
import { similarNames, UsageError } from "./usage-error.ts";

export interface GivenOption {
  readonly name: string;
  /** Undefined for a flag. */
  readonly value: string | undefined;
  /** How many operands precede it. */
  readonly position: number;
}

/** The value of a `goBoolean` option. @throws UsageError */
export function booleanOf(option: string, value: string): boolean {
  if (!/^(1|t|true|0|f|false)$/i.test(value)) throw new UsageError(`--${option} takes true or false`);
  return /^[1t]/i.test(value);
}

export class CommandInput {
  /** @param options in the order given */
  constructor(
    readonly command: CommandDefinition,
    readonly operands: readonly string[],
    readonly options: readonly GivenOption[],
  ) {}

  has(option: string): boolean {
    return this.options.some(({ name }) => name === option);
  }

  list(option: string): string[] {
    return this.options.flatMap(({ name, value }) => (name === option && value !== undefined ? [value] : []));
  }

  /** The last value wins. */
  text(option: string): string | undefined {
    return this.list(option).at(-1);
  }

  /** @throws UsageError */
  integer(option: string, min: number, max: number): number | undefined {
    const text = this.text(option);
    if (text === undefined) return undefined;
    if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
    throw new UsageError(`--${option} must be an integer from ${min} to ${max}`);
  }

  /** @throws UsageError */
  choice<T extends string>(option: string, values: readonly T[], { ignoreCase = false } = {}): T | undefined {
    const text = this.text(option);
    if (text === undefined) return undefined;
    const found = values.find((value) => value === (ignoreCase ? text.toLowerCase() : text));
    if (found !== undefined) return found;
    const expected = values.length === 2 ? values.join(" or ") : `one of ${values.join(", ")}`;
    // A version number that differs by one digit is not a typing error.
    throw new UsageError(`--${option} must be ${expected}`, /^\d/.test(text) ? [] : similarNames(text, values));
  }
}
