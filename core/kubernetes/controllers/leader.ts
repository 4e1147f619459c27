/**
 * Leader election with a Lease object (client-go tools/leaderelection): the holder renews it, and another candidate
 * acquires it when it expires.
 */
import type { Clock, Timer } from "../../base/platform/clock.ts";
import { NO_RESPONSE } from "../client/kube-client.ts";
import type { KubeObject } from "../schema/index.ts";
import { ApiError } from "../server/api-error.ts";
import { type JsonMap, microTimeText, numberAt, textAt } from "../server/objects/kube-object.ts";
import type { ApiAccess } from "./api-access.ts";

export interface ElectionTiming {
  /** how long the other candidates wait after the last renewal */
  readonly leaseMs: number;
  /** how long the leader tries to renew before it gives up */
  readonly renewMs: number;
  readonly retryMs: number;
}

export const DEFAULT_TIMING: ElectionTiming = { leaseMs: 15_000, renewMs: 10_000, retryMs: 2000 };

/** Half of the renew deadline, so that one request that hangs does not cost the lease. */
export const leaseRequestMs = ({ renewMs }: ElectionTiming): number => Math.max(1000, renewMs / 2);

export interface LeaderOptions {
  readonly api: ApiAccess;
  readonly clock: Clock;
  /** the name of the Lease in kube-system, and of the program */
  readonly name: string;
  readonly identity: string;
  readonly timing?: ElectionTiming;
  readonly onChange: (leads: boolean) => void;
  /** called once for each new reason why the lease cannot be read or written */
  readonly onFailure?: (failed: LeaseRequest, why: string) => void;
}

type LeaseRequest = "read" | "write";

const GROUP = "coordination.k8s.io";
const NAMESPACE = "kube-system";
/** Retry sooner at first, because the API server may be starting at the same time. */
const FIRST_RETRY_MS = 400;
const FIRST_RETRIES = 25;

export class Leader {
  private readonly timing: ElectionTiming;
  /** as this candidate last wrote it, from its acquisition until a renew deadline passes */
  private held: KubeObject | undefined;
  private timer: Timer | undefined;
  /** runs from the first attempt of a renewal until an attempt succeeds */
  private deadline: Timer | undefined;
  private running: Promise<void> | undefined;
  private over = false;
  private rounds = 0;
  private failure = "";
  private lastRequest: LeaseRequest = "read";

  constructor(private readonly options: LeaderOptions) {
    this.timing = options.timing ?? DEFAULT_TIMING;
  }

  /** As in client-go, it stays true until the renew deadline, even if another candidate has acquired the lease. */
  get leads(): boolean {
    return this.held !== undefined && !this.over;
  }

  start(): void {
    this.running = this.round();
  }

  /** Stops without releasing the lease, like a killed process: the other candidates wait for it to expire. */
  abandon(): void {
    this.over = true;
    this.timer?.cancel();
    this.deadline?.cancel();
  }

  /** Releases the lease, so that other candidates need not wait. */
  async close(): Promise<void> {
    this.abandon();
    await this.running;
    if (this.held !== undefined)
      await this.write(this.held, { holderIdentity: "", leaseDurationSeconds: 1 }).catch(ignoreApi);
  }

  private async round(): Promise<void> {
    const { clock, onFailure } = this.options;
    const { renewMs, retryMs } = this.timing;
    if (this.leads) this.deadline ??= clock.after(renewMs, () => this.turn(undefined));
    const began = clock.monotonic();
    try {
      const lease = await this.attempt();
      if (lease !== undefined) this.turn(lease);
      this.failure = "";
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      if (error.message !== this.failure && !this.over) onFailure?.(this.lastRequest, error.message);
      this.failure = error.message;
    }
    const isSoon = !this.leads && this.failure !== "" && ++this.rounds < FIRST_RETRIES;
    // within one renewal, the period includes the time that the failed attempt took
    const spent = this.deadline === undefined ? 0 : clock.monotonic() - began;
    if (!this.over)
      this.timer = clock.after(isSoon ? Math.min(FIRST_RETRY_MS, retryMs) : Math.max(0, retryMs - spent), () =>
        this.start(),
      );
  }

  /** @returns the lease, if this candidate has written it */
  private async attempt(): Promise<KubeObject | undefined> {
    const { api, clock, name, identity } = this.options;
    const now = microTimeText(clock.now());
    const ours = {
      holderIdentity: identity,
      leaseDurationSeconds: Math.floor(this.timing.leaseMs / 1000),
      renewTime: now,
    };
    // a leader first assumes that nobody else has changed the lease, which saves the read
    const renewed = this.held && (await this.write(this.held, ours).catch(ignoreApi));
    if (renewed !== undefined || this.over) return renewed;
    let lease: KubeObject;
    try {
      lease = await this.timed("read", api.get(GROUP, "leases", NAMESPACE, name, name));
    } catch (error) {
      if (!(error instanceof ApiError) || error.code !== 404) throw error;
      const spec = { ...ours, acquireTime: now, leaseTransitions: 0 };
      const created = { apiVersion: `${GROUP}/v1`, kind: "Lease", metadata: { name, namespace: NAMESPACE }, spec };
      return this.timed("write", api.create(GROUP, "leases", created, name));
    }
    const holder = textAt(lease, "spec.holderIdentity");
    if (holder === identity) return this.write(lease, ours);
    // Leases use the true time on every host, regardless of clock skew, so renewTime is reliable and a reopened lab has
    // a leader immediately.
    const age = clock.now() - Date.parse(textAt(lease, "spec.renewTime"));
    if (holder !== "" && Math.abs(age) <= numberAt(lease, "spec.leaseDurationSeconds", 0) * 1000) return undefined;
    return this.write(lease, {
      ...ours,
      acquireTime: now,
      leaseTransitions: numberAt(lease, "spec.leaseTransitions", 0) + 1,
    });
  }

  private write(lease: KubeObject, spec: JsonMap): Promise<KubeObject> {
    const written = this.options.api.change(GROUP, "leases", lease, "", this.options.name, (found) => {
      if (found.metadata.resourceVersion !== lease.metadata.resourceVersion)
        throw new ApiError(409, "Conflict", "another candidate acquired the lease first");
      return { ...found, spec: { ...(found["spec"] as JsonMap), ...spec } };
    });
    return this.timed("write", written);
  }

  /** A write that times out may still be applied. */
  private timed(kind: LeaseRequest, request: Promise<KubeObject>): Promise<KubeObject> {
    this.lastRequest = kind;
    return new Promise((resolve, reject) => {
      const timer = this.options.clock.after(leaseRequestMs(this.timing), () =>
        reject(new ApiError(NO_RESPONSE, "", "context deadline exceeded")),
      );
      void request.then(resolve, reject).finally(() => timer.cancel());
    });
  }

  private turn(lease: KubeObject | undefined): void {
    const changed = (lease === undefined) !== (this.held === undefined);
    this.held = lease;
    this.deadline?.cancel();
    this.deadline = undefined;
    if (changed && !this.over) this.options.onChange(lease !== undefined);
  }
}

function ignoreApi(error: unknown): undefined {
  if (!(error instanceof ApiError)) throw error;
}
