/** Serves the UI's rehearsal commands for the backups that are open. */
import type { Args, CommandsOf, Reply, ServedBy } from "../contract/commands.ts";
import { drillNameOf } from "../contract/rehearsal/state.ts";
import { dispatch, type Handlers } from "../contract/handlers.ts";
import type { DrillManager } from "../drills/service/drill-manager.ts";
import type { BackupService } from "../lab/backups/backup-service.ts";
import { OpenRehearsal } from "./open-rehearsal.ts";
import { RecordFile } from "./record/record-file.ts";
import type { LabSettings } from "./rehearsal.ts";

export interface RehearsalServiceOptions {
  readonly backups: Pick<BackupService, "rehearsalSource" | "rehearsalSubject">;
  readonly drills: Pick<DrillManager, "start">;
  readonly lab: LabSettings;
  /** has the settings and results of each backup */
  readonly directory: string;
}

export class RehearsalService {
  /** by the ID of the backup */
  private readonly opened = new Map<string, OpenRehearsal>();
  /** cancellations in progress, which `close` waits for */
  private readonly ending = new Set<Promise<void>>();

  private readonly handlers: Handlers<CommandsOf<"rehearsal">> = {
    "rehearsal.plan": async ({ id, settings }) => ({ view: await (await this.open(id)).apply(settings) }),
    "rehearsal.settings": async ({ id }) => ({ settings: (await this.open(id)).settings }),
    "rehearsal.now": ({ id }) => {
      const rehearsal = this.opened.get(id);
      return { view: rehearsal?.view ?? null, running: rehearsal?.queue.isBusy === true };
    },
    "rehearsal.run": async ({ id, scenarios }) => {
      const rehearsal = await this.open(id);
      // If one scenario does not apply, none is started.
      for (const scenario of scenarios) await rehearsal.rehearsalOf(scenario);
      if (this.opened.has(id)) for (const scenario of scenarios) rehearsal.queue.add(scenario);
      return null;
    },
    "rehearsal.cancel": async ({ id }) => {
      await this.opened.get(id)?.queue.cancel();
      return null;
    },
    "rehearsal.start": (args) => this.startDrill(args),
    "rehearsal.runbook": async ({ id }) => {
      const text = await (await this.open(id)).runbook();
      return { name: "etcd-recovery-runbook.md", type: "text/markdown", text };
    },
  };

  constructor(private readonly options: RehearsalServiceOptions) {}

  /** @throws CommandError */
  execute(name: ServedBy<"rehearsal">, args: unknown): Promise<unknown> {
    return dispatch(this.handlers, name, args);
  }

  async close(): Promise<void> {
    for (const id of [...this.opened.keys()]) this.forget(id);
    await Promise.all(this.ending);
  }

  /** @throws CommandError */
  private async open(id: string): Promise<OpenRehearsal> {
    const { backups, directory, lab } = this.options;
    const known = this.opened.get(id);
    if (known !== undefined) return known;
    const { subject, closed } = await backups.rehearsalSubject(id);
    // Another command may have been faster, or the backup was closed meanwhile.
    if (this.opened.has(id) || closed.aborted) return this.open(id);
    const file = new RecordFile(directory, subject);
    const rehearsal = new OpenRehearsal(file, (settings) => backups.rehearsalSource(id, settings), lab);
    this.opened.set(id, rehearsal);
    closed.addEventListener("abort", () => this.forget(id));
    return rehearsal;
  }

  private async startDrill({ id, scenario }: Args<"rehearsal.start">): Promise<Reply<"rehearsal.start">> {
    const rehearsal = await (await this.open(id)).rehearsalOf(scenario);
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

  private forget(id: string): void {
    const canceled = this.opened.get(id)?.queue.cancel();
    this.opened.delete(id);
    if (canceled === undefined) return;
    this.ending.add(canceled);
    void canceled.then(() => this.ending.delete(canceled));
  }
}
