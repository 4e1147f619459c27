/** Errors in a command line, and suggestions for mistyped names. */
import { editDistance } from "../../base/text/edit-distance.ts";

/** The program prints it, names the help to read, and exits with 2. */
export class UsageError extends Error {
  override readonly name = "UsageError";

  /** @param suggestions what the user may have meant, as it would be typed */
  constructor(
    message: string,
    readonly suggestions: readonly string[] = [],
  ) {
    super(message);
  }
}

/** The names that are closest to a mistyped or abbreviated one, if any is close. */
export function similarNames(typed: string, names: readonly string[]): string[] {
  const word = typed.toLowerCase();
  const distanceTo = (name: string): number => {
    if (word.length > 1 && name.startsWith(word)) return 1;
    const distance = editDistance(word, name);
    // Two swapped letters are one mistake.
    return distance === 2 && word.split("").sort().join("") === name.split("").sort().join("") ? 1 : distance;
  };
  const distances = names.map(distanceTo);
  const limit = Math.min(word.length > 4 ? 2 : word.length > 1 ? 1 : 0, ...distances);
  return names.filter((_, index) => distances[index] === limit);
}
