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

/** As cfssl prints what went wrong in a certificate, a key or a policy. */
export const numbered = (code: number, message: string): CfsslError =>
  new CfsslError(JSON.stringify({ code, message }));

/** For what the real one has, and asks a server or a database for. */
export const unsupported = (what: string): CfsslError => new CfsslError(`${what} is not supported in the lab`);
