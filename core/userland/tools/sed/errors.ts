/** Errors that make sed exit. */

const TROUBLE = 4;

export class SedError extends Error {
  constructor(
    message: string,
    readonly code = TROUBLE,
  ) {
    super(message);
    this.name = "SedError";
  }
}
