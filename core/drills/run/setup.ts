/** The steps of a drill's setup: starting the cluster, running the scripts and recording the baseline. */
import type { Lab } from "../../lab/index.ts";
import type { AccessControl } from "../checks/access-control.ts";
import type { CommandResult } from "../checks/cluster-inspector.ts";
import { lastErrorLine } from "../checks/kubectl.ts";
import { type Drill, hasKubernetesApi } from "../format/drill.ts";
import type { LabInspector } from "./lab-inspector.ts";
import type { DrillRunOptions } from "./run-options.ts";
import { runSetupScript } from "./setup-script.ts";
import { pause, withRetries } from "./waiting.ts";

/** A drill's setup failed or was interrupted. */
export class DrillSetupError extends Error {
  readonly code = "drill.setup";
  constructor(drill: string, what: string) {
    super(`the setup of ${drill} failed: ${what}`);
    this.name = "DrillSetupError";
  }
}

/** What has not started by then hangs, however busy the computer is. */
const HANG_MS = 300_000;
const POLL_MS = 100;
const KUBECTL_POLL_MS = 300;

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
    if (drill.members > 0) await this.membersUp(signal);
    if (drill.kubernetes) await this.apiserversUp(signal);
    const isFounded = await lab.whenFounded(HANG_MS, signal);
    if (signal.aborted) throw new DrillSetupError(drill.name, "it was interrupted");
    if (!isFounded) throw new DrillSetupError(drill.name, "kubeadm did not finish");
    this.inspector.recordEtcdCa();
    await this.recordAccessControl(true, signal);
  }

  /** @throws DrillSetupError */
  async runScript(which: "before" | "setup", signal: AbortSignal): Promise<void> {
    const place = { world: this.lab.world, clock: this.options.clock };
    const { drill } = this;
    const name = `${which}.sh`;
    const script = { name, text: drill[which], host: drill.host, sourceLines: drill.sourceLines?.get(name) };
    const failure = await runSetupScript(script, place, signal);
    if (failure !== undefined)
      throw new DrillSetupError(this.drill.name, signal.aborted ? "it was interrupted" : failure);
  }

  /**
   * Records the baseline for `access-control` checks.
   * @param required false if the setup may have stopped the API servers
   */
  async recordAccessControl(required: boolean, signal: AbortSignal): Promise<void> {
    if (
      !hasKubernetesApi(this.drill) ||
      !this.drill.checks.some(({ kind }) => kind.needs?.includes("initial-access-control"))
    )
      return;
    const observe = (): Promise<AccessControl> => this.inspector.accessControl();
    try {
      this.inspector.initialAccessControl.push(
        await (required ? withRetries(this.options.clock, signal, observe) : observe()),
      );
    } catch (error) {
      if (required) throw new DrillSetupError(this.drill.name, (error as Error).message);
    }
  }

  /**
   * Setup scripts expect all members to be healthy, except one that before.sh has broken. The inspector keeps its
   * connections, whereas a busy computer may never finish a health probe's TLS handshake in time.
   */
  private async membersUp(signal: AbortSignal): Promise<void> {
    const founders = this.lab.hosts.slice(0, this.drill.members);
    const areUp = await this.until(signal, async () => {
      const running = founders.filter(({ member }) => member.runs);
      const serving = await Promise.all(running.map(({ name }) => this.inspector.serves(name)));
      return running.length > 0 && serving.every(Boolean);
    });
    if (areUp || founders.some((host) => host.member.runs && host.view().raft?.role === "leader")) return;
    const states = founders.map((host) => `${host.name}: ${host.view().failure || host.view().process}`);
    throw new DrillSetupError(this.drill.name, `the cluster did not elect a leader (${states.join("; ")})`);
  }

  /** The API servers start together with their members, but become ready later. */
  private async apiserversUp(signal: AbortSignal): Promise<void> {
    for (const { name } of this.lab.hosts.slice(0, this.drill.members)) {
      let answer!: CommandResult;
      const isReady = async (): Promise<boolean> =>
        (answer = await this.inspector.run(name, "kubectl get --raw /readyz")).status === 0;
      if (!(await this.until(signal, isReady, KUBECTL_POLL_MS)))
        throw new DrillSetupError(
          this.drill.name,
          `the API server on ${name} did not become ready: ${lastErrorLine(answer)}`,
        );
    }
  }

  /** @returns false if it hangs @throws DrillSetupError if it is interrupted */
  private async until(signal: AbortSignal, holds: () => Promise<boolean>, pollMs = POLL_MS): Promise<boolean> {
    const { clock } = this.options;
    const deadline = clock.monotonic() + HANG_MS;
    while (!(await holds())) {
      if (signal.aborted) throw new DrillSetupError(this.drill.name, "it was interrupted");
      if (clock.monotonic() >= deadline) return false;
      await pause(clock, pollMs);
    }
    return true;
  }
}
