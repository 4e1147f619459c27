/** Writes the runbook: one Markdown file for the team's wiki. Pure. */
import { code, plain, table } from "../../../base/text/markdown.ts";
import { formatBytes } from "../../../base/text/numbers.ts";
import { RUNBOOK_HEADING, SCENARIO_TITLES } from "../../../contract/rehearsal/state.ts";
import { whyNotApplicable } from "../procedure/index.ts";
import { pauseFirst } from "./dependents.ts";
import type { RunbookInput } from "./input.ts";
import { outcomeNotes } from "./outcome.ts";
import { preflightSection } from "./preflight.ts";
import { haveReady, theCluster } from "./preparation.ts";
import { scenarioSection } from "./scenarios.ts";
import { toolsSection } from "./tools.ts";
import { SYMPTOMS, triageCommand, triageSymptoms } from "./triage.ts";
import { managedRunbook } from "./vendors/index.ts";

export type { RunbookInput } from "./input.ts";

const HOW_TO_USE =
  "Paste each block into bash on the hosts named above it, as root. **The workstation** is the computer that has the " +
  "backup. **Go on only if a block prints `OK`.** To back out, undo the steps in reverse order; one that says nothing about that needs no undoing.";

const NOT_REHEARSED =
  "**This runbook was not rehearsed.** No lab has recovered this backup with it. To test that, run the scenarios " +
  "on the Rehearse tab and save it again, or use `quorum-lab backup rehearse --auto`.";

const anchorOf = (title: string): string => title.toLowerCase().replaceAll(" ", "-");

export function runbookText(input: RunbookInput): string {
  const { profile, backup, check } = input;
  const managed = managedRunbook(input);
  const sections = new Map(
    SYMPTOMS.map(([scenario]) => {
      if (whyNotApplicable(scenario, input) !== "") return [scenario, undefined];
      const isGeneric = managed === undefined || scenario === "deleted-namespace";
      return [scenario, isGeneric ? scenarioSection(scenario, input) : managed.section(scenario)];
    }),
  );
  const day = new Date(input.writtenAt).toISOString().slice(0, 10);
  const rows = (managed === undefined ? triageSymptoms(profile) : SYMPTOMS).map(([scenario, symptom]) => {
    const [title, section] = [SCENARIO_TITLES[scenario], sections.get(scenario)];
    if (section !== undefined)
      return [symptom, `[${title}](#${anchorOf(title)})`, section.status + outcomeNotes(input.results, scenario, day)];
    const reason = whyNotApplicable(scenario, input);
    return [symptom, title, reason === "" ? "Not covered" : `Not covered: ${plain(reason)}`];
  });
  const pause = pauseFirst(profile.dependents);
  const blocks = [
    RUNBOOK_HEADING,
    ...(check.restores ? [] : [`**This backup cannot be used.** ${plain(check.verdict)}`]),
    ...(input.results.length === 0 ? [NOT_REHEARSED] : []),
    "## Triage",
    ...(managed?.triage ?? triageCommand(input)),
    table([["The first row that fits", "Procedure", "Rehearsal"], ...rows]),
    HOW_TO_USE,
    `Written on ${day} by Quorum Lab ${plain(input.version)} from ${code(backup.file.name)} (revision ${backup.revision}, ` +
      `${formatBytes(backup.bytes)}). Rehearse again when the members, their addresses or the version change.` +
      (input.results.length === 0
        ? ""
        : " Times were measured in the lab, and leave out typing, your network and your disks.") +
      (managed === undefined
        ? " **Run the [preflight](#preflight), at the end of this file, today**: only it compares this runbook with your hosts."
        : ""),
    ...(pause.length === 0 ? [] : ["## Pause first", ...pause]),
    ...(managed === undefined ? toolsSection(profile) : []),
    ...[...sections.values()].flatMap((section) => section?.blocks ?? []),
    ...haveReady(input, managed?.needs),
    ...theCluster(input, managed === undefined),
    ...(managed === undefined ? preflightSection(input) : []),
  ];
  return `${blocks.join("\n\n")}\n`;
}
