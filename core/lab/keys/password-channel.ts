/**
 * A channel that authenticates with a password, and has a token from the first call. Without a token, etcd would
 * authorize the call by the client certificate's name, and reject it with an error that does not trigger a token
 * refresh (etcd's server/auth, AuthInfoFromTLS).
 */
import {
  authenticated,
  type CallOptions,
  type Channel,
  type ClientStream,
  Credentials,
  type User,
} from "../../etcd/client/index.ts";
import type { MethodInfo } from "../../base/proto/wire.ts";

export class PasswordChannel implements Channel {
  readonly endpoint: string;
  private readonly credentials: Credentials;
  private readonly inner: Channel;

  constructor(channel: Channel, user: User) {
    this.endpoint = channel.endpoint;
    this.credentials = new Credentials(user, channel);
    this.inner = authenticated(channel, this.credentials);
  }

  async unary<Request, Response>(
    method: MethodInfo<Request, Response>,
    request: Request,
    options: CallOptions = {},
  ): Promise<Response> {
    // there is no token while auth is disabled, but it may be enabled before the next call
    if (this.credentials.metadata()["token"] === undefined) await this.credentials.refresh(options);
    return this.inner.unary(method, request, options);
  }

  stream<Request, Response>(
    method: MethodInfo<Request, Response>,
    options?: CallOptions,
  ): ClientStream<Request, Response> {
    return this.inner.stream(method, options);
  }

  close(): void {
    this.inner.close();
  }
}
