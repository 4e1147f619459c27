/**
 * Leader election with a Lease object (client-go tools/leaderelection): the holder renews it, and another candidate
 * acquires it when it expires.
 */
import type { Clock, Timer } from "../../base/platform/clock.ts";
import type { KubeObject } from "../schema/index.ts";
import { ApiError } from "../server/api-error.ts";
import { type JsonMap, microTimeText, numberAt, textAt } from "../server/objects/kube-object.ts";
import type { ApiAccess } from "./api-access.ts";

export interface LeaderOptions {
  readonly api: ApiAccess;
  readonly clock: Clock;
  /** the name of the Lease in kube-system, and of the program */
  readonly name: string;
  readonly identity: string;
  readonly onChange: (leads: boolean) => void;
  /** called once for each new reason why the lease cannot be read or written */
  readonly onFailure?: (why: string) => void;
}

const GROUP = "coordination.k8s.io";
const NAMESPACE = "kube-system";
const LEASE_S = 15;
const RENEW_DEADLINE_MS = 10_000;
const RETRY_MS = 2000;
/** Retry sooner at first, because the API server may be starting at the same time. */
const FIRST_RETRY_MS = 400;
const FIRST_RETRIES = 25;

export class Leader {
  private held: KubeObject | undefined;
  private timer: Timer | undefined;
  private running: Promise<void> | undefined;
  private over = false;
  private rounds = 0;
  private failure = "";
  private renewedAt = 0;

  constructor(private readonly options: LeaderOptions) {}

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
    try {
      this.turn(await this.attempt());
      this.failure = "";
    } catch (error) {
      ignoreApi(error);
      if (error.message !== this.failure && !this.over) onFailure?.(error.message);
      this.failure = error.message;
      // the store is unavailable: a leader that cannot renew must stop before another candidate takes over
      if (clock.monotonic() - this.renewedAt > RENEW_DEADLINE_MS) this.turn(undefined);
    }
    const soon = this.failure !== "" && ++this.rounds < FIRST_RETRIES;
    if (!this.over) this.timer = clock.after(soon ? FIRST_RETRY_MS : RETRY_MS, () => this.start());
  }

  /** @returns the lease, if this candidate holds it */
  private async attempt(): Promise<KubeObject | undefined> {
    const { api, clock, name, identity } = this.options;
    const now = microTimeText(clock.now());
    const ours = { holderIdentity: identity, leaseDurationSeconds: LEASE_S, renewTime: now };
    let lease: KubeObject;
    try {
      lease = await api.get(GROUP, "leases", NAMESPACE, name, name);
    } catch (error) {
      if (!(error instanceof ApiError) || error.code !== 404) throw error;
      const spec = { ...ours, acquireTime: now, leaseTransitions: 0 };
      return api.create(
        GROUP,
        "leases",
        { apiVersion: `${GROUP}/v1`, kind: "Lease", metadata: { name, namespace: NAMESPACE }, spec },
        name,
      );
    }
    const holder = textAt(lease, "spec.holderIdentity");
    if (holder === identity) return this.write(lease, ours);
    // Leases use the true time on every host, regardless of clock skew, so renewTime is reliable and a reopened lab has
    // a leader immediately.
    const age = clock.now() - Date.parse(textAt(lease, "spec.renewTime"));
    if (holder !== "" && Math.abs(age) <= numberAt(lease, "spec.leaseDurationSeconds", LEASE_S) * 1000)
      return undefined;
    return this.write(lease, {
      ...ours,
      acquireTime: now,
      leaseTransitions: numberAt(lease, "spec.leaseTransitions", 0) + 1,
    });
  }

  private write(lease: KubeObject, spec: JsonMap): Promise<KubeObject> {
    return this.options.api.change(GROUP, "leases", lease, "", this.options.name, (found) => {
      if (found.metadata.resourceVersion !== lease.metadata.resourceVersion)
        throw new ApiError(409, "Conflict", "another candidate acquired the lease first");
      return { ...found, spec: { ...(found["spec"] as JsonMap), ...spec } };
    });
  }

  private turn(lease: KubeObject | undefined): void {
    const changed = (lease === undefined) !== (this.held === undefined);
    this.held = lease;
    if (lease !== undefined) this.renewedAt = this.options.clock.monotonic();
    if (changed && !this.over) this.options.onChange(lease !== undefined);
  }
}

function ignoreApi(error: unknown): asserts error is ApiError {
  if (!(error instanceof ApiError)) throw error;
}
