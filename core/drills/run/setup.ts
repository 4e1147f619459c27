/** The steps of a drill's setup: starting the cluster, running the scripts and recording the baseline. */
import type { Lab } from "../../lab/index.ts";
import { runScript } from "../../userland/script-runner.ts";
import { CapturingTerminal } from "../../userland/terminal.ts";
import type { AccessControl } from "../checks/access-control.ts";
import { type Drill, hasKubernetesApi } from "../format/drill.ts";
import type { LabInspector } from "./lab-inspector.ts";
import { withOwnKubectl } from "../../userland/programs.ts";
import type { DrillRunOptions } from "./run-options.ts";
import { pause, withRetries } from "./waiting.ts";

/** A drill's setup failed or was interrupted. */
export class DrillSetupError extends Error {
  readonly code = "drill.setup";
  constructor(drill: string, what: string) {
    super(`the setup of ${drill} failed: ${what}`);
    this.name = "DrillSetupError";
  }
}

const LEADER_MS = 180_000;
const SETUP_MS = 600_000;

export class DrillSetup {
  constructor(
    private readonly options: Pick<DrillRunOptions, "clock" | "ownLab">,
    private readonly lab: Lab,
    private readonly drill: Drill,
    private readonly inspector: LabInspector,
  ) {}

  /** Starts the hosts, and waits until the members and API servers are ready. @throws DrillSetupError */
  async startCluster(signal: AbortSignal): Promise<void> {
    const { drill, lab } = this;
    lab.start();
    await this.options.ownLab?.afterStart(this.inspector);
    if (drill.members > 0 && !(await lab.waitForLeader(LEADER_MS, signal)))
      throw new DrillSetupError(drill.name, "the cluster did not elect a leader");
    await this.membersUp(signal);
    if (drill.kubernetes) await this.apiserversUp(signal);
    if (signal.aborted) throw new DrillSetupError(drill.name, "it was interrupted");
    if (!(await lab.whenFounded(LEADER_MS))) throw new DrillSetupError(drill.name, "kubeadm did not finish");
    await this.recordAccessControl(true);
  }

  /** @throws DrillSetupError */
  async runScript(name: string, text: string, signal: AbortSignal): Promise<void> {
    const terminal = new CapturingTerminal();
    const stop = new AbortController();
    const timer = this.options.clock.after(SETUP_MS, () => stop.abort("SIGTERM"));
    const onAbort = (): void => stop.abort("SIGINT");
    signal.addEventListener("abort", onAbort, { once: true });
    try {
      const world = withOwnKubectl(this.lab.world);
      const code = await runScript(
        `set -e\n${text}`,
        { world, host: world.host(this.drill.host)!, terminal },
        stop.signal,
      );
      if (code !== 0)
        throw new DrillSetupError(
          this.drill.name,
          `${name} exited with code ${code}\n${terminal.stdout.toString()}${terminal.stderr.toString()}`.trimEnd(),
        );
    } finally {
      timer.cancel();
      signal.removeEventListener("abort", onAbort);
    }
  }

  /**
   * Records the baseline for `access-control` checks.
   * @param required false if the setup may have stopped the API servers
   */
  async recordAccessControl(required: boolean): Promise<void> {
    if (!hasKubernetesApi(this.drill) || !this.drill.checks.some(({ kind }) => kind.name === "access-control")) return;
    const observe = (): Promise<AccessControl> => this.inspector.accessControl();
    try {
      this.inspector.initialAccessControl.push(await (required ? withRetries(this.options.clock, observe) : observe()));
    } catch (error) {
      if (required) throw new DrillSetupError(this.drill.name, (error as Error).message);
    }
  }

  /** A leader can be elected before every member is ready, and setup scripts expect all members to be healthy. */
  private async membersUp(signal: AbortSignal): Promise<void> {
    const founders = this.lab.hosts.slice(0, this.drill.members);
    const deadline = this.options.clock.monotonic() + LEADER_MS;
    while (!signal.aborted && this.options.clock.monotonic() < deadline) {
      const serving = await Promise.all(
        founders.filter((host) => host.member.runs).map((host) => this.inspector.serves(host.name)),
      );
      if (serving.every(Boolean)) return;
      await pause(this.options.clock, 100);
    }
  }

  /** The API servers start together with their members, but become ready later. */
  private async apiserversUp(signal: AbortSignal): Promise<void> {
    const deadline = this.options.clock.monotonic() + LEADER_MS;
    for (const host of this.lab.hosts.slice(0, this.drill.members)) {
      while (!signal.aborted && (await this.inspector.run(host.name, "kubectl get --raw /readyz")).status !== 0) {
        if (this.options.clock.monotonic() > deadline)
          throw new DrillSetupError(this.drill.name, `the API server on ${host.name} did not become ready`);
        await pause(this.options.clock, 300);
      }
    }
  }
}
