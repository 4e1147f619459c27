/**
 * The controllers of one control-plane host, in the API server's process: the controller manager and the scheduler, each led by whoever
 * holds its Lease, and the pretended kubelet of this host. They go by level, not by edge: every change has them look at all there is.
 */
import type { Clock } from "../../ground/platform/clock.ts";
import { ApiError } from "../server/api-error.ts";
import type { Api } from "../server/api.ts";
import { syncAutoscalers } from "./autoscaler.ts";
import { type ApiAddress, bootstrap } from "./bootstrap.ts";
import { Cluster } from "./cluster.ts";
import { syncCronJobs } from "./cronjobs.ts";
import { syncDaemonSets } from "./daemonset.ts";
import { syncDeployments } from "./deployment.ts";
import { syncBudgets } from "./disruption.ts";
import { syncEndpoints } from "./endpoints.ts";
import { collect } from "./garbage.ts";
import { syncJobs } from "./jobs.ts";
import { PretendedKubelet } from "./kubelet.ts";
import { Leader } from "./leader.ts";
import { emptyNamespaces, furnishNamespaces } from "./namespaces.ts";
import { NodeLifecycle } from "./nodes.ts";
import { syncReplicaSets } from "./replicaset.ts";
import { Rounds } from "./rounds.ts";
import { schedule } from "./scheduler.ts";
import { syncStatefulSets } from "./statefulset.ts";
import { syncVolumes } from "./volumes.ts";

export interface ControllersOptions extends ApiAddress {
  readonly api: Api;
  readonly clock: Clock;
  /** from 0 up to 1 */
  readonly draw: () => number;
  /** who holds a lease */
  readonly identity: string;
  readonly node: string;
  /** of this API server */
  readonly address: string;
  /** what pods verify the API server by; "": not known */
  readonly rootCa: string;
  /** --quorum-lab-controllers; without them this only makes what every cluster has */
  readonly work: boolean;
  /** told once what every cluster has is there */
  readonly onBootstrapped: () => void;
  readonly log: (text: string) => void;
}

/** Nothing has changed: nodes may have fallen silent all the same. */
const IDLE_MS = 5000;
/** The collector reads everything: at once where something went, otherwise so often. */
const GARBAGE_MS = 15_000;
const TRY_AGAIN_MS = 1000;

export class Controllers {
  private readonly cluster: Cluster;
  private readonly manager: Leader;
  private readonly scheduler: Leader;
  private readonly kubelet: PretendedKubelet;
  private readonly nodes: NodeLifecycle;
  private readonly claims = new Map<string, string>();
  private readonly leftOut = new Map<string, number>();
  private readonly rounds: Rounds;
  /** beside the rounds: a pod that a round makes waits for its new namespace's service account */
  private readonly furnishing: Rounds;
  private ready = false;
  private garbage = { at: -Infinity, deletions: 0 };

  constructor(private readonly options: ControllersOptions) {
    const { api, clock, draw, identity, log, node, address } = options;
    this.rounds = this.repeat(() => this.round());
    this.furnishing = this.repeat(() => this.furnish());
    this.cluster = new Cluster(api, clock, draw, log, () => this.wake());
    const turned =
      (name: string) =>
      (leads: boolean): void => {
        log(leads ? `${name}: became leader (lease kube-system/${name})` : `${name}: leads no more`);
        this.wake();
      };
    this.manager = new Leader(api, clock, "kube-controller-manager", identity, turned("kube-controller-manager"));
    this.scheduler = new Leader(api, clock, "kube-scheduler", identity, turned("kube-scheduler"));
    this.nodes = new NodeLifecycle(this.cluster);
    this.kubelet = new PretendedKubelet(this.cluster, { name: node, address });
  }

  start(): void {
    this.cluster.start();
    this.wake();
  }

  async close(): Promise<void> {
    const ended = [this.rounds.close(), this.furnishing.close()];
    this.cluster.close();
    await Promise.all(ended);
    await Promise.all([this.manager.close(), this.scheduler.close()]);
  }

  private wake(): void {
    this.rounds.wake();
    this.furnishing.wake();
  }

  /** @param look returns the ms until the next one */
  private repeat(look: () => Promise<number>): Rounds {
    let told = "";
    return new Rounds(this.options.clock, async () => {
      if (!this.cluster.filled) return TRY_AGAIN_MS / 5;
      try {
        const next = await look();
        told = "";
        return next;
      } catch (error) {
        if (!(error instanceof ApiError)) throw error;
        if (told !== error.message) this.options.log(`controllers: ${error.message}`);
        told = error.message;
        return TRY_AGAIN_MS;
      }
    });
  }

  private async furnish(): Promise<number> {
    if (this.manager.leads) await furnishNamespaces(this.cluster, this.options.rootCa);
    await this.cluster.settle();
    return IDLE_MS;
  }

  private async round(): Promise<number> {
    const { cluster } = this;
    if (!this.ready) {
      await bootstrap(cluster, this.options);
      this.ready = true;
      this.options.onBootstrapped();
      if (!this.options.work) {
        // not awaited: it waits for this round
        void this.close();
        return IDLE_MS;
      }
      this.manager.start();
      this.scheduler.start();
      await cluster.settle();
    }
    let next = Math.min(IDLE_MS, await this.kubelet.sync());
    if (this.manager.leads) next = Math.min(next, await this.manage());
    if (this.scheduler.leads) await schedule(cluster);
    await cluster.settle();
    return next;
  }

  private async manage(): Promise<number> {
    const { cluster } = this;
    let next = IDLE_MS;
    for (const sync of [syncAutoscalers, syncDeployments, syncReplicaSets, syncDaemonSets, syncStatefulSets, syncEndpoints, syncBudgets]) {
      await sync(cluster);
      await cluster.settle();
    }
    await syncVolumes(cluster, this.claims);
    next = Math.min(next, await syncCronJobs(cluster, this.leftOut));
    await cluster.settle();
    next = Math.min(next, await syncJobs(cluster));
    next = Math.min(next, await this.nodes.sync());
    if (await emptyNamespaces(cluster)) next = TRY_AGAIN_MS;
    const now = this.options.clock.monotonic();
    if (cluster.deletions !== this.garbage.deletions || now - this.garbage.at >= GARBAGE_MS) {
      this.garbage = { at: now, deletions: cluster.deletions };
      await collect(cluster);
    }
    await cluster.settle();
    return next;
  }
}
