/**
 * Turns the reports of API servers and components into the state and the traffic that the picture of the control plane
 * draws. Connections, traffic and objects are observed only while a window is subscribed.
 */
import type { Timer } from "../../../base/platform/clock.ts";
import type { ApiserverMessage, ApiserverOrder } from "../../../base/probe/apiserver-channel.ts";
import type { TrafficFact, WatchesFact } from "../../../base/probe/traffic-facts.ts";
import type { Event } from "../../../base/proto/gen/mvccpb.ts";
import type { ComponentName } from "../../../contract/control-plane/components.ts";
import type { ControlPlaneView, KubectlView } from "../../../contract/control-plane/state.ts";
import type { Endpoint } from "../../../contract/control-plane/endpoint.ts";
import type { UnansweredRequest } from "../../../hosts/control-plane/socket-owners.ts";
import type { ChangeFeed } from "../change-feed.ts";
import { Connections, endpointKey } from "./connections.ts";
import { KubectlProbe } from "./kubectl-probe.ts";
import { Leases } from "./leases.ts";
import { Senders, type SendingHost } from "./senders.ts";
import { WorkReporter, type WorkOptions } from "./work-reporter.ts";
import { type SeenTraffic, TrafficMarks } from "./traffic-marks.ts";

const GATHER_MS = 60;
/** Heartbeats wait this long for a frame that is sent anyway. */
const CALM_MS = 500;
/** How often connections that are no longer used are looked for. */
const SWEEP_MS = 3000;

export interface ControlPlaneOptions extends WorkOptions {
  readonly feed: Pick<ChangeFeed, "setControlPlane" | "pass">;
  readonly hosts: readonly (SendingHost &
    WorkOptions["hosts"][number] & { readonly links: { send(order: ApiserverOrder): void } })[];
  /** the host whose member has this ID */
  readonly hostOfMember: (id: string) => string | undefined;
  readonly tryKubectl: () => Promise<KubectlView | null>;
  /** The lab holds a copy of a backup. Its Leases name the user's own hosts, and nothing renews them. */
  readonly isRehearsal: boolean;
}

export class ControlPlane {
  private readonly senders: Senders;
  private readonly leases: Leases;
  private readonly work: WorkReporter;
  private readonly kubectl: KubectlProbe;
  private readonly marks = new TrafficMarks();
  private connections = new Connections();
  private embedded: readonly Endpoint[] = [];
  /** the API servers' prefix in etcd; undefined until a component has run */
  private root: string | undefined;
  private isLooking = false;
  private markTimer: Timer | undefined;
  private sweepTimer: Timer | undefined;

  constructor(private readonly options: ControlPlaneOptions) {
    this.senders = new Senders(options.hosts);
    this.leases = new Leases(options.client, () => this.report({ leases: this.leases.list() }, CALM_MS));
    this.work = new WorkReporter(
      options,
      (node) => this.leases.hostOfNode(node),
      (parts) => this.report(parts),
    );
    this.kubectl = new KubectlProbe(
      options.clock,
      async () => (this.mayProbe ? options.tryKubectl() : null),
      (kubectl) => this.report({ kubectl }),
    );
  }

  /** Call it when a host's pods or containers have started or stopped. */
  workChanged(): void {
    this.work.reportSoon();
  }

  /** Whether kubectl worked before a fault says nothing about now. */
  faultsChanged(): void {
    this.kubectl.restart();
  }

  /** The story of a drill's setup would give its cause away. */
  conceal(): void {
    this.report({ story: null });
    this.work.reportSoon();
  }

  /** Whether a Kubernetes component has run since the lab was opened. */
  get exists(): boolean {
    return this.root !== undefined;
  }

  isEmbedded(host: string, name: ComponentName): boolean {
    return this.embedded.some((one) => one.host === host && one.name === name);
  }

  look(on: boolean): void {
    if (on === this.isLooking) return;
    this.isLooking = on;
    for (const { links } of this.options.hosts) links.send({ type: "traffic", on });
    if (on) this.kubectl.begin();
    if (on) return this.work.begin();
    this.close();
    this.connections = new Connections();
    this.report({ connections: [], leases: [], stored: null, running: [], story: null, kubectl: null });
  }

  close(): void {
    this.isLooking = false;
    this.leases.stored.forget();
    this.work.end();
    this.kubectl.end();
    this.markTimer?.cancel();
    this.sweepTimer?.cancel();
    this.markTimer = this.sweepTimer = undefined;
  }

  /** @param events undefined if any key may have changed */
  keysChanged(events: readonly Event[] | undefined): void {
    const { root } = this;
    for (const stored of [this.leases.stored, ...this.work.stored])
      if (events !== undefined) stored.take(events);
      else if (this.isLooking && root !== undefined && !this.options.isRehearsal) void stored.read(root);
  }

  identified(endpoint: Endpoint, identity: string): void {
    this.leases.identified(endpoint, identity);
    this.found(this.root ?? "/registry");
    this.report({ leases: this.leases.list() });
    this.work.reportSoon();
  }

  apiserverWord(host: string, word: ApiserverMessage): void {
    if (word.type === "hello") {
      this.found(word.root);
      return this.setEmbedded(this.embedded.filter((one) => one.host !== host));
    }
    for (const record of word.records) {
      if (record.kind === "embedded" && !this.isEmbedded(host, record.component))
        this.setEmbedded([...this.embedded, { host, name: record.component }]);
      else if (record.kind === "traffic" && this.isLooking) this.passed(host, record);
      else if (record.kind === "watches" && this.isLooking) this.watched(host, record);
    }
  }

  unanswered(host: string, { from: name, to: address, kubectl, ...request }: UnansweredRequest): void {
    if (!this.isLooking) return;
    const [from, to] = [{ host, name }, this.senders.listenerAt(address)];
    const path = to === undefined ? [from] : [from, to];
    const failure = { ...request, at: this.options.clock.now(), path, outcome: "failed", revision: 0 } as const;
    if (kubectl !== undefined)
      this.work.heard({ ...failure, ...kubectl, id: "", namespace: "", controller: "", code: 0 });
    if (to === undefined) return;
    if (this.connections.failed({ from, to })) this.reportConnections();
    this.mark({ ...failure, kind: "request" });
  }

  /** These programs do not run, so they have no connections. */
  absent(endpoints: readonly Endpoint[]): void {
    if (!this.isLooking) return;
    for (const endpoint of endpoints) this.connections.closed(endpoint);
    this.reportConnections();
  }

  /** In step mode and slow motion, a read would add its own Raft messages to those that the user follows. */
  private get mayProbe(): boolean {
    const { mail, faults } = this.options.state();
    return this.exists && !mail.stepping && !faults.some(({ kind }) => kind === "slow-motion");
  }

  private found(root: string): void {
    if (root === this.root) return;
    this.root = root;
    this.keysChanged(undefined);
  }

  private setEmbedded(embedded: readonly Endpoint[]): void {
    this.embedded = embedded.toSorted((a, b) => (endpointKey(a) < endpointKey(b) ? -1 : 1));
    this.report({ embedded: this.embedded });
  }

  private etcdOf(member: string): Endpoint[] {
    const host = member === "" ? undefined : this.options.hostOfMember(member);
    return host === undefined ? [] : [{ host, name: "etcd" }];
  }

  private passed(host: string, fact: TrafficFact): void {
    const { type: kind, at, peer, member, verb, resource, name, refused, revision, detail, delay } = fact;
    const path = [...this.senders.pathTo(host, peer), ...this.etcdOf(member)];
    const connected = "embedded" in peer ? path.slice(1) : path;
    // a watch is reported with its connection, and closes with it
    if (kind === "request" && this.connections.used(connected, this.options.clock.monotonic()))
      this.reportConnections();
    if (kind === "event") path.reverse();
    if (path.length < 2) return;
    const request = { at, path, verb, resource, name, revision };
    const outcome = refused ? "refused" : "done";
    if (detail !== undefined)
      this.work.heard({ ...request, ...detail, id: `${host}/${fact.number ?? at}`, outcome: delay ?? outcome });
    if (delay !== "waiting") this.mark({ ...request, kind, outcome: delay === "timed-out" ? "failed" : outcome });
  }

  private watched(host: string, { clients, members }: WatchesFact): void {
    this.connections.watched(host, [
      ...clients.map((peer) => this.senders.pathTo(host, peer)),
      ...members.map((member): Endpoint[] => [{ host, name: "kube-apiserver" }, ...this.etcdOf(member)]),
    ]);
    this.reportConnections();
  }

  private mark(seen: SeenTraffic): void {
    this.marks.add(seen);
    this.markTimer ??= this.options.clock.after(GATHER_MS, () => {
      this.markTimer = undefined;
      const marks = this.marks.take();
      const isCalm = marks.every(({ heartbeat }) => heartbeat);
      if (this.exists) this.options.feed.pass({ type: "traffic", marks }, isCalm ? CALM_MS : 0);
    });
  }

  private reportConnections(): void {
    const connections = this.connections.list(this.options.clock.monotonic());
    this.report({ connections });
    this.sweepTimer?.cancel();
    if (connections.length > 0) this.sweepTimer = this.options.clock.after(SWEEP_MS, () => this.reportConnections());
  }

  private report(parts: Partial<ControlPlaneView>, waitMs = 0): void {
    if (this.exists) this.options.feed.setControlPlane(parts, waitMs);
  }
}
