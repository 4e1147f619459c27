/** Turns a scenario into a drill, whose hints and worked solution are the steps of the runbook. */
import { code } from "../base/text/markdown.ts";
import { type ClusterProfile, drillNameOf, type Scenario, SCENARIO_TITLES } from "../contract/rehearsal/state.ts";
import type { Drill, DrillNeeds, SolutionStep } from "../drills/format/drill.ts";
import { PREFLIGHT_STEP, type Step, WORKSTATION } from "../recovery/runbook/index.ts";
import { LAB_PREFLIGHT, type ScenarioDefinition } from "./scenarios/scenario.ts";

export interface ScenarioDrillInput {
  readonly scenario: Scenario;
  readonly definition: ScenarioDefinition;
  readonly needs: DrillNeeds;
  /** of the user's cluster, and of its lab */
  readonly cluster: ClusterProfile;
  readonly lab: ClusterProfile;
  /** the procedure for the lab */
  readonly steps: readonly Step[];
}

export function scenarioDrill({ scenario, definition, needs, cluster, lab, steps }: ScenarioDrillInput): Drill {
  const { minutes, why, cause, debrief, links, allow, checks } = definition;
  const shown = steps.map((step) => (step.id === PREFLIGHT_STEP ? fromFile(step) : step));
  return {
    ...needs,
    ...{ minutes, why, cause, debrief, links, allow, checks },
    name: drillNameOf(scenario),
    title: `Rehearsal: ${SCENARIO_TITLES[scenario].toLowerCase()}`,
    level: 4,
    topic: "backup",
    task: `${definition.task} Do not change any other existing key or object, even as a test.\n\n${needs.members === 0 ? "" : hostsText(cluster, lab)}This lab holds a full copy of your data, including its Secrets.`,
    hints: shown.map(hintOf),
    steps: shown.flatMap(solutionOf),
    host: "m1",
    chaos: undefined,
    // A workload would add keys to the user's data.
    writes: 0,
    stable: false,
    keep: [],
    before: "",
    setup: definition.setup ?? "",
    finalChecks: [],
    solutions: [],
    seed: 1,
    values: {},
  };
}

/** The preflight is too long for a hint. */
function fromFile(step: Step): Step {
  return {
    ...step,
    why: "It compares each host with the runbook, and defines the functions that the next steps use. Run it again in every new shell.",
    actions: step.actions.map(({ host }) => ({ host, commands: `source ${LAB_PREFLIGHT}` })),
  };
}

function hostsText(cluster: ClusterProfile, lab: ClusterProfile): string {
  const rows = lab.members.map(({ name, host, peerUrls }, at) => {
    const { host: own, peerUrls: ownUrls } = cluster.members[at]!;
    const member = own === host ? `**${host}** runs the member` : `**${host}** stands for ${code(own)}. Its member is`;
    return `- ${member} ${code(name)}, with the peer URL ${code(peerUrls[0]!)} in place of ${code(ownUrls[0]!)}.`;
  });
  const [{ dataDir, tls }] = lab.members as [ClusterProfile["members"][number]];
  const flags = tls === null ? "" : ` etcdctl needs ${code(`--cacert ${tls.ca} --cert ${tls.cert} --key ${tls.key}`)}.`;
  return `${rows.join("\n")}\n\nOn m1, etcd's settings are in ${code(lab.service.path)} and its data is in ${code(dataDir)}.${flags}\n\n`;
}

const placeOf = (host: string): string => (host === WORKSTATION ? "m1" : host);

function hintOf({ title, why, actions }: Step): string {
  const blocks = actions.map(({ host, commands }) => `On ${placeOf(host)}:\n\n${commands.replace(/^/gm, "    ")}`);
  return [`**${title}.** ${why}`, ...blocks].join("\n\n");
}

function solutionOf({ title, why, actions }: Step): SolutionStep[] {
  return actions.map(({ host, commands }, at) => ({
    explanation: `${at === 0 ? `**${title}.** ${why} ` : ""}On ${placeOf(host)}:`,
    commands,
  }));
}
