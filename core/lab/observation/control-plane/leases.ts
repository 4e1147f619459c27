/** The Leases as etcd stores them, whoever wrote them, and even while no API server runs. */
import type { Event, KeyValue } from "../../../base/proto/gen/mvccpb.ts";
import { Event_EventType } from "../../../base/proto/gen/mvccpb.ts";
import { StatusError } from "../../../base/proto/errors.ts";
import { prefixEnd } from "../../../base/proto/prefix-end.ts";
import type { Endpoint, LeaseView } from "../../../contract/control-plane.ts";
import type { Client } from "../../../etcd/client/index.ts";
import { decodeStored } from "../../../kubernetes/schema/index.ts";

const LEASES_MAX = 64;
const IDENTITIES_MAX = 256;
const NAME_CHARS = 253;
const CALL_MS = 5000;

type StoredLease = Omit<LeaseView, "holderAt">;

/** @returns undefined if the value is encrypted, or is no Lease */
function leaseOf({ value }: KeyValue): StoredLease | undefined {
  try {
    const { kind, metadata, spec = {} } = decodeStored(value);
    const { holderIdentity, renewTime, leaseDurationSeconds, leaseTransitions } = spec as Record<string, unknown>;
    if (kind !== "Lease") return undefined;
    const text = (field: unknown): string => (typeof field === "string" ? field.slice(0, NAME_CHARS) : "");
    const count = (field: unknown): number => (Number.isSafeInteger(field) ? (field as number) : 0);
    return {
      namespace: text(metadata.namespace),
      name: text(metadata.name),
      holder: text(holderIdentity),
      renewedAt: Date.parse(text(renewTime)) || 0,
      durationMs: count(leaseDurationSeconds) * 1000,
      transitions: count(leaseTransitions),
    };
  } catch {
    // anybody can put any bytes at that key
    return undefined;
  }
}

export class Leases {
  /** by key in etcd */
  private readonly stored = new Map<string, StoredLease>();
  /** by component and holderIdentity, which embedded components share: the host */
  private readonly identities = new Map<string, string>();
  /** undefined while the Leases are not followed */
  private prefix: string | undefined;
  /** the events since the running read began */
  private sinceRead: Event[] | undefined;

  constructor(
    private readonly client: () => Client,
    private readonly onChange: () => void,
  ) {}

  identified({ host, name }: Endpoint, identity: string): void {
    this.identities.set(`${name} ${identity}`, host);
    // a kubelet reports its identity only once, whereas a crash loop of another component reports a new one each time
    const [oldest] = [...this.identities.keys()].filter((key) => !key.startsWith("kubelet "));
    if (this.identities.size > IDENTITIES_MAX && oldest !== undefined) this.identities.delete(oldest);
  }

  /** Reads all Leases. @param root the API servers' prefix in etcd */
  async read(root: string): Promise<void> {
    const key = Buffer.from((this.prefix = `${root}/leases/`));
    const events = (this.sinceRead = []);
    try {
      const request = { key, rangeEnd: prefixEnd(key), limit: LEASES_MAX, serializable: true };
      const { kvs, header } = await this.client().range(request, { timeoutMs: CALL_MS });
      if (this.sinceRead !== events) return;
      this.sinceRead = undefined;
      this.stored.clear();
      for (const kv of kvs) this.put(kv);
      this.take(events.filter(({ kv }: Event) => kv!.modRevision > (header?.revision ?? 0)));
      this.onChange();
    } catch (error) {
      // the key follower asks for another read when a member serves again
      if (!(error instanceof StatusError)) throw error;
      if (this.sinceRead === events) this.sinceRead = undefined;
    }
  }

  /** Stops following the Leases, until the next read. */
  forget(): void {
    this.prefix = this.sinceRead = undefined;
    this.stored.clear();
  }

  /** @param events of any keys */
  take(events: readonly Event[]): void {
    const { prefix } = this;
    const own = events.filter(
      ({ kv }) => prefix !== undefined && kv?.key.toString("utf8", 0, prefix.length) === prefix,
    );
    this.sinceRead?.push(...own);
    for (const { type, kv } of own)
      if (type === Event_EventType.DELETE) this.stored.delete(kv!.key.toString("utf8"));
      else this.put(kv!);
    if (own.length > 0) this.onChange();
  }

  list(): LeaseView[] {
    return [...this.stored]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([, lease]) => {
        const name = (lease.namespace === "kube-node-lease" ? "kubelet" : lease.name) as Endpoint["name"];
        const host = this.identities.get(`${name} ${lease.holder}`);
        return { ...lease, holderAt: host === undefined ? null : { host, name } };
      });
  }

  private put(kv: KeyValue): void {
    const [key, lease] = [kv.key.toString("utf8"), leaseOf(kv)];
    // a copy under another key is not that Lease
    if (lease === undefined || key !== `${this.prefix!}${lease.namespace}/${lease.name}`) this.stored.delete(key);
    else if (this.stored.has(key) || this.stored.size < LEASES_MAX) this.stored.set(key, lease);
  }
}
