/**
 * A channel that adds a user's auth token to calls (etcd client/v3: retry_interceptor.go). A call whose token is
 * rejected is retried with a new one. A stream always starts with a new token, because the old one may have expired.
 */
import type { MethodInfo } from "../../base/proto/wire.ts";
import type { CallOptions, Channel, ClientStream } from "./channel.ts";
import type { Credentials } from "./credentials.ts";
import { deferredStream } from "./deferred-stream.ts";

/** The maximum number of attempts, as in etcd's client. */
const ATTEMPTS_MAX = 100;
/** Delay before the second and later retries, ms. */
const PAUSE_MS = 25;

export class AuthenticatedChannel implements Channel {
  readonly endpoint: string;

  constructor(
    private readonly inner: Channel,
    private readonly credentials: Credentials,
  ) {
    this.endpoint = inner.endpoint;
  }

  async unary<Request, Response>(
    method: MethodInfo<Request, Response>,
    request: Request,
    options: CallOptions = {},
  ): Promise<Response> {
    const endsAt = options.timeoutMs === undefined ? undefined : performance.now() + options.timeoutMs;
    const left = (): CallOptions =>
      endsAt === undefined ? options : { ...options, timeoutMs: Math.max(1, endsAt - performance.now()) };
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.inner.unary(method, request, this.signed(left()));
      } catch (error) {
        const over =
          attempt >= ATTEMPTS_MAX ||
          options.signal?.aborted === true ||
          (endsAt !== undefined && performance.now() >= endsAt);
        if (over || !this.credentials.isWorthAnother(error)) throw error;
      }
      await this.credentials.refresh(left());
      if (attempt > 1) await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    }
  }

  stream<Request, Response>(
    method: MethodInfo<Request, Response>,
    options: CallOptions = {},
  ): ClientStream<Request, Response> {
    if (!this.credentials.known) return this.inner.stream(method, this.signed(options));
    return deferredStream(options, async (own) => {
      await this.credentials.refresh(own);
      return this.inner.stream(method, this.signed(own));
    });
  }

  close(): void {
    this.inner.close();
  }

  private signed(options: CallOptions): CallOptions {
    return { ...options, metadata: { ...options.metadata, ...this.credentials.metadata() } };
  }
}
