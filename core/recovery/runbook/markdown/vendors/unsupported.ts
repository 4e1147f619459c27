/** General guidance for an etcd that runs in a way for which the runbook has no commands. */
import { plain } from "../../../../base/text/markdown.ts";
import type { ScenarioResult } from "../../../../contract/rehearsal/state.ts";
import { ETCD_GUIDE } from "../../../procedures/index.ts";
import type { RunbookInput } from "../input.ts";
import { decidingResult, genericOutcome } from "../outcome.ts";
import { type Covered, FREE_SPACE, READ_STATUS } from "./vendor.ts";

export const GUIDANCE: Readonly<Record<Covered, string>> = {
  "total-loss": `Stop the clients and every member, and keep whatever manages them from starting them again. Keep the old volumes. Restore **the same snapshot** for every member, with a revision bump, before any member starts: see [etcd's guide](${ETCD_GUIDE}/recovery/).`,
  "lost-quorum": `Otherwise copy the survivor's data, and restore every member from its \`member/snap/db\`, unless the backup is newer: see [etcd's guide](${ETCD_GUIDE}/recovery/).`,
  "replace-member": `Remove the member, discard only its own volume, add it again, and start it as a member of the existing cluster: see [etcd's guide](${ETCD_GUIDE}/runtime-configuration/#replace-a-failed-machine). A chart or an operator may do some of this itself.`,
  nospace: `With \`etcdctl\`, ${FREE_SPACE}.`,
};

export const UNSUPPORTED_NEEDS: readonly string[] = [
  "The recovery instructions of the chart, operator or other tool that runs etcd, and its configuration and certificates.",
];

export const noCommandsFor = ({ profile }: RunbookInput): string =>
  `**This runbook has no commands for this cluster**, because of how its etcd runs: ${plain(profile.unsupportedLayout)}.`;

const dataOutcome = (result: ScenarioResult | undefined): string =>
  genericOutcome(result) || "The data was not restored in the lab.";

export function unsupportedTriage(input: RunbookInput): string[] {
  const restore = decidingResult(input.results, "total-loss");
  return [
    `${noCommandsFor(input)} Follow the documentation of the tool that runs it; the sections below are general guidance. ${dataOutcome(restore)}`,
    `To see etcd's state, run \`etcdctl endpoint status -w table\` for each member. ${READ_STATUS}`,
  ];
}
