/**
 * The "storage-readiness" post-start hook (apiserver pkg/server/storage_readiness_hook.go): waits until the watch caches
 * of the built-in resources are filled. It gives up after a while, so that a resource that cannot be read does not keep
 * the server from starting.
 */
import type { Clock, Timer } from "../../../base/platform/clock.ts";
import type { Api } from "../api.ts";

const POLL_MS = 100;
/** Other servers within kube-apiserver have these groups, and those servers have no such hook. */
const OTHER_GROUPS: ReadonlySet<string> = new Set(["apiextensions.k8s.io", "apiregistration.k8s.io"]);

export class StorageReadiness {
  isFinished = false;
  private timer: Timer | undefined;

  /** @param timeoutMs --storage-initialization-timeout */
  constructor(
    private readonly api: Pick<Api, "cacheFacts" | "named">,
    private readonly clock: Clock,
    private readonly timeoutMs: number,
    private readonly log: (text: string, severity: "I" | "W") => void,
  ) {}

  start(): void {
    const deadline = this.clock.monotonic() + this.timeoutMs;
    const poll = (): void => {
      if (this.isFilled()) this.log("Storage is ready for all registered resources", "I");
      else if (this.clock.monotonic() >= deadline)
        this.log("Deadline exceeded while waiting for storage readiness... ignoring", "W");
      else return void (this.timer = this.clock.after(POLL_MS, poll));
      this.isFinished = true;
    };
    poll();
  }

  close(): void {
    this.timer?.cancel();
  }

  private isFilled(): boolean {
    return this.api
      .cacheFacts()
      .every(
        ({ group, resource, state }) =>
          state !== "filling" || OTHER_GROUPS.has(group) || this.api.named(group, resource)?.type.custom === true,
      );
  }
}
