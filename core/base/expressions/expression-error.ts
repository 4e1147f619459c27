/** An error in a regular expression, with GNU's message. */
export class ExpressionError extends Error {
  /** @param isFatal sed reports it without a position in the script */
  constructor(
    message: string,
    readonly isFatal = false,
  ) {
    super(message);
    this.name = "ExpressionError";
  }
}
