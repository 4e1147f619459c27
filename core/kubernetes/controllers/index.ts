/**
 * The controllers inside the API server process. They always create the cluster's initial objects. On a host without a
 * kubelet to run the rest of the control plane, the process also runs the controller manager and scheduler, each with
 * Lease-based leader election, and a simulated node.
 */
import type { Clock } from "../../base/platform/clock.ts";
import type { Api } from "../server/api.ts";
import { type ApiAddress, bootstrap, ensureKubernetesService } from "./bootstrap.ts";
import { Cluster, CACHED_RESOURCES } from "./cluster.ts";
import { InProcessApiAccess } from "./in-process-access.ts";
import { Leader } from "./leader.ts";
import { IDLE_MS, manage } from "./manager.ts";
import { SimulatedNode } from "./simulated/node.ts";
import { SimulatedPods } from "./simulated/pods.ts";
import { Scheduler } from "./scheduling/scheduler.ts";
import type { KeyObject } from "node:crypto";

export interface ControllersOptions extends ApiAddress {
  readonly api: Api;
  readonly clock: Clock;
  /** a random number from 0 up to 1 */
  readonly draw: () => number;
  /** the holder identity for leader election */
  readonly identity: string;
  readonly node: string;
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
}

/** How often the service "kubernetes" is checked, as in Kubernetes. */
const SERVICE_MS = 10_000;

export class Controllers {
  /** for the API server's own objects: it has no caches, so an object that cannot be listed does not block it */
  private readonly own: Cluster;
  private readonly cluster: Cluster;
  private readonly leaders: Leader[] = [];

  constructor(private readonly options: ControllersOptions) {
    const { api, clock, draw, log } = options;
    const shared = {
      api: new InProcessApiAccess(api),
      release: api.release,
      clock,
      draw,
      log: (text: string) => log(`controllers: ${text}`),
    };
    this.own = new Cluster({ ...shared, mirrored: {} });
    this.cluster = new Cluster({ ...shared, mirrored: CACHED_RESOURCES });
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
    await Promise.all([this.own.close(), this.cluster.close()]);
    await Promise.all(this.leaders.map((one) => one.close()));
  }

  private work(): void {
    const { cluster, options } = this;
    cluster.start();
    const machine = { name: options.node, address: options.address };
    const [node, pods, scheduler] = [
      new SimulatedNode(cluster, machine),
      new SimulatedPods(cluster, machine),
      new Scheduler(cluster),
    ];
    const [manages, schedules] = [this.elect("kube-controller-manager"), this.elect("kube-scheduler")];
    cluster.repeat(async () => Math.min(await node.sync(), await pods.sync()));
    manage(cluster, { rootCa: options.rootCa, accountKey: options.accountKey, isOn: () => true }, manages);
    cluster.repeat(async () => (schedules() ? scheduler.sync() : IDLE_MS));
  }

  /** @returns a function that reports whether this process is the leader */
  private elect(name: string): () => boolean {
    const { clock, identity, log } = this.options;
    const onChange = (leads: boolean): void => {
      log(leads ? `${name}: became leader (lease kube-system/${name})` : `${name}: lost leadership`);
      this.cluster.wake();
    };
    const leader = new Leader({ api: this.cluster.api, clock, name, identity, onChange });
    this.leaders.push(leader);
    leader.start();
    return () => leader.leads;
  }
}
