/** The commands of the Rehearse tab. `id` is that of an open backup, which has at most one rehearsal. */
import * as v from "valibot";
import { listUpTo, matching, textUpTo } from "../../base/schema/fields.ts";
import type { Infer } from "../../base/schema/validate.ts";
import { type CommandTable, noReply, replyOf, servedBy } from "../command-entry.ts";
import type { DrillFile } from "../drills/state.ts";
import { base64UpTo, identifier, onId } from "../fields.ts";
import { type ClusterProfile, type Scenario, type ScenarioResult, SCENARIOS, type StepResult } from "./state.ts";
import { DISTRIBUTIONS } from "../diagnosis/distributions.ts";

export const CONFIG_FILES_MAX = 20;
export const CONFIG_FILE_BYTES_MAX = 64 * 1024;

const configFile = v.object({
  // It becomes the name of a file.
  name: matching(/^(?!\.\.?$)[^/\\:\p{Cc}]{1,200}$/u, "a file name"),
  content: base64UpTo(4 * Math.ceil(CONFIG_FILE_BYTES_MAX / 3)),
});

export const rehearsalSettings = v.object({
  /** "": detected */
  distribution: v.picklist(["", ...DISTRIBUTIONS]),
  /** for deleted-namespace; "": one of typical size */
  namespace: textUpTo(253),
  /** of the user's own etcd; "": the built-in one */
  etcdDirectory: textUpTo(4096),
  configFiles: listUpTo(configFile, CONFIG_FILES_MAX),
  /** the values of `backup rehearse --set`, each `[MEMBER:]KEY=VALUE` */
  overrides: v.optional(listUpTo(textUpTo(4096), 200)),
});
export type RehearsalSettings = Infer<typeof rehearsalSettings>;

export const DEFAULT_SETTINGS: RehearsalSettings = {
  distribution: "",
  namespace: "",
  etcdDirectory: "",
  configFiles: [],
};

/** After the backup was closed, a result has no reasons of checks and no output of steps, because those quote its data. */
export interface ResultView extends ScenarioResult {
  /** It was rehearsed with other settings or other steps, so it proves nothing about the present runbook. */
  readonly outdated: boolean;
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
  /** The unattended results, then those by hand. Each mode has its newest result, and the last pass before a failure. */
  readonly results: readonly ResultView[];
}

export interface RehearsalView {
  readonly settings: RehearsalSettings;
  /** The settings were applied to another backup of the same cluster. */
  readonly inherited: boolean;
  /** why the settings and results cannot be read or saved; otherwise "" */
  readonly storageProblem: string;
  readonly cluster: ClusterProfile;
  readonly labDifferences: readonly string[];
  /** the one that deleted-namespace deletes; "" if there is none */
  readonly namespace: string;
  readonly scenarios: readonly ScenarioView[];
}

/** A command reads the backup first, if that has not happened since it was opened or got new keys. */
const REHEARSAL = { ...servedBy("rehearsal"), timeout: "long" } as const;

export const rehearsalCommands = {
  /** Reads the backup with these settings, and stores them. Without `settings`, it uses the stored settings. */
  "rehearsal.plan": {
    ...REHEARSAL,
    args: v.object({ id: identifier, settings: v.optional(rehearsalSettings) }),
    reply: replyOf<{ view: RehearsalView }>(),
  },
  /** The stored settings, also if they give no plan. */
  "rehearsal.settings": { ...REHEARSAL, args: onId, reply: replyOf<{ settings: RehearsalSettings }>() },
  /** Reads nothing, so `view` is null until the next plan. `running`: closing the backup would cancel an unattended run. */
  "rehearsal.now": {
    ...servedBy("rehearsal"),
    args: onId,
    reply: replyOf<{ view: RehearsalView | null; running: boolean }>(),
  },
  /** Begins to run the runbook's commands for each scenario in turn, in labs that no window shows. */
  "rehearsal.run": {
    ...REHEARSAL,
    args: v.object({ id: identifier, scenarios: listUpTo(v.picklist(SCENARIOS), SCENARIOS.length) }),
    reply: noReply,
  },
  /** Replies when the lab of the unattended run has been deleted. */
  "rehearsal.cancel": { ...REHEARSAL, args: onId, reply: noReply },
  /** Starts the scenario as a drill, and replies as `drill.start` does. */
  "rehearsal.start": {
    ...REHEARSAL,
    args: v.object({ id: identifier, scenario: v.picklist(SCENARIOS) }),
    reply: replyOf<{ id: string }>(),
  },
  "rehearsal.runbook": { ...REHEARSAL, args: onId, reply: replyOf<DrillFile>() },
} satisfies CommandTable;
