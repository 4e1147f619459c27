/**
 * The controllers inside the API server process. They always create the cluster's initial objects. On a host without a
 * kubelet to run the rest of the control plane, the process also runs the controller manager and scheduler, each with
 * Lease-based leader election, and a simulated node.
 */
import type { Clock } from "../../base/platform/clock.ts";
import type { ComponentChannels, ReportingComponent } from "../../base/probe/component-channel.ts";
import type { Api } from "../server/api.ts";
import { type ApiAddress, bootstrap, ensureKubernetesService } from "./bootstrap.ts";
import { Cluster, CACHED_RESOURCES, type ClusterOptions } from "./cluster.ts";
import { InProcessApiAccess } from "./in-process-access.ts";
import { Leader } from "./leader.ts";
import { IDLE_MS, manage } from "./manager.ts";
import { SimulatedNode } from "./simulated/node.ts";
import { SimulatedPods } from "./simulated/pods.ts";
import { SCHEDULED, Scheduler } from "./scheduling/scheduler.ts";
import { concernsKubelet, concernsManager, concernsScheduler, type Relevance } from "./stepping/relevance.ts";
import type { KeyObject } from "node:crypto";

export interface ControllersOptions extends ApiAddress {
  readonly api: Api;
  readonly clock: Clock;
  /** a random number from 0 up to 1 */
  readonly draw: () => number;
  /** the holder identity for leader election */
  readonly identity: string;
  readonly node: string;
  readonly zone?: string | undefined;
  /** of this API server */
  readonly address: string;
  /** the CA with which pods verify the API server; "" if unknown */
  readonly rootCa: string;
  /** signs the tokens in Secrets */
  readonly accountKey: KeyObject | undefined;
  /** --quorum-lab-controllers; if false, only the initial objects are created */
  readonly work: boolean;
  /** called once, when the initial objects exist */
  readonly onBootstrapped: () => void;
  readonly log: (text: string) => void;
  readonly channels: ComponentChannels;
}

/** How often the service "kubernetes" is checked, as in Kubernetes. */
const SERVICE_MS = 10_000;

export class Controllers {
  /** for the API server's own objects: it has no caches, so an object that cannot be listed does not block it */
  private readonly own: Cluster;
  /** As separate programs do, each component has caches of its own. */
  private readonly clusters: Cluster[] = [];
  private readonly leaders: Leader[] = [];
  private closed = false;

  constructor(private readonly options: ControllersOptions) {
    this.own = new Cluster({ ...this.shared(), mirrored: {} });
  }

  start(): void {
    const { own, options } = this;
    let ready = false;
    own.repeat(async () => {
      if (ready) await ensureKubernetesService(own, options);
      else {
        await bootstrap(own, options);
        ready = true;
        options.onBootstrapped();
        if (options.work) this.work();
      }
      return SERVICE_MS;
    });
  }

  async close(): Promise<void> {
    this.closed = true;
    await Promise.all([this.own, ...this.clusters].map((one) => one.close()));
    await Promise.all(this.leaders.map((one) => one.close()));
  }

  private shared(component?: ReportingComponent): Omit<ClusterOptions, "mirrored"> {
    const { api, clock, draw, log } = this.options;
    return {
      api: new InProcessApiAccess(api, component),
      release: api.release,
      clock,
      draw,
      log: (text) => log(`controllers: ${text}`),
    };
  }

  private work(): void {
    if (this.closed) return;
    const { node: name, zone, address, rootCa, accountKey } = this.options;
    const kubelet = this.embed("kubelet", name, { pods: {}, nodes: {}, leases: {} }, concernsKubelet(name));
    const [node, pods] = [
      new SimulatedNode(kubelet, { name, address, zone }),
      new SimulatedPods(kubelet, { name, address }),
    ];
    kubelet.repeat(async () => Math.min(await node.sync(), await pods.sync()));
    kubelet.repeat(() => pods.report());
    const manager = this.elect("kube-controller-manager", CACHED_RESOURCES, concernsManager);
    manage(manager.cluster, { rootCa, accountKey, isOn: () => true }, manager.leads);
    const { cluster, leads } = this.elect("kube-scheduler", SCHEDULED, concernsScheduler);
    const scheduler = new Scheduler(cluster);
    cluster.repeat(async () => (leads() ? scheduler.sync() : IDLE_MS));
  }

  private embed(
    component: ReportingComponent,
    identity: string,
    mirrored: ClusterOptions["mirrored"],
    concerns: Relevance,
  ): Cluster {
    const cluster = new Cluster({
      ...this.shared(component),
      mirrored,
      concerns,
      channel: this.options.channels[component],
    });
    this.clusters.push(cluster);
    cluster.observe({ kind: "identity", identity });
    cluster.start();
    return cluster;
  }

  private elect(
    name: ReportingComponent,
    mirrored: ClusterOptions["mirrored"],
    concerns: Relevance,
  ): { readonly cluster: Cluster; readonly leads: () => boolean } {
    const { clock, identity, log } = this.options;
    let isLeader = false;
    // a standby does nothing with its events
    const cluster = this.embed(name, identity, mirrored, (...event) => isLeader && concerns(...event));
    const onChange = (leads: boolean): void => {
      isLeader = leads;
      log(leads ? `${name}: became leader (lease kube-system/${name})` : `${name}: lost leadership`);
      cluster.wake();
    };
    const leader = new Leader({ api: cluster.api, clock, name, identity, onChange });
    this.leaders.push(leader);
    leader.start();
    return { cluster, leads: () => leader.leads };
  }
}
