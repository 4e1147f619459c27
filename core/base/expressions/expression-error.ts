/** What is the matter with an expression, in GNU's words. */
export class ExpressionError extends Error {
  /** @param isFatal sed does not say where in the script it stands */
  constructor(
    message: string,
    readonly isFatal = false,
  ) {
    super(message);
    this.name = "ExpressionError";
  }
}
