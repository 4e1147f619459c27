/** Something that etcd promises was broken. */
export class Violation extends Error {
  override readonly name = "Violation";
  constructor(
    /** which promise, in a few words */
    readonly promise: string,
    readonly detail: string,
  ) {
    super(`${promise}: ${detail}`);
  }
}
