/** Writes the runbook: one Markdown file for the team's wiki. Pure. */
import { formatBytes } from "../../backup/format.ts";
import { isVendor, RUNBOOK_HEADING, type Scenario, SCENARIO_TITLES, SCENARIOS } from "../../contract/rehearsal.ts";
import { whyNotApplicable } from "../procedure/index.ts";
import { code, plain, table } from "../procedure/markdown.ts";
import type { RunbookInput } from "./input.ts";
import { haveReady, theCluster } from "./preparation.ts";
import { scenarioSection } from "./scenarios.ts";
import { VENDOR_PROCEDURES } from "./vendors/index.ts";

export type { RunbookInput } from "./input.ts";

const SITUATIONS: Readonly<Record<Scenario, string>> = {
  "total-loss": "No member has usable data",
  "lost-quorum": "The majority is gone for good, but one member has its data",
  "deleted-namespace": "etcd is healthy, but a namespace was deleted",
};

const HOW_TO_USE =
  "Paste each block into bash on the hosts named above it, as root. **The workstation** is the computer that has the " +
  "backup; it needs no root. A block stops at its first error: **go on only if it prints `OK`**. Repeat a " +
  "step's **Verify** blocks until they do. To back out, undo the steps in reverse order. Times were measured in the lab, and leave out " +
  "typing, your network and your disks.";

export function runbookText(input: RunbookInput): string {
  const { profile, backup, check } = input;
  const vendor = isVendor(profile.distribution) ? VENDOR_PROCEDURES[profile.distribution](input) : undefined;
  const scenarios = SCENARIOS.map((scenario) => {
    const title = SCENARIO_TITLES[scenario];
    const reason = whyNotApplicable(scenario, input);
    if (reason !== "") return { row: [SITUATIONS[scenario], title, `Does not apply: ${plain(reason)}`], blocks: [] };
    const { status, blocks } = scenarioSection(scenario, input, vendor);
    return { row: [SITUATIONS[scenario], `[${title}](#${scenario})`, status], blocks };
  });
  const day = new Date(input.writtenAt).toISOString().slice(0, 10);
  const blocks = [
    RUNBOOK_HEADING,
    `Written on ${day} by Quorum Lab ${plain(input.version)} from ${code(backup.file.name)} (revision ${backup.revision}, ` +
      `${formatBytes(backup.bytes)}). Rehearse again when the members, their addresses or the version change.`,
    ...(check.restores ? [] : [`**This backup cannot be used.** ${plain(check.verdict)}`]),
    table([["What happened", "Procedure", "Rehearsal"], ...scenarios.map(({ row }) => row)]),
    ...(profile.members.length > 2
      ? ["If a majority of the members still works, do not restore: repair or replace the others, one at a time."]
      : []),
    HOW_TO_USE,
    ...haveReady(input, vendor),
    ...theCluster(input),
    ...scenarios.flatMap((scenario) => scenario.blocks),
  ];
  return `${blocks.join("\n\n")}\n`;
}
