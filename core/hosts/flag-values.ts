/** Reads flags from the command line of a host's process. */

/** The values of `--name=value` and `--name value`, in their order; "" where the flag has none. */
export function flagValues(command: string, name: string): string[] {
  return [...command.matchAll(new RegExp(` --${name}(?:=| (?!--)|(?= |$))(\\S*)`, "g"))].map(([, value]) => value!);
}
