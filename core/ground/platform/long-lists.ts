/**
 * For lists whose length a user's data decide. `push(...list)` and `Math.max(...list)` lay every item on the call stack, and
 * fail from some 100,000 on.
 */

export function addAll<T>(list: T[], more: Iterable<T>): void {
  for (const item of more) list.push(item);
}

/** @param least what it is of no numbers */
export function largest(numbers: Iterable<number>, least = 0): number {
  let found = least;
  for (const number of numbers) if (number > found) found = number;
  return found;
}
