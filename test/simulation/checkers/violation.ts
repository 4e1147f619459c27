/** One of etcd's guarantees was violated. */
export class Violation extends Error {
  override readonly name = "Violation";
  constructor(
    /** the invariant, in a few words */
    readonly promise: string,
    readonly detail: string,
  ) {
    super(`${promise}: ${detail}`);
  }
}
