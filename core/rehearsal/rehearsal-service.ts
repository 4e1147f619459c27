/** Serves the UI's rehearsal commands. A rehearsal lasts as long as its backup is open. */
import { BackupError } from "../recovery/etcd-files/index.ts";
import { CommandError } from "../contract/backend.ts";
import type { Args, CommandsOf, Reply, ServedBy } from "../contract/commands.ts";
import type { RehearsalSettings, RehearsalView } from "../contract/rehearsal/commands.ts";
import { drillNameOf, type Scenario, SCENARIOS } from "../contract/rehearsal/state.ts";
import { dispatch, type Handlers } from "../contract/handlers.ts";
import type { DrillManager } from "../drills/service/drill-manager.ts";
import { isUnavailable } from "../recovery/findings/index.ts";
import type { BackupService } from "../lab/backups/backup-service.ts";
import { inspectChoices } from "../lab/real-etcd/choices.ts";
import { type LabSettings, Rehearsal } from "./rehearsal.ts";
import { UnattendedQueue } from "./unattended-queue.ts";

export interface RehearsalServiceOptions {
  readonly backups: Pick<BackupService, "rehearsalSource">;
  readonly drills: Pick<DrillManager, "start">;
  readonly lab: LabSettings;
}

interface Planned {
  readonly settings: RehearsalSettings;
  readonly rehearsal: Rehearsal;
  readonly queue: UnattendedQueue;
}

export class RehearsalService {
  private readonly planned = new Map<string, Planned>();
  /** cancellations in progress, which `close` waits for */
  private readonly ending = new Set<Promise<void>>();

  private readonly handlers: Handlers<CommandsOf<"rehearsal">> = {
    "rehearsal.plan": async ({ id, settings }) => ({ view: viewOf(await this.plan(id, settings)) }),
    "rehearsal.now": ({ id }) => ({ view: this.planned.has(id) ? viewOf(this.find(id)) : null }),
    "rehearsal.run": ({ id, scenarios }) => {
      for (const scenario of scenarios) this.find(id, scenario).queue.add(scenario);
      return null;
    },
    "rehearsal.cancel": async ({ id }) => {
      await this.find(id).queue.cancel();
      return null;
    },
    "rehearsal.start": (args) => this.startDrill(args),
    "rehearsal.runbook": ({ id }) => {
      const { version, clock } = this.options.lab;
      const text = this.find(id).rehearsal.runbook(version, clock.now());
      return { name: "etcd-recovery-runbook.md", type: "text/markdown", text };
    },
  };

  constructor(private readonly options: RehearsalServiceOptions) {}

  /** @throws CommandError */
  execute(name: ServedBy<"rehearsal">, args: unknown): Promise<unknown> {
    return dispatch(this.handlers, name, args);
  }

  async close(): Promise<void> {
    for (const id of [...this.planned.keys()]) this.forget(id);
    await Promise.all(this.ending);
  }

  private async plan(id: string, settings: RehearsalSettings): Promise<Planned> {
    const directory = settings.etcdDirectory;
    const [realEtcd] = inspectChoices(directory === "" ? [] : [{ directory, hosts: [] }], []);
    const { source, outdated } = await this.options.backups.rehearsalSource(id, settings);
    if (outdated.aborted) return this.plan(id, settings);
    let rehearsal: Rehearsal;
    try {
      rehearsal = new Rehearsal(source, realEtcd);
    } catch (error) {
      throw error instanceof BackupError ? new CommandError(error.code, error.message, { cause: error }) : error;
    }
    if (this.planned.has(id)) this.forget(id);
    else outdated.addEventListener("abort", () => this.forget(id));
    const planned = { settings, rehearsal, queue: new UnattendedQueue(rehearsal, this.options.lab) };
    this.planned.set(id, planned);
    return planned;
  }

  private startDrill({ id, scenario }: Args<"rehearsal.start">): Promise<Reply<"rehearsal.start">> {
    const { rehearsal } = this.find(id, scenario);
    const name = drillNameOf(scenario);
    return this.options.drills.start(name, 1, {
      name,
      library: { needs: () => rehearsal.needs(scenario), read: () => rehearsal.drill(scenario) },
      prepare: async ({ labId, onStep }, signal) => {
        const settings = { ...this.options.lab, ...(labId !== undefined && { labId }), ...(onStep && { onStep }) };
        return (await rehearsal.prepare(scenario, settings, signal)).run;
      },
    });
  }

  /** @throws CommandError if there is no rehearsal, or the scenario does not apply to it */
  private find(id: string, scenario?: Scenario): Planned {
    const planned = this.planned.get(id);
    if (planned === undefined) throw new CommandError("unknown-backup", "this backup has been closed");
    const whyNot = scenario === undefined ? "" : planned.rehearsal.whyNot(scenario);
    if (whyNot !== "") throw new CommandError("failed", `${scenario} cannot be rehearsed: ${whyNot}`);
    return planned;
  }

  private forget(id: string): void {
    const canceled = this.planned.get(id)?.queue.cancel();
    this.planned.delete(id);
    if (canceled === undefined) return;
    this.ending.add(canceled);
    void canceled.then(() => this.ending.delete(canceled));
  }
}

function viewOf({ settings, rehearsal, queue }: Planned): RehearsalView {
  const { profile, namespace } = rehearsal.source;
  return {
    settings,
    cluster: profile,
    labDifferences: rehearsal.plan.differences,
    namespace: isUnavailable(namespace) ? "" : namespace.name,
    scenarios: SCENARIOS.map((scenario) => ({
      scenario,
      whyNot: rehearsal.whyNot(scenario),
      ...queue.progressOf(scenario),
      result: rehearsal.results.get(scenario) ?? null,
    })),
  };
}
