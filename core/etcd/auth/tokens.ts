/** The token provider interface: tokens identify authenticated users (etcd server/auth: TokenProvider). */
import { EtcdError } from "../../base/proto/errors.ts";

/**
 * How far the index in a simple token lags behind the token's own entry. etcd 3.5 and later use the previous index,
 * because they count an entry only after applying it.
 * @param version the cluster version; a new cluster has 3.0 until its members have exchanged their versions
 */
export function tokenLag(version: string | undefined): number {
  return version === undefined || !/^3\.[1-4]\./.test(version) ? 1 : 0;
}

/** The caller's user name, and the auth revision at which it was authenticated. */
export interface AuthInfo {
  readonly username: string;
  readonly revision: number;
}

export interface Tokens {
  /** Called when auth is enabled. */
  enable(): void;
  /** Called when auth is disabled or the member stops. Discards all stored tokens. */
  disable(): void;
  /** Called when a user is deleted or their password changes. */
  invalidate(username: string): void;
  /**
   * The prefix that an Authenticate request carries through the Raft log, so that all members create the same token; ""
   * if they do not need to.
   */
  prefix(): string;
  /**
   * Creates a token while its request is applied.
   * @param index embedded in the token: a member that receives the token waits until it has applied this index
   * @throws StatusError if this member cannot issue tokens
   */
  assign(username: string, revision: number, prefix: string, index: number): string;
  /** The index that must be applied before this member can know the token; undefined if the token is malformed. */
  indexOf(token: string): number | undefined;
  /** @param revision the current auth revision */
  info(token: string, revision: number): AuthInfo | undefined;
}

/** `--auth-token=""`: no tokens are issued or accepted. */
export class NoTokens implements Tokens {
  enable(): void {}
  disable(): void {}
  invalidate(): void {}
  prefix = (): string => "";
  assign(): string {
    throw new EtcdError("AuthFailed");
  }
  indexOf = (): number => 0;
  info = (): undefined => undefined;
}
