/** The line with which a command says what it is waiting for. */

/** @returns "" unless a person is watching, so that the output of a script stays the same */
export function stageLine(stage: string): string {
  return process.stdout.isTTY ? `  ${stage}...\n` : "";
}
