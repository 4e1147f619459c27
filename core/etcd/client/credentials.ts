/** A user's password and current auth token, shared by all channels of one client (etcd client/v3: getToken). */
import { EtcdError, StatusError } from "../../base/proto/errors.ts";
import { AuthService } from "../../base/proto/gen/etcdserverpb.ts";
import type { CallOptions, Channel } from "./channel.ts";

export interface User {
  readonly name: string;
  readonly password: string;
}

/** Server errors for an invalid or outdated token. */
const invalidToken = new EtcdError("InvalidAuthToken").message;
const oldRevision = new EtcdError("AuthOldRevision").message;
const noUser = new EtcdError("UserEmpty").message;
const notEnabled = new EtcdError("AuthNotEnabled").message;

export class Credentials {
  private asking: Promise<void> | undefined;

  /**
   * @param user if undefined or without a password, no token is requested
   * @param channel used to request tokens
   * @param token a token obtained elsewhere, used instead of a user; it cannot be renewed
   */
  constructor(
    private readonly user: User | undefined,
    private readonly channel: Channel,
    private token?: string,
  ) {}

  get known(): boolean {
    return this.user !== undefined && this.user.name !== "" && this.user.password !== "";
  }

  metadata(): Readonly<Record<string, string>> {
    return this.token === undefined ? {} : { token: this.token };
  }

  /** Whether a retry may succeed: with a new token or, if the client uses none, as it is. */
  isWorthAnother(error: unknown): boolean {
    if (!(error instanceof StatusError) || (!this.known && this.token !== undefined)) return false;
    return (
      error.message === oldRevision || (this.known && (error.message === invalidToken || error.message === noUser))
    );
  }

  /**
   * Fetches a new token, or none while auth is disabled. Concurrent callers share one request.
   * @throws StatusError
   */
  refresh(options: CallOptions): Promise<void> {
    if (!this.known) return Promise.resolve();
    return (this.asking ??= this.ask(options).finally(() => {
      this.asking = undefined;
    }));
  }

  private async ask(options: CallOptions): Promise<void> {
    const { name, password } = this.user!;
    try {
      this.token = (await this.channel.unary(AuthService.Authenticate, { name, password }, options)).token;
    } catch (error) {
      if (!(error instanceof StatusError) || error.message !== notEnabled) throw error;
      this.token = undefined;
    }
  }
}
