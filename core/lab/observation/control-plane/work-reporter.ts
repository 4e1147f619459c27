/** Reports what is stored, what runs and the story in one change, so that the picture never has one without the others. */
import type { Clock, Timer } from "../../../base/platform/clock.ts";
import { isComponentName } from "../../../contract/control-plane/components.ts";
import type { ControlPlaneView } from "../../../contract/control-plane/state.ts";
import type { LabState } from "../../../contract/state.ts";
import type { Restart, StoryStep } from "../../../contract/control-plane/workloads.ts";
import type { Client } from "../../../etcd/client/index.ts";
import type { SimulatedHost } from "../../../hosts/simulated-host.ts";
import { upstreamResources } from "../../../kubernetes/upstream/index.ts";
import type { StoryRequest } from "./story-steps.ts";
import { Stories } from "./story.ts";
import { Workloads } from "./workloads.ts";

/** Longer than the batches of the API servers, so that a write arrives with its request. */
const GATHER_MS = 200;
/** A report reads all pods, and so does the picture. More pods get fewer reports, so a rollout costs linear time. */
const REST_MS_PER_POD = 1;
const REST_MS_MAX = 1200;

type Host = Pick<SimulatedHost, "name" | "applicationPods" | "kubeadm">;

export interface WorkOptions {
  readonly clock: Clock;
  readonly hosts: readonly Host[];
  readonly client: () => Client;
  readonly state: () => LabState;
  readonly isRehearsal: boolean;
}

/** A container that follows another in the same sandbox was restarted. A changed manifest gets a new sandbox. */
function restartsOn({ name: host, kubeadm }: Host): Restart[] {
  const containers = kubeadm?.runtime.containers ?? [];
  return containers.flatMap(({ spec: { name }, end, sandbox, startedAt }) => {
    const followsAnother = containers.some(
      (one) => one.sandbox === sandbox && one.spec.name === name && one.end !== undefined,
    );
    return end === undefined && followsAnother && (name === "etcd" || isComponentName(name))
      ? [{ program: { host, name }, at: startedAt }]
      : [];
  });
}

export class WorkReporter {
  readonly stored: Workloads["stored"];
  private readonly workloads: Workloads;
  private readonly stories: Stories;
  private isOn = false;
  private timer: Timer | undefined;
  /** monotonic ms */
  private restsUntil = 0;

  constructor(
    private readonly options: WorkOptions,
    private readonly hostOfNode: (node: string) => string | undefined,
    private readonly report: (parts: Partial<ControlPlaneView>) => void,
  ) {
    this.workloads = new Workloads(options.client, () => this.reportSoon());
    this.stored = this.workloads.stored;
    this.stories = new Stories({
      writeAt: (revision) => this.workloads.writes.get(revision),
      kindOf: (plural) => upstreamResources().find((resource) => resource.plural === plural)?.kind ?? plural,
      replicationOf: (revision) => this.replicationOf(revision),
      isStepping: () => options.state().controlPlane?.step.stepping === true,
    });
  }

  begin(): void {
    this.isOn = !this.options.isRehearsal;
    this.reportSoon();
  }

  end(): void {
    this.isOn = false;
    this.timer?.cancel();
    this.timer = undefined;
    this.stories.forget();
    for (const stored of this.stored) stored.forget();
  }

  heard(request: StoryRequest): void {
    if (this.isOn && this.stories.add(request)) this.reportSoon();
  }

  reportSoon(): void {
    if (!this.isOn) return;
    const { clock } = this.options;
    this.timer ??= clock.after(Math.max(GATHER_MS, this.restsUntil - clock.monotonic()), () => this.reportNow());
  }

  private reportNow(): void {
    const { clock, hosts, state } = this.options;
    this.timer = undefined;
    this.restsUntil = clock.monotonic() + Math.min(REST_MS_MAX, REST_MS_PER_POD * this.workloads.podCount);
    // The story of a drill's scripts would give the cause away.
    if (state().lab.concealed === true) this.stories.forget();
    const { story, isSettled } = this.stories.tell(clock.now());
    // A kubelet that has not run since the lab was opened has reported no identity.
    const hostOf = (node: string): string =>
      this.hostOfNode(node) ?? hosts.find(({ name }) => name === node)?.name ?? "";
    const running = hosts.flatMap(({ name: host, applicationPods }) =>
      applicationPods.all.map(({ uid, name }) => ({ host, uid, name })),
    );
    this.report({ ...this.workloads.view(hostOf, running), restarts: hosts.flatMap(restartsOn), story });
    if (!isSettled) this.reportSoon();
  }

  private replicationOf(revision: number): StoryStep["replication"] {
    const having = this.options
      .state()
      .members.filter(({ process, raft }) => process === "running" && raft !== null && raft.revision >= revision);
    const leader = having.find(({ raft }) => raft!.role === "leader");
    return leader && { leader: leader.host, copies: having.map(({ host }) => host) };
  }
}
