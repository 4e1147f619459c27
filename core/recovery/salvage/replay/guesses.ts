/**
 * Follows the results that a replay had to guess. A wrong guess adds or omits a revision, so all later writes may have
 * other numbers, until an observation shows that the replay and the cluster count alike.
 */

export interface Guess {
  /** the revision before it */
  readonly after: number;
  /** which request was guessed and why, as a clause */
  readonly reason: string;
  /** by how many revisions a wrong guess can shift the later ones */
  readonly shift: number;
  /**
   * A guess about one of several requests, in whose place the cluster can only have written more revisions or fewer.
   * If the numbers agree later, the guess was right.
   */
  readonly isCountable: boolean;
}

export class Guesses {
  /** the first that is not confirmed */
  first: Guess | undefined;
  /** the sum of the shifts */
  shift = 0;
  /** Whether agreeing revisions prove all of them right. Otherwise, two wrong guesses could cancel each other out. */
  areCountable = true;
  /** by key, the revisions of its last two writes since the first guess */
  private readonly writes = new Map<string, readonly [last: number, previous: number]>();

  add(guess: Guess): void {
    this.first ??= guess;
    this.shift += guess.shift;
    this.areCountable &&= guess.isCountable;
  }

  /** @param key Latin-1 */
  noteWrite(key: string, revision: number): void {
    if (this.first !== undefined) this.writes.set(key, [revision, this.writes.get(key)?.[0] ?? -Infinity]);
  }

  /** Whether the key got this revision after the first guess, and no shift could give that number to its previous write. */
  identifiesWrite(key: string, revision: number): boolean {
    const [last, previous = 0] = this.writes.get(key) ?? [];
    return last === revision && previous + this.shift < revision;
  }

  lastWriteOf(key: string): number {
    return this.writes.get(key)?.[0] ?? Infinity;
  }

  clear(): void {
    [this.first, this.shift, this.areCountable] = [undefined, 0, true];
    this.writes.clear();
  }
}
