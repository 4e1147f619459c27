/**
 * Request timeouts (apiserver pkg/endpoints/handlers/finisher and pkg/server/filters/timeout.go). A write times out
 * with its etcd call, after 34 s. A read times out after 60 s, in a filter that does no content negotiation.
 */
import type { Clock, Timer } from "../../../base/platform/clock.ts";
import { ApiError } from "../api-error.ts";
import { StoreTimeout } from "../storage/key-value-store.ts";
import type { RequestInfo } from "./request-info.ts";

const READ_MS = 60_000;

/**
 * Its body has no kind, so clients report it with their own message: "the server was unable to return a response in the
 * time allotted".
 */
export class ReadTimeout extends ApiError {
  constructor() {
    super(504, "Timeout", "Timeout: request did not complete within the allotted timeout", {});
  }

  get body(): string {
    const { kind: _, apiVersion: __, ...rest } = this.status;
    return `${JSON.stringify(rest)}\n`;
  }
}

/**
 * Runs a request; a read is repeated when its call to etcd times out first. @throws ReadTimeout, and what `work` throws
 */
export async function withTimeout(
  { isResource, verb, subresource }: Pick<RequestInfo, "isResource" | "verb" | "subresource">,
  clock: Pick<Clock, "after">,
  work: () => Promise<void>,
): Promise<void> {
  // logs, exec and proxies are long-running
  if (!isResource || !["get", "list"].includes(verb) || !["", "status", "scale"].includes(subresource)) return work();
  let timer: Timer | undefined;
  let isOver = false;
  const expiry = new Promise<never>((_, reject) => (timer = clock.after(READ_MS, () => reject(new ReadTimeout()))));
  const attempt = (): Promise<void> =>
    work().catch((error: unknown) => {
      if (isOver || !(error instanceof ApiError && error.cause instanceof StoreTimeout)) throw error;
      return attempt();
    });
  try {
    await Promise.race([attempt(), expiry]);
  } finally {
    isOver = true;
    timer?.cancel();
  }
}
