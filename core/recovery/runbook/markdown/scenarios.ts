/** The section of each scenario: when it applies, how its rehearsal went, and its steps. */
import { code, plain } from "../../../base/text/markdown.ts";
import { type Scenario, SCENARIO_TITLES } from "../../../contract/rehearsal/state.ts";
import { backupName } from "../procedure/backup-file.ts";
import { procedure, whyNotApplicable } from "../procedure/index.ts";
import { canRestoreWithEtcdctl } from "../procedure/lost-hosts/build.ts";
import { complications } from "../procedure/lost-hosts/lost-identity.ts";
import { PREFLIGHT_STEP } from "../procedure/shared-steps.ts";
import type { RunbookInput } from "./input.ts";
import { decidingResult, outcome, shortOutcome, stepOutcome } from "./outcome.ts";
import { actionBlocks, stepBlocks } from "./steps.ts";
import { downloadWarning } from "./tools.ts";

interface ScenarioSection {
  /** Markdown for a table cell */
  readonly status: string;
  readonly blocks: readonly string[];
}

const otherBackup = ({ backup }: RunbookInput): string =>
  `The commands use ${code(backupName(backup.file))}. Replace it with the backup that you want, after \`quorum-lab backup check\` has accepted it.`;

const pause = ({ profile }: RunbookInput): string[] =>
  profile.dependents.length === 0 ? [] : ["**Before you begin, [pause what depends on etcd](#pause-first).**"];

function rebuild(input: RunbookInput): string {
  const { profile } = input;
  const all =
    whyNotApplicable("lost-hosts", input) === ""
      ? " If all hosts are lost, follow [Lost hosts](#lost-hosts) instead."
      : "";
  const how =
    profile.service.form === "manifest"
      ? "Install the same Kubernetes version, and put back `/etc/kubernetes` and the kubelet's configuration. Do not run a full `kubeadm init` or `kubeadm join`."
      : "Install the same etcd version, and put back its unit, settings and certificates.";
  return `If a host is lost, rebuild it first, with the same name and address. ${how} **Do not start etcd there**: without data, it can bootstrap a new cluster.${all}`;
}

function introduction(scenario: Scenario, input: RunbookInput): string[] {
  switch (scenario) {
    case "total-loss":
      return [
        `**Every write since the backup is lost.** Restore only if no member has newer data that you can use. ${otherBackup(input)}`,
        `${rebuild(input)} If an address has to change, change it in that host's settings and certificates: the preflight then prints the command for a new runbook.`,
        ...pause(input),
      ];
    case "lost-hosts":
      return [
        `This builds a control plane on new hosts, which can have other names and addresses. The workers, the kubeconfigs and the service account tokens need no change. **Every write since the backup is lost.** ${otherBackup(input)}`,
        "**Make sure that the lost hosts never start again.** They have the same keys, so they would be a second control plane that your workers trust.",
        `You need a copy of \`/etc/kubernetes\` from any control-plane host, and empty hosts with a container runtime, \`curl\`, and kubeadm, the kubelet and kubectl ${plain(input.profile.kubeadm!.version)}. The preflight does not apply to new hosts, so this procedure has its own checks.${canRestoreWithEtcdctl(input.profile) ? "" : downloadWarning(input.profile)}`,
        ...pause(input),
      ];
    case "lost-quorum":
      return [
        "**First try to start enough members for a majority**, which needs none of this and loses nothing. Otherwise one " +
          `member's data becomes the cluster's, and writes that had not reached it are lost. ${rebuild(input)}`,
        ...pause(input),
      ];
    case "replace-member":
      return [
        "For a member whose data is lost or corrupt, while the others keep serving. **No backup is needed, and nothing is lost.** " +
          `If a restart helps, you need none of this. ${rebuild(input)}`,
        "With `alarm:CORRUPT`, the broken member is the one whose hash differs from the others' in `etcdctl endpoint hashkv --cluster`. Step 2 refuses any other, and asks you to confirm that the majority is right.",
      ];
    case "nospace":
      return ["The database has reached its quota, so etcd serves only reads and deletions. No current key is lost."];
    case "expired-certificates":
      return ["This renews the certificates of etcd and the control plane. No data changes."];
    case "deleted-namespace":
      return [
        `The example is ${code(input.namespace)}: replace it with the namespace that was deleted. ${otherBackup(input)}`,
        "**If it was deleted in the last five minutes, take a snapshot now** and use that: its history still has the objects. Later, copy a member's data directory: its WAL may have changes that the backup lacks, and `quorum-lab backup history` lists them.",
      ];
  }
}

export function scenarioSection(scenario: Scenario, input: RunbookInput): ScenarioSection {
  const result = decidingResult(input.results, scenario);
  return {
    status: shortOutcome(result),
    blocks: [
      `## ${SCENARIO_TITLES[scenario]}`,
      outcome(result),
      ...introduction(scenario, input),
      ...procedure(scenario, input).flatMap((step, index) =>
        stepBlocks(
          index + 1,
          step.id === PREFLIGHT_STEP ? { ...step, actions: [] } : step,
          stepOutcome(result, step.id),
        ),
      ),
      ...(scenario === "lost-hosts" ? complications(input) : []).flatMap(({ title, parts }) => [
        `### ${title}`,
        ...parts.flatMap(({ text, actions }) => [text, ...actionBlocks(actions)]),
      ]),
    ],
  };
}
