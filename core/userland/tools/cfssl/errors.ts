/** cfssl's errors and their messages. */

export class CfsslError extends Error {
  override readonly name = "CfsslError";
  constructor(
    message: string,
    readonly exitCode = 1,
  ) {
    super(message);
  }
}

/** cfssl's format for certificate, key and policy errors. */
export const numbered = (code: number, message: string): CfsslError =>
  new CfsslError(JSON.stringify({ code, message }));

/** For features of the real cfssl that need a server or a database. */
export const unsupported = (what: string): CfsslError => new CfsslError(`${what} is not supported in the lab`);
