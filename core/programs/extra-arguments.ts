/** Refuses the arguments that one of the lab's own commands would otherwise drop. */

/** @param most how many arguments the command takes @returns the complaint, or undefined if there are no more */
export function extraArgument(args: readonly string[], most: number): string | undefined {
  return args.length > most ? `unexpected argument: ${args[most]!}` : undefined;
}
