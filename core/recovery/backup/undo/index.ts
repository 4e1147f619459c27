/** Plans the undo of some changes, and writes the script that does it. It reads only the backup. */
import type { BackupObjectName } from "../../../contract/backups/report.ts";
import type { TakesBack, UndoPlan, UndoStep } from "../../../contract/backups/undo.ts";
import { checkpoint } from "../../etcd-files/index.ts";
import { argument } from "../../findings/index.ts";
import type { Backup } from "../backup.ts";
import { diffOfObjects } from "../diff/object-diff.ts";
import { byApplyOrder } from "../extract/order.ts";
import { fieldText } from "../fields/compare.ts";
import { contentOf, readToApply } from "../fields/versions.ts";
import { type Taken, takenBy, whyLeftToCluster } from "./cascade.ts";
import { noteConsequences } from "./consequences.ts";
import { Draft } from "./draft.ts";
import { finalUpdate } from "./hold-back.ts";
import { planKeys } from "./keys.ts";
import { planObject, type Selected } from "./object-plan.ts";
import type { Outcome } from "./outcome.ts";
import { releasesAmong, type Subject } from "./releases.ts";
import type { SelectedChange, UndoRequest } from "./request.ts";
import { ResultCheck } from "./result/index.ts";
import { kubectlScript, releasedVolume, takesBackOf } from "./script.ts";

export interface Undo {
  readonly plan: UndoPlan;
  /** for a POSIX shell; it has the values of Secrets. "" if the plan has no step. */
  readonly script: string;
}

export const defaultScript = (revision: number): string => `undo-${revision}.sh`;

/** @throws BackupError if a choice is not in the plan; the signal's reason */
export async function planUndo(backup: Backup, request: UndoRequest): Promise<Undo> {
  const draft = new Draft(backup, request);
  const { changes } = request;
  const ofObjects = changes.filter(({ resource }) => resource !== "");
  if (ofObjects.length > 0)
    for (const change of changes) if (change.resource === "") draft.leaveAlone(change, "not a Kubernetes object");
  const { steps, script, takesBack } =
    ofObjects.length > 0
      ? await planObjects(ofObjects, draft)
      : { ...(await planKeys(changes, draft)), takesBack: "all" as const };
  const file = request.file ?? defaultScript(changes[0]!.revision);
  const apply = `sh ${argument(file)}`;
  const commands = { file, dryRun: `${apply} --dry-run`, apply, takeBack: `${apply} --take-back`, takesBack };
  const plan = { ...draft.finish(steps), script: steps.length === 0 ? null : commands };
  return { plan, script: steps.length === 0 ? "" : script };
}

async function planObjects(
  changes: readonly SelectedChange[],
  draft: Draft,
): Promise<{ steps: UndoStep[]; script: string; takesBack: TakesBack }> {
  let { subjects, stillThere } = await subjectsOf(changes, draft);
  const releases = releasesAmong(subjects.values(), draft);
  const plans = releases.map((release) => release.plan());
  const further = plans.flatMap(({ deletions }) => deletions).filter(({ key }) => !subjects.has(key));
  if (further.length > 0) ({ subjects, stillThere } = await subjectsOf([...changes, ...further], draft));
  const proposals = plans.flatMap((plan) => plan.proposals);
  const ordinary = new Map(subjects);
  for (const { name } of releases.flatMap(({ records }) => records)) ordinary.delete(name.key);
  for (const subject of plans.flatMap((plan) => plan.ordinary)) ordinary.set(subject.name.key, subject);
  for (const [index, { name, selected }] of [...ordinary.values()].entries()) {
    await checkpoint(draft.request, "decoding", index, ordinary.size);
    const proposal = await planObject(name, selected, draft);
    if (proposal !== undefined) proposals.push(proposal);
  }
  for (const { entry } of stillThere) {
    const reading = readToApply(draft.backup.objects, draft.backup.objects.entry(entry.key)!.record);
    if (reading.object === undefined) draft.cannotRead(entry, reading.problem);
    else if (!subjects.has(entry.key)) proposals.push({ action: "create", name: entry, target: reading.object });
  }
  const check = new ResultCheck(proposals, draft);
  await check.run();
  const outcomes = check.cluster.proposals.flatMap((one): Outcome | [] =>
    "reverts" in one ? (finalUpdate(one, draft) ?? []) : one,
  );
  const ordered = [...inOrder(outcomes, check), ...releases.flatMap((release) => release.finish(check.cluster))];
  for (const outcome of ordered)
    noteConsequences(outcome, subjects.get(outcome.name.key)?.selected[0]!.revision ?? changes[0]!.revision, draft);
  return { steps: ordered.map(stepOf), script: kubectlScript(ordered, draft), takesBack: takesBackOf(ordered) };
}

/** @returns `stillThere`: what a deletion had not yet reached when the copy was made */
async function subjectsOf(
  changes: readonly SelectedChange[],
  draft: Draft,
): Promise<{ subjects: Map<string, Subject>; stillThere: Taken[] }> {
  const subjects = new Map<string, Subject>();
  const stillThere = new Map<string, Taken>();
  const add = (name: BackupObjectName, change: Selected): void => {
    const { selected } = subjects.get(name.key) ?? subjects.set(name.key, { name, selected: [] }).get(name.key)!;
    if (!selected.some(({ revision }) => revision === change.revision)) selected.push(change);
  };
  const isLeftAlone = (name: BackupObjectName, reason: string | undefined): boolean => {
    if (reason !== undefined) draft.leaveAlone(name, reason);
    return reason !== undefined;
  };
  for (const change of changes) {
    const { key, revision } = change;
    const isDeletion = change.change === "deleting" || change.change === "deleted";
    if (!isDeletion) {
      const isInRange = change.change === "created" && !change.isNamed;
      if (!isLeftAlone(change, isInRange ? whyLeftToCluster(key, revision, draft) : undefined)) add(change, change);
      continue;
    }
    if (!isLeftAlone(change, whyLeftToCluster(key, revision - 1, draft))) add(change, change);
    if (draft.backup.objects.entry(key, revision - 1) === undefined) continue;
    for (const { entry, began } of await takenBy(change, revision, draft)) {
      if (isLeftAlone(entry, whyLeftToCluster(entry.key, revision - 1, draft))) continue;
      if (began === undefined) stillThere.set(entry.key, { entry, began });
      else add(entry, { revision: began, change: "deleted", manager: "", isNamed: false });
    }
  }
  for (const { selected } of subjects.values()) selected.sort((a, b) => a.revision - b.revision);
  return { subjects, stillThere: [...stillThere.values()] };
}

/** Deletions come last, so that nothing refers to their objects any more. But a step that frees an address precedes its taker. */
function inOrder(outcomes: readonly Outcome[], check: ResultCheck): Outcome[] {
  // The sort is stable, and keeps the order of two steps on one object.
  const sorted = outcomes.toSorted((a, b) => (a.name.key === b.name.key ? 0 : byApplyOrder(a.name, b.name)));
  const isDeletion = ({ action }: Outcome): boolean => action === "delete";
  const all = [...sorted.filter((one) => !isDeletion(one)), ...sorted.filter(isDeletion).reverse()];
  const holdersOf = (step: Outcome): Outcome[] =>
    check.mustFollow(step).flatMap((key) => all.filter(({ name }) => name.key === key));
  return [...new Set(all.flatMap((step) => [...holdersOf(step), step]))];
}

function stepOf(outcome: Outcome): UndoStep {
  const { name, action } = outcome;
  const now = action === "create" ? undefined : outcome.now;
  const target = action === "delete" ? undefined : action === "release" ? releasedVolume(outcome.now) : outcome.target;
  const diff =
    diffOfObjects(name.resource, now && contentOf(now), target && contentOf(target), ["now", "reverted"]) ||
    "# No value changes. This restores only the record of earlier applies, on which the next apply depends.\n";
  if (action === "release") return { ...name, action: "revert", fields: ["spec.claimRef.uid"], diff };
  return { ...name, action, fields: "fields" in outcome ? outcome.fields.map(fieldText) : [], diff };
}
