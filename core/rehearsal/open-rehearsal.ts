/** The rehearsal of one open backup. Its settings, its results and an unattended run outlast each plan. */
import { CommandError } from "../contract/backend.ts";
import type { RehearsalSettings, RehearsalView, ResultView } from "../contract/rehearsal/commands.ts";
import { type Scenario, SCENARIOS } from "../contract/rehearsal/state.ts";
import type { RehearsalReading } from "../lab/backups/backup-service.ts";
import { inspectChoices } from "../lab/real-etcd/choices.ts";
import { BackupError } from "../recovery/etcd-files/index.ts";
import { isUnavailable } from "../recovery/findings/index.ts";
import { basisOf } from "./record/basis.ts";
import type { RecordFile } from "./record/record-file.ts";
import { newestResults, type RecordedResult, resultViews } from "./record/results.ts";
import { withoutSecrets } from "./record/without-secrets.ts";
import { type LabSettings, Rehearsal } from "./rehearsal.ts";
import { UnattendedQueue } from "./unattended-queue.ts";

interface Plan {
  readonly settings: RehearsalSettings;
  readonly rehearsal: Rehearsal;
  readonly bases: ReadonlyMap<Scenario, string>;
  /** aborted when the backup gets new keys */
  readonly outdated: AbortSignal;
}

export class OpenRehearsal {
  readonly queue: UnattendedQueue;
  private plan: Plan | undefined;
  /** Plans are made one at a time, so the settings that were applied last are also stored last. */
  private planning: Promise<unknown> = Promise.resolve();
  /** the results since the backup was opened, with the reasons that the file lacks */
  private fresh: readonly RecordedResult[] = [];

  constructor(
    private readonly file: RecordFile,
    private readonly read: (settings: RehearsalSettings) => Promise<RehearsalReading>,
    private readonly lab: LabSettings,
  ) {
    this.queue = new UnattendedQueue((scenario) => this.rehearsalOf(scenario), lab);
  }

  get settings(): RehearsalSettings {
    return this.plan?.settings ?? this.file.read().settings;
  }

  /** null before the first plan, and after new keys */
  get view(): RehearsalView | null {
    return this.plan === undefined || this.plan.outdated.aborted ? null : this.viewOf(this.plan);
  }

  /** If it fails, the previous settings stay. @param settings undefined: the present settings @throws CommandError */
  async apply(settings?: RehearsalSettings): Promise<RehearsalView> {
    return this.viewOf(await this.planned(settings));
  }

  /** @throws CommandError if there is no plan, or the scenario does not apply to it */
  async rehearsalOf(scenario: Scenario): Promise<Rehearsal> {
    const { rehearsal } = await this.planned();
    const whyNot = rehearsal.whyNot(scenario);
    if (whyNot !== "") throw new CommandError("failed", `${scenario} cannot be rehearsed: ${whyNot}`);
    return rehearsal;
  }

  /** @throws CommandError */
  async runbook(): Promise<string> {
    const plan = await this.planned();
    const results = this.viewOf(plan).scenarios.flatMap((one) => one.results.filter(({ outdated }) => !outdated));
    return plan.rehearsal.runbook(this.lab.version, this.lab.clock.now(), results.toReversed());
  }

  private planned(given?: RehearsalSettings): Promise<Plan> {
    const result = this.planning.then(async () => {
      if (given === undefined && this.plan?.outdated.aborted === false) return this.plan;
      const plan = await this.makePlan(given ?? this.settings);
      if (given !== undefined) this.file.saveSettings(plan.settings, this.lab.clock.now());
      return (this.plan = plan);
    });
    this.planning = result.catch(() => undefined);
    return result;
  }

  private async makePlan(given: RehearsalSettings): Promise<Plan> {
    const directory = given.etcdDirectory;
    const [realEtcd] = inspectChoices(directory === "" ? [] : [{ directory, hosts: [] }], []);
    // Before the files are read, so that the stored settings give the same plan.
    const files = given.configFiles.map(({ name, content }) => ({ name, content: withoutSecrets(content) }));
    // New keys must not make another namespace the typical one, once a namespace has a result.
    const wanted = given.namespace || this.file.read().rehearsedNamespace;
    const { source, outdated } = await this.read({ ...given, configFiles: files, namespace: wanted });
    if (outdated.aborted) return this.makePlan(given);
    const namespace = isUnavailable(source.namespace) ? wanted : source.namespace.name;
    const bases = new Map(SCENARIOS.map((one) => [one, basisOf({ source, realEtcd }, one, namespace)]));
    // A file without settings may be anything, such as a token.
    const configFiles = files.map((one) => (source.usedConfigPaths.includes(one.name) ? one : { ...one, content: "" }));
    try {
      const rehearsal = new Rehearsal(source, realEtcd, (result) => {
        const recorded = { ...result, basis: bases.get(result.scenario)! };
        this.fresh = newestResults([recorded, ...this.fresh]);
        this.file.saveResult(recorded, given.namespace === "" ? namespace : "");
      });
      return { settings: { ...given, configFiles }, rehearsal, bases, outdated };
    } catch (error) {
      throw error instanceof BackupError ? new CommandError(error.code, error.message, { cause: error }) : error;
    }
  }

  private viewOf({ settings, rehearsal, bases }: Plan): RehearsalView {
    const { profile, namespace } = rehearsal.source;
    const record = this.file.read();
    const all = newestResults([...this.fresh, ...record.results]);
    const resultsOf = (scenario: Scenario): ResultView[] => resultViews(all, scenario, bases.get(scenario)!);
    return {
      settings,
      inherited: record.inherited,
      storageProblem: record.problem,
      cluster: profile,
      labDifferences: rehearsal.plan.differences,
      namespace: isUnavailable(namespace) ? "" : namespace.name,
      scenarios: SCENARIOS.map((scenario) => ({
        scenario,
        whyNot: rehearsal.whyNot(scenario),
        ...this.queue.progressOf(scenario),
        results: resultsOf(scenario),
      })),
    };
  }
}
