/**
 * A member's logger, with levels and fields as in zap. `core/programs/etcd/log.ts` writes the lines in etcd's format.
 */
import type { LogLevel, PeerLog } from "../peer/transport.ts";

export type LogFields = Readonly<Record<string, unknown>>;

export interface Log {
  debug(message: string, fields?: LogFields): void;
  info(message: string, fields?: LogFields): void;
  warn(message: string, fields?: LogFields): void;
  error(message: string, fields?: LogFields): void;
  /** Lets callers skip work that is only needed for debug lines. */
  enabled(level: LogLevel): boolean;
}

export const silentLog: Log = { debug() {}, info() {}, warn() {}, error() {}, enabled: () => false };

/** Adapts the logger to the transport's interface. */
export function peerLog(log: Log): PeerLog {
  return (level, message, fields) => log[level](message, fields);
}
