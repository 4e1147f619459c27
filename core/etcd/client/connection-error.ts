import { Code, StatusError } from "../../base/proto/errors.ts";

/**
 * The connection failed before a response arrived. If `sent` is false, the server cannot have received the call, so it
 * is safe to retry.
 */
export class ConnectionError extends StatusError {
  override readonly name = "ConnectionError";
  constructor(
    message: string,
    readonly sent: boolean,
    options?: ErrorOptions,
  ) {
    super(Code.Unavailable, message, options);
  }
}
