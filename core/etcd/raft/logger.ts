/** The Raft logger interface. Messages match etcd raft's, which operators and runbooks rely on. */
import { InvariantError } from "./errors.ts";

export type LogLevel = "debug" | "info" | "warn" | "error" | "fatal";

export interface RaftLogger {
  /** Checked before a line is formatted, so that disabled levels cost nothing. */
  enabled(level: LogLevel): boolean;
  log(level: LogLevel, text: string): void;
}

/** Discards all messages. */
export const SILENT_LOGGER: RaftLogger = {
  enabled: () => false,
  log: () => undefined,
};

/** Logs a violated invariant. @throws InvariantError always */
export function fatal(logger: RaftLogger, text: string): never {
  if (logger.enabled("fatal")) logger.log("fatal", text);
  throw new InvariantError(text);
}
