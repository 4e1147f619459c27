/** An expected failure: its message names the cause and is shown to the user as it is. */
export class BackupError extends Error {
  override readonly name = "BackupError";

  /**
   * @param code unsupported: recognized, but not an etcd v3 database. unrecognized: of no known format. damaged: nothing
   *   can be read. not-found: no such file, resource, object or revision. invalid: a bad option or configuration.
   */
  constructor(
    readonly code: "unsupported" | "unrecognized" | "damaged" | "too-large" | "not-found" | "invalid",
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}

/** Whether it has a code such as ENOSPC. */
export function isSystemError(error: unknown): error is Error & { readonly code: string } {
  return error instanceof Error && /^E[A-Z]+$/.test(String((error as NodeJS.ErrnoException).code));
}
