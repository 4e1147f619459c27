/** What a result depends on, apart from the backup's data. A result counts only while its basis is the same. */
import { hash } from "node:crypto";
import type { Scenario } from "../../contract/rehearsal/state.ts";
import { procedure, procedureInput, whyNotApplicable } from "../../recovery/runbook/index.ts";
import type { Rehearsal } from "../rehearsal.ts";

/**
 * Keys are no part of it: they change no step, and they must be given again after a restart.
 * @param namespace the namespace to delete, also if it cannot be read without keys
 */
export function basisOf(
  { source, realEtcd }: Pick<Rehearsal, "source" | "realEtcd">,
  scenario: Scenario,
  namespace: string,
): string {
  const { sources: _sources, conflicts: _conflicts, assumptions: _assumptions, ...facts } = source.profile;
  const { backup, profile } = procedureInput(source);
  // The lab gets the unpacked database, so a renamed or compressed copy is the same backup.
  const file = { name: "backup", bytes: 0, modifiedAt: "", kind: "snapshot", containers: [], entry: "" } as const;
  const input = { profile, backup: { ...backup, file }, profileOptions: [], namespace };
  const steps = whyNotApplicable(scenario, input) === "" ? procedure(scenario, input) : [];
  const commands = steps.map(({ id, actions, verify }) => [id, actions, verify.actions]);
  return hash("sha256", JSON.stringify([facts, realEtcd?.version, commands]));
}
