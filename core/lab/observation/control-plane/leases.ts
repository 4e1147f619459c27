/** The Leases that etcd stores, and the programs that hold them. */
import type { LeaseView } from "../../../contract/control-plane/state.ts";
import type { Endpoint } from "../../../contract/control-plane/endpoint.ts";
import type { Client } from "../../../etcd/client/index.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { countOf, StoredObjects, textOf } from "./stored-objects.ts";

const LEASES_MAX = 64;
const IDENTITIES_MAX = 256;

type StoredLease = Omit<LeaseView, "holderAt">;

function leaseOf({ metadata, spec = {} }: KubeObject): StoredLease {
  const { holderIdentity, renewTime, leaseDurationSeconds, leaseTransitions } = spec as Record<string, unknown>;
  return {
    namespace: textOf(metadata.namespace),
    name: textOf(metadata.name),
    holder: textOf(holderIdentity),
    renewedAt: Date.parse(textOf(renewTime)) || 0,
    durationMs: countOf(leaseDurationSeconds) * 1000,
    transitions: countOf(leaseTransitions),
  };
}

export class Leases {
  readonly stored: StoredObjects<StoredLease>;
  /** by component and holderIdentity, which embedded components share: the host */
  private readonly identities = new Map<string, string>();

  constructor(client: () => Client, onChange: () => void) {
    this.stored = new StoredObjects({
      client,
      path: "leases",
      kind: "Lease",
      most: LEASES_MAX,
      viewOf: leaseOf,
      onChange,
    });
  }

  identified({ host, name }: Endpoint, identity: string): void {
    this.identities.set(`${name} ${identity}`, host);
    // a kubelet reports its identity only once, whereas a crash loop of another component reports a new one each time
    const [oldest] = [...this.identities.keys()].filter((key) => !key.startsWith("kubelet "));
    if (this.identities.size > IDENTITIES_MAX && oldest !== undefined) this.identities.delete(oldest);
  }

  /** The host whose kubelet has registered this node. */
  hostOfNode(node: string): string | undefined {
    return this.identities.get(`kubelet ${node}`);
  }

  list(): LeaseView[] {
    return this.stored.all.map((lease) => {
      const name = (lease.namespace === "kube-node-lease" ? "kubelet" : lease.name) as Endpoint["name"];
      const host = this.identities.get(`${name} ${lease.holder}`);
      return { ...lease, holderAt: host === undefined ? null : { host, name } };
    });
  }
}
