/**
 * kubectl's error messages and exit codes, which scripts match on (kubectl pkg/cmd/util/helpers.go: checkErr,
 * StandardErrorMessage).
 */
import { isPlainObject, textOf } from "./objects/json.ts";

/** An error that kubectl prints after `error: `, or unchanged if it has its own prefix. */
export class KubectlError extends Error {
  override readonly name = "KubectlError";
  constructor(
    message: string,
    readonly exitCode = 1,
    /** printed as it is, without `error: ` */
    readonly bare = false,
  ) {
    super(message);
  }
}

/** Exits with this code, without printing anything more. */
export class Exit extends Error {
  override readonly name = "Exit";
  constructor(readonly exitCode: number) {
    super(`exit ${exitCode}`);
  }
}

export interface Status {
  readonly message?: string;
  readonly reason?: string;
  readonly code?: number;
  readonly details?: {
    readonly name?: string;
    readonly kind?: string;
    readonly causes?: readonly Cause[];
    readonly retryAfterSeconds?: number;
  };
}

interface Cause {
  readonly field?: string;
  readonly message?: string;
  readonly reason?: string;
}

/** An error response from the API server: a `Status` object, or only the HTTP code. */
export class StatusError extends Error {
  override readonly name = "StatusError";
  constructor(readonly status: Status) {
    super(status.message ?? "unknown");
  }
  get reason(): string {
    return this.status.reason ?? "";
  }
}

/** No response was received; `cause` has Go's message. */
export class ConnectionError extends Error {
  override readonly name = "ConnectionError";
  /** @param said the message of Go's net and tls packages */
  constructor(
    readonly method: string,
    readonly url: string,
    readonly said: string,
    readonly refused: boolean,
  ) {
    super(`${method[0]}${method.slice(1).toLowerCase()} "${url}": ${said}`);
  }
}

/** Several errors of one command, each printed on its own line. */
class Failures extends Error {
  override readonly name = "Failures";
  constructor(readonly errors: readonly unknown[]) {
    super(`${errors.length} failures`);
  }
}

/** Throws the only error or all errors together, and nothing for an empty list. */
export function throwAll(errors: readonly unknown[]): void {
  if (errors.length === 0) return;
  throw errors.length === 1 ? errors[0] : new Failures(errors);
}

export function isReason(error: unknown, reason: string): boolean {
  return error instanceof StatusError && error.reason === reason;
}

/** `error when creating "x.yaml": ...`, as cmdutil.AddSourceToErr. */
export function withSource(verb: string, source: string, error: unknown): unknown {
  if (error instanceof StatusError)
    return new StatusError({
      ...error.status,
      message: `error when ${verb} ${JSON.stringify(source)}: ${error.message}`,
    });
  if (error instanceof KubectlError)
    return new KubectlError(`error when ${verb} ${JSON.stringify(source)}: ${error.message}`);
  return error;
}

/** `error: <message>` and a pointer to the help, like cmdutil.UsageErrorf. */
export function usageError(command: string, message: string): KubectlError {
  return new KubectlError(`${message}\nSee '${command} -h' for help and examples`);
}

function invalidText({ details, message }: Status): string {
  let text = "The request is invalid";
  if (details === undefined) return message === undefined || message === "" ? text : `${text}: ${message}`;
  if ((details.kind ?? "") !== "" || (details.name ?? "") !== "")
    text = `The ${details.kind ?? ""} "${details.name ?? ""}" is invalid`;
  else if (message !== undefined && (details.causes ?? []).length === 0) text += `: ${message}`;
  const causes = [
    ...new Set(
      (details.causes ?? []).map(({ field, message: why }) =>
        (field ?? "") === "" ? (why ?? "") : `${field!}: ${why ?? ""}`,
      ),
    ),
  ];
  if (causes.length === 0) return text;
  if (causes.length === 1) return `${text}: ${causes[0]!}`;
  return `${text}: \n${causes.map((cause) => `* ${cause}`).join("\n")}`;
}

/** The error text for stderr, without the final newline. */
export function failureText(error: unknown): string {
  if (error instanceof Failures) return error.errors.map(failureText).join("\n");
  if (error instanceof StatusError) {
    if (error.reason === "Invalid") return invalidText(error.status);
    if (error.reason === "Unauthorized") return `error: You must be logged in to the server (${error.message})`;
    return error.reason === ""
      ? `Error from server: ${error.message}`
      : `Error from server (${error.reason}): ${error.message}`;
  }
  if (error instanceof ConnectionError) {
    const host = new URL(error.url).host;
    if (error.refused)
      return `The connection to the server ${host} was refused - did you specify the right host or port?`;
    return `Unable to connect to the server: ${error.said}`;
  }
  if (error instanceof KubectlError)
    return error.bare || error.message.startsWith("error: ") ? error.message : `error: ${error.message}`;
  throw error;
}

export function statusOf(body: unknown, code: number): Status {
  if (isPlainObject(body) && body["kind"] === "Status") return body as unknown as Status;
  if (code === 503)
    return { code, reason: "ServiceUnavailable", message: "the server is currently unable to handle the request" };
  if (code === 504)
    return {
      code,
      reason: "Timeout",
      message:
        "the server was unable to return a response in the time allotted, but may still be processing the request",
    };
  return {
    code,
    reason: "",
    message: `an error on the server (${JSON.stringify(textOf(body))}) has prevented the request from succeeding`,
  };
}

/** @param what a verb or flag that the built-in kubectl lacks */
export const needsRealKubectl = (what: string): KubectlError =>
  new KubectlError(`${what} needs Kubernetes' own kubectl, 1.31 or newer, installed on your computer.`);
