/** The commands of the Rehearse tab. `id` is that of an open backup, which has at most one rehearsal. */
import type { DrillFile } from "../drills/state.ts";
import type { ClusterProfile, Distribution, Scenario, ScenarioResult, StepResult } from "./state.ts";

export const CONFIG_FILES_MAX = 20;
export const CONFIG_FILE_BYTES_MAX = 64 * 1024;

export interface RehearsalSettings {
  /** "": detected */
  readonly distribution: Distribution | "";
  /** for deleted-namespace; "": one of typical size */
  readonly namespace: string;
  /** of the user's own etcd; "": the built-in one */
  readonly etcdDirectory: string;
  /** `content` is base64 */
  readonly configFiles: readonly { readonly name: string; readonly content: string }[];
  /** the values of `backup rehearse --set`, each `[MEMBER:]KEY=VALUE` */
  readonly overrides?: readonly string[] | undefined;
}

export interface ScenarioView {
  readonly scenario: Scenario;
  /** why it cannot be rehearsed with this backup; "" if it can */
  readonly whyNot: string;
  /** of an unattended run */
  readonly state: "idle" | "waiting" | "preparing" | "running" | "checking";
  /** the steps of the unattended run so far; `result` is null for the one in progress */
  readonly steps: readonly { readonly title: string; readonly result: StepResult | null }[];
  /** why the last unattended run has no result; otherwise "" */
  readonly problem: string;
  readonly result: ScenarioResult | null;
}

export interface RehearsalView {
  readonly settings: RehearsalSettings;
  readonly cluster: ClusterProfile;
  readonly labDifferences: readonly string[];
  /** the one that deleted-namespace deletes; "" if there is none */
  readonly namespace: string;
  readonly scenarios: readonly ScenarioView[];
}

export interface RehearsalCommands {
  /** Reads the backup with these settings. This replaces its rehearsal, with the results. */
  "rehearsal.plan": { args: { id: string; settings: RehearsalSettings }; reply: { view: RehearsalView } };
  "rehearsal.now": { args: { id: string }; reply: { view: RehearsalView | null } };
  /** Begins to run the runbook's commands for each scenario in turn, in labs that no window shows. */
  "rehearsal.run": { args: { id: string; scenarios: readonly Scenario[] }; reply: null };
  /** Replies when the lab of the unattended run has been deleted. */
  "rehearsal.cancel": { args: { id: string }; reply: null };
  /** Starts the scenario as a drill, and replies as `drill.start` does. */
  "rehearsal.start": { args: { id: string; scenario: Scenario }; reply: { id: string } };
  "rehearsal.runbook": { args: { id: string }; reply: DrillFile };
}
