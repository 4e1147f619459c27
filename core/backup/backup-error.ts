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
