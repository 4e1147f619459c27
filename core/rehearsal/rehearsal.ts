/** The rehearsal of one backup: makes a drill of each scenario, collects their results, and writes the runbook. */
import { rmSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { BackupError } from "../recovery/etcd-files/index.ts";
import type { RehearsalSource } from "../recovery/cluster-profile/index.ts";
import type { RealEtcdRelease } from "../contract/labs/state.ts";
import {
  type ClusterProfile,
  drillNameOf,
  type Scenario,
  type ScenarioResult,
  type StepResult,
} from "../contract/rehearsal/state.ts";
import type { Drill, DrillNeeds } from "../drills/format/drill.ts";
import { DrillRun } from "../drills/run/drill-run.ts";
import type { DrillRunOptions } from "../drills/run/run-options.ts";
import { DrillSetupError } from "../drills/run/setup.ts";
import type { Report } from "../drills/run/report.ts";
import { hostOf } from "../recovery/procedures/index.ts";
import { isUnavailable } from "../recovery/findings/index.ts";
import type { LabCatalog } from "../lab/index.ts";
import { spaceProblem } from "../lab/library/free-space.ts";
import { EMPTY_HOSTS_DIFFERENCE, emptyShape, LAB_ENDPOINT, labConfiguration } from "./lab/empty-hosts.ts";
import { type LabPlan, planLab } from "./lab/index.ts";
import {
  preflightFile,
  procedure,
  type ProcedureInput,
  procedureInput,
  runbookOf,
  type Step,
  whyNotApplicable,
} from "../recovery/runbook/index.ts";
import { scenarioDrill } from "./scenario-drill.ts";
import { deletedNamespace } from "./scenarios/deleted-namespace.ts";
import { expiredCertificates } from "./scenarios/expired-certificates.ts";
import { lostHosts } from "./scenarios/lost-hosts.ts";
import { lostQuorum } from "./scenarios/lost-quorum.ts";
import { nospace, nospaceFlags } from "./scenarios/nospace.ts";
import { replaceMember } from "./scenarios/replace-member.ts";
import {
  LAB_BACKUP,
  LAB_ENCRYPTION_CONFIG,
  LAB_KUBEADM_CONFIG,
  LAB_SAVED,
  type ScenarioContext,
  type ScenarioDefinition,
} from "./scenarios/scenario.ts";
import { totalLoss } from "./scenarios/total-loss.ts";
import { disarmAlarms, placeBackup, placeKubeadmConfig, placePreflight, restoreMembers } from "./starting-state.ts";
import { runSteps, type UnattendedOptions } from "./unattended.ts";

const DEFINITIONS: Readonly<Record<Scenario, (context: ScenarioContext) => ScenarioDefinition>> = {
  "total-loss": totalLoss,
  "lost-quorum": lostQuorum,
  "deleted-namespace": deletedNamespace,
  "replace-member": replaceMember,
  nospace,
  "expired-certificates": expiredCertificates,
  "lost-hosts": lostHosts,
};

/** A step may take ten minutes, and one more for every 200 MB. */
const STEP_MS = 600_000;
const MS_PER_BYTE = 60_000 / 200e6;
/** On each host: the data, the backup, and the data that is moved aside or received from the leader. */
const COPIES_PER_MEMBER = 3;

export type LabSettings = Omit<DrillRunOptions, "library" | "name" | "seed" | "directory" | "otherBlocks"> & {
  /** The lab is created in its directory, without being listed. */
  readonly catalog: LabCatalog;
};

/** A scenario whose lab is ready. */
export interface PreparedScenario {
  /** Closing it deletes the lab, unless that was kept. */
  readonly run: DrillRun;
  /** Runs the runbook's commands, and finishes the drill. @throws the signal's reason */
  runUnattended(onStep: (step: Step, result: StepResult | undefined) => void): Promise<Report>;
  /** Stops the lab and moves it into the library. @returns its ID there */
  keep(): Promise<string>;
}

export class Rehearsal {
  readonly plan: LabPlan;
  /** the latest result of each scenario */
  readonly results = new Map<Scenario, ScenarioResult>();

  /** @param realEtcd undefined: the built-in etcd @throws BackupError if no lab can run the data */
  constructor(
    readonly source: RehearsalSource,
    readonly realEtcd?: RealEtcdRelease,
    private readonly onResult?: (result: ScenarioResult) => void,
  ) {
    const { profile, check, encryptionConfig } = source;
    this.plan = planLab({ profile, databaseBytes: check.backup.databaseBytes, realEtcd, encryptionConfig });
  }

  /** Why the scenario cannot be rehearsed with this backup; "" if it can. */
  whyNot(scenario: Scenario): string {
    const { namespace } = this.source;
    if (scenario === "deleted-namespace" && isUnavailable(namespace)) return namespace.unavailable;
    return whyNotApplicable(scenario, procedureInput(this.source));
  }

  needs(scenario: Scenario): DrillNeeds {
    const { voters, tls, flavour, kubernetesVersion } = this.plan.shape;
    // Not the shape's: hosts with a kubelet count as Kubernetes there, even if etcd is their only static pod.
    const kubernetes = this.source.profile.controlPlane !== null;
    return {
      hosts: voters,
      members: scenario === "lost-hosts" ? 0 : voters,
      tls,
      kubernetes,
      kubernetesVersion,
      flavour,
    };
  }

  /** @param lab the profile of its lab; until that exists, the user's own stands in for it */
  drill(scenario: Scenario, lab = this.source.profile, definition = this.define(scenario, lab)): Drill {
    const steps = procedure(scenario, this.labInput(lab));
    return scenarioDrill({
      scenario,
      definition,
      needs: this.needs(scenario),
      cluster: this.source.profile,
      lab,
      steps,
    });
  }

  /** Creates the scenario's lab and causes the incident. @throws BackupError, DrillSetupError, or the signal's reason */
  async prepare(scenario: Scenario, options: LabSettings, signal: AbortSignal): Promise<PreparedScenario> {
    const { catalog } = options;
    // Removes the copy that a killed rehearsal has left.
    await catalog.sweep();
    // Not in the system's temporary directory, which may be in memory.
    const temporary = catalog.temporaryDirectory();
    // A second Ctrl-C exits at once, and must not leave the data behind.
    const removeNow = (): void => rmSync(temporary.path, { recursive: true, force: true, maxRetries: 3 });
    process.once("exit", removeNow);
    let removed: Promise<void> | undefined;
    const remove = (): Promise<void> => (removed ??= temporary.remove().finally(() => process.off("exit", removeNow)));
    const directory = join(temporary.path, "lab");
    try {
      await mkdir(directory, { mode: 0o700 });
      const otherBlocks = catalog.otherBlocks("rehearsal");
      const { run, runUnattended } = await this.setUp(scenario, { ...options, directory, otherBlocks }, remove, signal);
      const keep = async (): Promise<string> => {
        await run.lab.close("keep");
        return catalog.adopt(directory, drillNameOf(scenario), this.realEtcd && [this.realEtcd]);
      };
      return { run, runUnattended, keep };
    } catch (error) {
      await remove();
      throw error;
    }
  }

  private async setUp(
    scenario: Scenario,
    options: Omit<DrillRunOptions, "library" | "name" | "seed">,
    afterClose: () => Promise<void>,
    signal: AbortSignal,
  ): Promise<Pick<PreparedScenario, "run" | "runUnattended">> {
    const { source, plan, realEtcd } = this;
    const { databaseBytes } = source.check.backup;
    const name = drillNameOf(scenario);
    const problem = await spaceProblem(options.directory, [
      databaseBytes * (1 + COPIES_PER_MEMBER * plan.shape.voters),
    ]);
    if (problem !== "") throw new BackupError("too-large", problem);
    const isEmpty = scenario === "lost-hosts";
    let profile!: ClusterProfile;
    let definition!: ScenarioDefinition;
    let unattended!: UnattendedOptions;
    const run = await DrillRun.prepare(
      {
        ...options,
        name,
        seed: 1,
        library: { needs: () => this.needs(scenario), read: () => this.drill(scenario, profile, definition) },
        ownLab: {
          options: {
            shape: isEmpty ? emptyShape(plan.shape) : plan.shape,
            ...(realEtcd !== undefined && { realEtcd: [realEtcd] }),
          },
          beforeStart: async (lab) => {
            profile = isEmpty
              ? plan.rebuilt(lab)
              : plan.configure(lab, scenario === "nospace" ? nospaceFlags(source) : {});
            definition = this.define(scenario, profile);
            unattended = { lab, clock: options.clock, timeoutMs: STEP_MS + databaseBytes * MS_PER_BYTE, signal };
            await placeBackup(lab, source);
            if (isEmpty) await placeKubeadmConfig(lab, labConfiguration(plan.shape, profile, plan.encrypts));
            else await placePreflight(lab, preflightFile(this.labInput(profile)));
            const failure = definition.startsRestored
              ? await restoreMembers(profile, source.check.backup, unattended)
              : "";
            if (failure !== "") throw new DrillSetupError(name, `the backup could not be restored: ${failure}`);
          },
          afterStart: async (inspector) => {
            if (definition.startsRestored && source.alarms.length > 0) await disarmAlarms(inspector, unattended);
          },
          whenHealthy: async (_, inspector) => {
            try {
              await definition.strike?.(inspector, unattended);
            } catch (error) {
              signal.throwIfAborted();
              throw new DrillSetupError(name, (error as Error).message);
            }
          },
          afterClose,
        },
      },
      signal,
    );
    let steps: readonly StepResult[] | undefined;
    const record = (report: Report): void => {
      // The checks of a canceled attempt fail because its lab stops.
      if (!signal.aborted) this.record(resultOf(scenario, report, steps, options.clock.now()));
    };
    // The user can also finish with `drill finish`. Whoever called `finish` reports its error.
    const stopListening = run.onChange(() => {
      if (!run.isEnding) return;
      stopListening();
      run.finish().then(record, () => undefined);
    });
    return {
      run,
      runUnattended: async (onStep) => {
        steps = await runSteps(procedure(scenario, this.labInput(profile)), unattended, onStep);
        return run.finish("runbook");
      },
    };
  }

  record(result: ScenarioResult): void {
    this.results.set(result.scenario, result);
    this.onResult?.(result);
  }

  /** @param results oldest first */
  runbook(version: string, now: number, results: readonly ScenarioResult[] = [...this.results.values()]): string {
    if (results.length === 0) return runbookOf(this.source, version, now);
    return runbookOf(this.source, version, now, { results, labDifferences: this.labDifferences(results) });
  }

  /** Including the differences of the scenarios that have these results. */
  labDifferences(results: readonly ScenarioResult[]): string[] {
    const hasRun = (wanted: Scenario): boolean => results.some(({ scenario }) => scenario === wanted);
    return [
      ...this.plan.differences,
      ...(hasRun("nospace") ? ["For NOSPACE, the lab's quota was a little above the database's size."] : []),
      ...(hasRun("lost-hosts") ? [EMPTY_HOSTS_DIFFERENCE] : []),
    ];
  }

  private define(scenario: Scenario, profile: ClusterProfile): ScenarioDefinition {
    return DEFINITIONS[scenario]({ source: this.source, profile, encrypts: this.plan.encrypts });
  }

  /** The lab has the database already unpacked. */
  private labInput(profile: ClusterProfile): ProcedureInput {
    const input = procedureInput(this.source, profile);
    const kind = input.backup.hasDigest ? "snapshot" : "database";
    const file = { ...input.backup.file, name: LAB_BACKUP, kind, containers: [], entry: "" } as const;
    const standIn = {
      hosts: profile.members.map(({ host, peerUrls }) => ({ name: host, address: hostOf(peerUrls[0]!) })),
      endpoint: LAB_ENDPOINT,
      saved: LAB_SAVED,
      configuration: LAB_KUBEADM_CONFIG,
      encryptionConfig: this.source.encryptionConfig === undefined ? undefined : LAB_ENCRYPTION_CONFIG,
    };
    return { ...input, backup: { ...input.backup, file }, standIn };
  }
}

function resultOf(
  scenario: Scenario,
  report: Report,
  steps: readonly StepResult[] | undefined,
  now: number,
): ScenarioResult {
  return {
    scenario,
    mode: steps === undefined ? "manual" : "auto",
    passed: report.passed && (steps ?? []).every(({ problem }) => problem === ""),
    points: report.points,
    seconds: Math.round((report.endedAt - report.startedAt) / 100) / 10,
    finishedAt: new Date(now).toISOString(),
    steps: steps ?? [],
    checks: report.checks.map(({ id, name, passed, reason }) => ({ id, name, passed, reason })),
  };
}
