/** The section of each scenario: when it applies, how its rehearsal went, and its steps. */
import { DISTRIBUTION_NAMES, type Scenario, SCENARIO_TITLES } from "../../contract/rehearsal.ts";
import { backupName } from "../procedure/backup-file.ts";
import { connect, restoreTool } from "../procedure/etcd-tools.ts";
import { procedure } from "../procedure/index.ts";
import { code } from "../procedure/markdown.ts";
import { memberDirectory } from "../procedure/member-data.ts";
import { on, quote } from "../procedure/shell.ts";
import type { RunbookInput } from "./input.ts";
import { genericOutcome, outcome, shortOutcome, stepOutcome } from "./outcome.ts";
import { actionBlocks, stepBlocks } from "./steps.ts";
import type { VendorProcedures } from "./vendors/vendor.ts";

export interface ScenarioSection {
  /** Markdown for a table cell */
  readonly status: string;
  readonly blocks: readonly string[];
}

const otherBackup = ({ backup }: RunbookInput): string =>
  `The commands use ${code(backupName(backup.file))}. Replace it with the backup that you want, after \`quorum-lab backup check\` has accepted it.`;

const LOSES_WRITES =
  "**Every write since the backup is lost.** Restore only if no member has newer data that you can use.";
const REGAIN_QUORUM =
  "**First try to start enough of the other members for a majority**, which needs none of this and loses nothing.";

function swapSurvivor({ profile }: RunbookInput): string {
  const { name, host } = profile.members[0]!;
  return `The steps take ${code(name)} on ${code(host)} as the survivor. If it is another member, swap the two in every step: their hosts, names, URLs and paths.`;
}

function missingHosts({ profile }: RunbookInput): string {
  const rebuild =
    profile.service.form === "manifest"
      ? "Install the same Kubernetes version, and put back `/etc/kubernetes` and the kubelet's configuration. Do not run a full `kubeadm init` or `kubeadm join`."
      : "Install the same etcd version, and put back its unit, settings and certificates.";
  return (
    `The hosts must exist, with their configuration. Rebuild a lost host first, with the same name and address. ${rebuild} ` +
    "If an address has to change, change it in that host's configuration and certificates, and in the commands for all members."
  );
}

function chooseSurvivor(input: RunbookInput): string[] {
  const { members } = input.profile;
  const first = members[0]!;
  const database = quote(`${memberDirectory(first)}/snap/db`);
  return [
    "### Choose the survivor",
    "If several members still have data, take the one with the highest `RAFT INDEX`, and never a learner. Writes that " +
      "had not reached it are lost. Ask each running member, with its own URL. For example:",
    ...actionBlocks([on(first.host, connect(first), "etcdctl endpoint status -w table")]),
    `If they do not answer, stop them and compare the \`REVISION\` of ${code(`${restoreTool(input.profile)} snapshot status ${database} -w table`)}. ` +
      "If the backup is newer than all of them, follow [Total loss](#total-loss).",
    swapSurvivor(input),
  ];
}

function introduction(scenario: Scenario, input: RunbookInput): string[] {
  switch (scenario) {
    case "total-loss":
      return [`${LOSES_WRITES} ${otherBackup(input)}`, missingHosts(input)];
    case "lost-quorum":
      return [
        `${REGAIN_QUORUM} Otherwise one member's data becomes the cluster's. No backup is needed.`,
        ...chooseSurvivor(input),
      ];
    case "deleted-namespace":
      return [
        `The example is ${code(input.namespace)}: replace it with the namespace that was deleted. ${otherBackup(input)}`,
        "**If it was deleted in the last five minutes, take a snapshot now** and use that: its history still has the objects.",
      ];
  }
}

function vendorSection(scenario: Scenario, input: RunbookInput, vendor: VendorProcedures): ScenarioSection {
  const name = DISTRIBUTION_NAMES[input.profile.distribution];
  const result = input.results.findLast((one) => one.scenario === scenario);
  const steps = scenario === "total-loss" ? vendor.totalLoss : vendor.lostQuorum;
  const page = `[the ${name} documentation](${vendor.page})`;
  const generic =
    result === undefined ? "" : `; a generic recovery of the data ${result.passed ? "passed" : "**failed**"}`;
  const notRehearsed = `**Not rehearsed.** These steps follow ${page}, with your names filled in. Compare them with that page for your version.`;
  const blocks =
    steps === undefined
      ? [
          `**Not rehearsed.** ${REGAIN_QUORUM} Otherwise follow [Total loss](#total-loss): ${page} has no recovery from a survivor.`,
        ]
      : [
          `${notRehearsed} ${genericOutcome(result)}`.trim(),
          scenario === "total-loss"
            ? `${LOSES_WRITES} Use the newest backup that \`quorum-lab backup check\` accepts.`
            : `${REGAIN_QUORUM} ${swapSurvivor(input)}`,
          ...steps.flatMap((step, index) => stepBlocks(index + 1, step, "")),
        ];
  return { status: `**Not rehearsed**${generic}`, blocks: [`## ${SCENARIO_TITLES[scenario]}`, ...blocks] };
}

export function scenarioSection(
  scenario: Scenario,
  input: RunbookInput,
  vendor: VendorProcedures | undefined,
): ScenarioSection {
  if (vendor !== undefined && scenario !== "deleted-namespace") return vendorSection(scenario, input, vendor);
  const result = input.results.findLast((one) => one.scenario === scenario);
  return {
    status: shortOutcome(result),
    blocks: [
      `## ${SCENARIO_TITLES[scenario]}`,
      outcome(result),
      ...introduction(scenario, input),
      ...procedure(scenario, input).flatMap((step, index) => stepBlocks(index + 1, step, stepOutcome(result, step.id))),
    ],
  };
}
