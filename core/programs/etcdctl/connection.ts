/** Builds a client from the global flags: endpoints, timeouts, and retries while a member is not yet reachable. */
import {
  authenticated,
  type CallOptions,
  type Channel,
  type ChannelOptions,
  Client,
  connectWaitForReady,
  ConnectionError,
  Credentials,
  type FailedAttempt,
  type User,
} from "../../etcd/client/index.ts";
import { Code, goErrorText, goStatusText, StatusError } from "../../base/proto/errors.ts";
import type { FlagSet } from "../cobra/flags.ts";
import { Exit, ExitError } from "../cobra/command.ts";
import { askPassword } from "../password-prompt.ts";
import type { ProgramIo } from "../program.ts";
import { applyEnvironment, checkGlobals, logLine } from "./globals.ts";
import { discoveredEndpoints } from "./srv-endpoints.ts";
import { tlsDialer } from "./tls-flags.ts";

/** The flag accessors that a connection needs. */
export type ConnectionFlags = Pick<FlagSet, "string" | "bool" | "int" | "strings" | "durationMs" | "changed">;

/** grpc-go's minimum ping interval, in ms. */
const PING_MIN_MS = 10_000;

export class Connection {
  readonly endpoints: readonly string[];
  readonly client: Client;
  private readonly options: ChannelOptions;
  private readonly credentials: Credentials;
  private readonly opened: Client[] = [];

  constructor(
    readonly flags: ConnectionFlags,
    readonly io: ProgramIo,
    discovered?: readonly string[],
    user?: User,
  ) {
    this.endpoints = (discovered ?? flags.strings("endpoints"))
      .map((endpoint) => endpoint.trim())
      .filter((endpoint) => endpoint !== "");
    if (this.endpoints.length === 0) throw new ExitError(Exit.BadConnection, "no endpoints available");
    const sendBytes = flags.int("max-request-bytes");
    const receiveBytes = flags.int("max-recv-bytes");
    const tls = tlsDialer(flags, io);
    const pingMs = flags.durationMs("keepalive-time");
    this.options = {
      ...(tls === undefined ? {} : { tls }),
      addressBook: io.addressBook,
      keepaliveTimeMs: pingMs > 0 ? Math.max(pingMs, PING_MIN_MS) : 0,
      keepaliveTimeoutMs: flags.durationMs("keepalive-timeout"),
      keepaliveWithoutCalls: false,
      ...(sendBytes > 0 ? { sendBytesMax: sendBytes } : {}),
      ...(receiveBytes > 0 ? { receiveBytesMax: receiveBytes } : {}),
    };
    const channel = this.dial(this.endpoints);
    this.credentials = new Credentials(user, channel, flags.string("auth-jwt-token") || undefined);
    this.client = new Client(authenticated(channel, this.credentials));
    this.opened.push(this.client);
  }

  /**
   * Gets the user's token before any other request, within --dial-timeout, as etcd's client does. @throws ExitError 2
   */
  async authenticate(): Promise<void> {
    if (!this.credentials.known) return;
    const limitMs = this.flags.durationMs("dial-timeout");
    await this.askLong(
      (options) => this.credentials.refresh(limitMs > 0 ? { ...options, timeoutMs: limitMs } : options),
      Exit.BadConnection,
    );
  }

  /** A client of one endpoint only. @param logger its name in the log */
  to(endpoint: string, logger?: string): Client {
    const client = new Client(authenticated(this.dial([endpoint], logger), this.credentials));
    this.opened.push(client);
    return client;
  }

  /** Call options for a short command: its timeout (dial plus command) and Ctrl-C. */
  brief(): CallOptions {
    return { timeoutMs: this.flags.durationMs("command-timeout"), signal: this.io.signal };
  }

  /** Call options for a long-running command: Ctrl-C only. */
  lasting(): CallOptions {
    return { signal: this.io.signal };
  }

  private dial(endpoints: readonly string[], logger = "etcd-client"): Channel {
    const target = `etcd-endpoints://${endpoints[0]!.replace(/^(https?|unixs?):(\/\/)?/, "")}`;
    return connectWaitForReady(endpoints, this.options, (failed) => this.report(logger, target, failed));
  }

  /** Logs a failed call as etcd's client does. */
  private report(logger: string, target: string, { method, attempt, error }: FailedAttempt): void {
    if (!this.io.signal.aborted)
      logLine(
        this.io,
        "warn",
        "retrying of unary invoker failed",
        { target, method, attempt, error: clientLogText(error) },
        logger,
      );
  }

  /** One short request. @throws ExitError with the server's message */
  readonly ask = async <T>(
    request: (options: CallOptions) => Promise<T>,
    exitCode: number = Exit.Error,
  ): Promise<T> => {
    try {
      return await request(this.brief());
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      throw new ExitError(exitCode, this.io.signal.aborted ? "context canceled" : textOf(error), { cause: error });
    }
  };

  /** One request without a timeout, such as those that hash a password. @throws ExitError with the server's message */
  readonly askLong = async <T>(
    request: (options: CallOptions) => Promise<T>,
    exitCode: number = Exit.Error,
  ): Promise<T> => {
    try {
      return await request(this.lasting());
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      throw new ExitError(exitCode, this.io.signal.aborted ? "context canceled" : textOf(error), { cause: error });
    }
  };

  /** Runs `action` with a second connection that has its own flags. */
  beside(
    flags: ConnectionFlags,
    passwordPrompt: string,
    action: (connection: Connection) => Promise<number>,
  ): Promise<number> {
    return opened(flags, this.io, passwordPrompt, action);
  }

  close(): void {
    for (const client of this.opened) client.channel.close();
  }
}

/**
 * The text that etcd's client logs for a failed call. After a connection timeout, it includes why no member was
 * reached.
 */
export function clientLogText(error: StatusError): string {
  const { code, cause } = error;
  if (code !== Code.DeadlineExceeded || !(cause instanceof Error)) return goStatusText(error);
  return goStatusText(
    new StatusError(code, cause instanceof ConnectionError ? `latest balancer error: ${cause.message}` : cause.message),
  );
}

/** Timeouts and connection failures have their own messages. */
function textOf(error: StatusError): string {
  const own =
    error instanceof ConnectionError ||
    error.code === Code.DeadlineExceeded ||
    error.code === Code.Canceled ||
    error.code === Code.Unavailable;
  return own ? error.message : goErrorText(error);
}

/** `--user name[:password]` and `--password`; prompts for a missing password. */
async function userOf(flags: ConnectionFlags, io: ProgramIo, prompt: string): Promise<User | undefined> {
  const user = flags.string("user");
  const password = flags.string("password");
  if (user === "" || flags.string("auth-jwt-token") !== "") return undefined;
  if (password !== "") return { name: user, password };
  const colon = user.indexOf(":");
  if (colon >= 0) return { name: user.slice(0, colon), password: user.slice(colon + 1) };
  try {
    return { name: user, password: await askPassword(io, prompt) };
  } catch (error) {
    if (!(error instanceof Error) || error.message !== "EOF") throw error;
    throw new ExitError(Exit.Error, error.message, { cause: error });
  }
}

async function opened(
  flags: ConnectionFlags,
  io: ProgramIo,
  passwordPrompt: string,
  action: (connection: Connection) => Promise<number>,
): Promise<number> {
  const connection = new Connection(
    flags,
    io,
    await discoveredEndpoints(flags, io),
    await userOf(flags, io, passwordPrompt),
  );
  try {
    await connection.authenticate();
    return await action(connection);
  } finally {
    connection.close();
  }
}

/** The exit code after an interrupt. */
const INTERRUPTED = 130;

export interface CommandTraits {
  /** the command handles stop signals itself; all others are terminated immediately by the signal */
  readonly ownSignals?: boolean;
}

/**
 * The setup for every command that talks to a member: applies the environment, validates the global flags, and opens a
 * connection that is always closed afterward.
 */
export async function connected(
  flags: FlagSet,
  io: ProgramIo,
  action: (connection: Connection) => Promise<number>,
  traits: CommandTraits = {},
): Promise<number> {
  applyEnvironment(flags, io);
  checkGlobals(flags, io);
  // let a signal terminate the process, so that the member sees the connection close immediately
  if (traits.ownSignals !== true) io.leaveSignals?.();
  try {
    return await opened(flags, io, "Password: ", action);
  } catch (error) {
    if (
      !io.signal.aborted ||
      traits.ownSignals === true ||
      !(error instanceof ExitError || error instanceof StatusError)
    )
      throw error;
    return INTERRUPTED;
  }
}
