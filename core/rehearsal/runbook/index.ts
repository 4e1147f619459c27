/** Writes the runbook: one Markdown file for the team's wiki. Pure. */
import { code, plain, table } from "../../base/text/markdown.ts";
import { formatBytes } from "../../base/text/numbers.ts";
import { RUNBOOK_HEADING, SCENARIO_TITLES } from "../../contract/rehearsal.ts";
import { whyNotApplicable } from "../procedure/index.ts";
import { pauseFirst } from "./dependents.ts";
import type { RunbookInput } from "./input.ts";
import { preflightSection } from "./preflight.ts";
import { haveReady, theCluster } from "./preparation.ts";
import { scenarioSection } from "./scenarios.ts";
import { SYMPTOMS, triageCommand } from "./triage.ts";
import { managedRunbook } from "./vendors/index.ts";

export type { RunbookInput } from "./input.ts";

const HOW_TO_USE =
  "Paste each block into bash on the hosts named above it, as root. **The workstation** is the computer that has the " +
  "backup. **Go on only if a block prints `OK`.** To back out, undo the steps in reverse order; one that says nothing about that needs no undoing.";

const anchorOf = (title: string): string => title.toLowerCase().replaceAll(" ", "-");

export function runbookText(input: RunbookInput): string {
  const { profile, backup, check } = input;
  const managed = managedRunbook(input);
  const scenarios = SYMPTOMS.map(([scenario, symptom]) => {
    const title = SCENARIO_TITLES[scenario];
    const reason = whyNotApplicable(scenario, input);
    const isGeneric = managed === undefined || scenario === "deleted-namespace";
    const section =
      reason !== "" ? undefined : isGeneric ? scenarioSection(scenario, input) : managed.section(scenario);
    if (section === undefined)
      return { row: [symptom, title, reason === "" ? "Not covered" : `Not covered: ${plain(reason)}`], blocks: [] };
    return { row: [symptom, `[${title}](#${anchorOf(title)})`, section.status], blocks: section.blocks };
  });
  const pause = pauseFirst(profile.dependents);
  const day = new Date(input.writtenAt).toISOString().slice(0, 10);
  const blocks = [
    RUNBOOK_HEADING,
    ...(check.restores ? [] : [`**This backup cannot be used.** ${plain(check.verdict)}`]),
    "## Triage",
    ...(managed?.triage ?? triageCommand(profile, backup.authEnabled)),
    table([["The first row that fits", "Procedure", "Rehearsal"], ...scenarios.map(({ row }) => row)]),
    HOW_TO_USE,
    `Written on ${day} by Quorum Lab ${plain(input.version)} from ${code(backup.file.name)} (revision ${backup.revision}, ` +
      `${formatBytes(backup.bytes)}). Rehearse again when the members, their addresses or the version change. Times were ` +
      "measured in the lab, and leave out typing, your network and your disks." +
      (managed === undefined
        ? " **Run the [preflight](#preflight) today**: only it compares this runbook with your hosts."
        : ""),
    ...(pause.length === 0 ? [] : ["## Pause first", ...pause]),
    ...(managed === undefined ? preflightSection(input) : []),
    ...scenarios.flatMap((scenario) => scenario.blocks),
    ...haveReady(input, managed?.needs),
    ...theCluster(input, managed === undefined),
  ];
  return `${blocks.join("\n\n")}\n`;
}
