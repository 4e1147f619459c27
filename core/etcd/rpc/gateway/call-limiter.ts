/**
 * Limits concurrent gateway calls and queues the rest in order of arrival. etcd's gateway is a gRPC client of its own
 * member with one connection, so it waits like any client once --max-concurrent-streams is reached.
 */
import { Code, StatusError } from "../../../base/proto/errors.ts";

export class CallLimiter {
  private running = 0;
  /** waiting calls in order; a set, so that a canceled one is removed in constant time */
  private readonly waiting = new Set<() => void>();

  constructor(private readonly most: number) {}

  /**
   * Resolves when a call may start; it must call `ended` afterward. @throws the signal's reason if it is aborted first
   */
  begin(signal: AbortSignal): Promise<void> | undefined {
    if (signal.aborted) return Promise.reject(reasonOf(signal));
    if (this.running < this.most) {
      this.running++;
      return undefined;
    }
    return new Promise((resolve, reject) => {
      const go = (): void => {
        signal.removeEventListener("abort", leave);
        resolve();
      };
      const leave = (): void => {
        this.waiting.delete(go);
        reject(reasonOf(signal));
      };
      this.waiting.add(go);
      signal.addEventListener("abort", leave, { once: true });
    });
  }

  /** Frees a call's slot for the call that has waited longest. */
  ended(): void {
    for (const go of this.waiting) {
      this.waiting.delete(go);
      go();
      return;
    }
    this.running--;
  }
}

function reasonOf(signal: AbortSignal): StatusError {
  const reason: unknown = signal.reason;
  return reason instanceof StatusError ? reason : new StatusError(Code.Canceled, "context canceled");
}
