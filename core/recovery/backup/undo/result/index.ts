/**
 * Checks the cluster that a plan produces. Each step can be right on its own while the result is wrong, because other
 * writes have happened since the change. Whatever fails becomes a decision, and the rest of its object goes through.
 */
import type { BackupObjectName } from "../../../../contract/backups/report.ts";
import type { KubeObject } from "../../../../kubernetes/schema/index.ts";
import { checkpoint } from "../../../etcd-files/index.ts";
import { someOf } from "../../extract/notes.ts";
import { byApplyOrder } from "../../extract/order.ts";
import { type Field, fieldText, withFields } from "../../fields/compare.ts";
import { hazardOf } from "../../fields/hazards.ts";
import { immutableAmong } from "../../fields/immutable.ts";
import { startsWith } from "../../fields/path.ts";
import { jsonSchemaFor, readToApply } from "../../fields/versions.ts";
import type { ObjectEntry } from "../../objects/object-store.ts";
import { withDependencies } from "../creations.ts";
import { type Draft, subjectOf } from "../draft.ts";
import { keeping } from "../hold-back.ts";
import type { Creation, Guard, Proposal, Update } from "../outcome.ts";
import { conflictValues } from "../revert.ts";
import { culpritsOf, holderOf, textWithin } from "./culprits.ts";
import { decideDeletions } from "./deletions.ts";
import { PlannedCluster } from "./planned-cluster.ts";
import type { Problem } from "./problem.ts";
import { Taken } from "./taken.ts";
import { Uses } from "./uses.ts";
import { validatorOf } from "./validation.ts";

type Write = Update | Creation;

/** Any object of that name will do for a dependency, so its content is not the plan's concern. */
const isChecked = (step: Proposal | undefined): step is Write =>
  step !== undefined && "target" in step && !(step.action === "create" && step.isDependency === true);
const nowOf = (step: Write): KubeObject | undefined => (step.action === "create" ? undefined : step.now);

export class ResultCheck {
  readonly cluster: PlannedCluster;
  private readonly uses: Uses;
  private readonly taken: Taken;
  /** the problems that are decided, each with the key of its object */
  private readonly decided = new Set<string>();
  /** by key: the fields that stay as they are, because of a problem */
  private readonly kept = new Map<string, Field[]>();
  /** the keys that the plan meant to create. If it does not, it has said why. */
  private readonly created: Set<string>;
  /** the keys whose creation waits for a decision */
  private readonly declined = new Set<string>();
  /** by the key of a deleted object: the objects that need it */
  private readonly needers = new Map<string, Set<string>>();

  constructor(
    proposals: readonly Proposal[],
    private readonly draft: Draft,
  ) {
    this.cluster = new PlannedCluster(draft, withDependencies(proposals, draft));
    this.uses = new Uses(this.cluster);
    this.taken = new Taken(this.cluster);
    this.created = new Set(proposals.flatMap(({ action, name }) => (action === "create" ? name.key : [])));
  }

  /** Changes the steps of `cluster`. Holding back one step can cause a problem in another, so it repeats. */
  async run(): Promise<void> {
    const { cluster } = this;
    const deletions = cluster.proposals.filter((one) => one.action === "delete");
    for (let count = -1; count < this.decided.size;) {
      count = this.decided.size;
      decideDeletions(deletions, cluster, this.uses);
      const keys = cluster.proposals.map(({ name }) => name.key);
      for (const [index, key] of keys.entries()) {
        await checkpoint(this.draft.request, "decoding", index, keys.length);
        while (this.decideNext(cluster.stepOf(key)));
      }
    }
    for (const step of cluster.proposals)
      if (isChecked(step) && step === cluster.stepOf(step.name.key)) this.guard(step);
  }

  /** The keys of the objects whose steps free an address that this step needs. */
  mustFollow(step: Proposal): string[] {
    return isChecked(step) ? this.taken.earlierHolders({ name: step.name, object: step.target }, nowOf(step)) : [];
  }

  /** @returns false if the step has no problem left */
  private decideNext(step: Proposal | undefined): boolean {
    if (!isChecked(step)) return false;
    const { name } = step;
    const now = nowOf(step);
    const validate = validatorOf(step, this.cluster);
    const problemsOf = (object: KubeObject): Problem[] => [
      ...validate(object),
      ...this.taken.problems({ name, object }, now),
      ...this.uses.missing({ name, object }, now),
      ...(now === undefined ? [] : this.uses.stillUsed({ name, object }, now)),
    ];
    const problems = problemsOf(step.target).filter(({ id }) => !this.decided.has(`${name.key} ${id}`));
    const [problem] = problems;
    if (problem === undefined) return false;
    if (step.action === "create") this.decideCreation(step, problems);
    else this.decideUpdate(step, problem, (object) => problemsOf(object).some(({ id }) => id === problem.id));
    for (const { id } of step.action === "create" ? problems : [problem]) this.decided.add(`${name.key} ${id}`);
    return true;
  }

  private decideCreation(creation: Creation, problems: readonly Problem[]): void {
    const { draft, cluster } = this;
    const { name } = creation;
    const target = structuredClone(creation.target);
    const warnings: string[] = [];
    const waiting: string[] = [];
    const broken: string[] = [];
    for (const { text, removeFrom, missing } of problems) {
      removeFrom?.(target);
      if (removeFrom !== undefined) warnings.push(`${subjectOf(name)} gets another address. ${text}`);
      // The plan already fails for the unreadable object, and a decision for each of its users would add nothing.
      else if (missing && draft.isUnreadable(missing.key)) warnings.push(`${subjectOf(name)} may not work. ${text}`);
      else if (missing === undefined || !this.offerReturn(missing, name)) broken.push(text);
      else if (!cluster.has(missing.key)) waiting.push(text);
    }
    const reason = [...broken, "Choosing this creates it anyway."].join(" ");
    const isDeclined = broken.length > 0 && !draft.offer(name, { kind: "breaking", field: "", reason });
    if (waiting.length > 0) draft.leaveAlone(name, `not created again. ${waiting.join(" ")}`);
    if (!isDeclined && waiting.length === 0) {
      for (const warning of warnings) draft.warnings.add(warning);
      return cluster.set({ ...creation, target });
    }
    cluster.drop(name.key);
    this.declined.add(name.key);
    for (const other of cluster.proposals.filter((one) => one.name.resource === name.name)) {
      cluster.drop(other.name.key);
      draft.leaveAlone(other.name, "not created again, because it needs its definition");
    }
  }

  private decideUpdate(update: Update, problem: Problem, hasProblem: (object: KubeObject) => boolean): void {
    const { draft, cluster } = this;
    const { name, now, target, schema, reverts } = update;
    const { kind, text, missing } = problem;
    const fields = culpritsOf(target, now, schema, hasProblem);
    if (fields.length === 0) return void draft.warnings.add(`${subjectOf(name)} may not work. ${text}`);
    const canReturn = missing !== undefined && this.offerReturn(missing, name);
    if (canReturn && cluster.has(missing.key)) return;
    const before = reverts.at(-1)?.before ?? target;
    // Such as the second handler of a probe.
    const later = kind === "invalid" ? culpritsOf(target, before, schema, hasProblem) : [];
    const list = someOf(fields.map(fieldText));
    if (canReturn || kind === "allocated" || !this.canRevert(update, later, before))
      draft.leaveAlone(name, `not reverted in ${list}. ${text}`);
    else {
      const field = holderOf([...fields, ...later]);
      const within = (some: readonly Field[]): string => someOf(some.map((one) => textWithin(field, one)));
      const also = later.length === 0 ? "anyway" : `together with the later change of ${within(later)}`;
      for (const one of later) draft.withdraw(name, fieldText(one));
      const isChosen = draft.offer(name, {
        kind: later.length === 0 ? "breaking" : "conflict",
        field: fieldText(field),
        reason: `${text} Choosing this reverts ${within(fields)} ${also}.`,
        values: conflictValues(field, { before, after: reverts[0]?.after ?? now, now }),
      });
      if (isChosen) return cluster.set({ ...update, target: withFields(target, later, before) });
    }
    this.kept.set(name.key, [...(this.kept.get(name.key) ?? []), ...fields]);
    cluster.set(keeping(update, fields));
  }

  /** Whether these further fields need no choice of their own, and are not already held back. */
  private canRevert(update: Update, fields: readonly Field[], before: KubeObject): boolean {
    const { backup, lookup } = this.draft;
    const { action, name, now } = update;
    const target = withFields(update.target, fields, before);
    const kept = this.kept.get(name.key) ?? [];
    const isFree = (field: Field): boolean =>
      hazardOf({ name, now, target, backup, lookup }, field) === undefined &&
      !kept.some(({ path }) => startsWith(path, field.path) || startsWith(field.path, path));
    const jsonSchema = jsonSchemaFor(backup.objects, name.key, now);
    return (
      fields.every(isFree) && (action === "replace" || immutableAmong(fields, now, target, jsonSchema).length === 0)
    );
  }

  /** One decision serves all that need a deleted object. @returns false if no decision brings that object back */
  private offerReturn(missing: ObjectEntry, user: BackupObjectName): boolean {
    const { draft, cluster } = this;
    if (this.declined.has(missing.key)) return true;
    const { object } = readToApply(draft.backup.objects, missing.record);
    if (object === undefined || this.created.has(missing.key)) return false;
    const users = this.needers.get(missing.key) ?? new Set<string>();
    this.needers.set(missing.key, users.add(subjectOf(user)));
    const reason = `It is deleted, but the undo of these needs it: ${someOf([...users])}. Choosing this creates it again.`;
    if (!draft.offer(missing, { kind: "conflict", field: "", reason })) return true;
    this.created.add(missing.key);
    for (const step of withDependencies([{ action: "create", name: missing, target: object }], draft))
      if (cluster.stepOf(step.name.key) === undefined) cluster.set(step);
    return cluster.has(missing.key);
  }

  /** References can have changed since the copy, and an earlier step can fail. So the script checks them again. */
  private guard(step: Write): void {
    const { cluster } = this;
    const { name, target, action } = step;
    const guards = this.uses.added({ name, object: target }, nowOf(step)).flatMap(({ entry, part }): Guard[] => {
      const apiVersion = part === "" ? cluster.object(entry.key)?.apiVersion : undefined;
      // Among objects that come back together, a failed creation breaks nothing that works now.
      const isCreated = cluster.stepOf(entry.key) !== undefined && cluster.inCopy(entry.key) === undefined;
      if (apiVersion === undefined || (isCreated && (action === "create" || byApplyOrder(entry, name) > 0))) return [];
      return [{ kind: "exists", name: entry, apiVersion }];
    });
    const keys = action === "create" ? [] : this.uses.unusedKeysRemoved({ name, object: target }, step.now);
    if (keys.length > 0) guards.push({ kind: "unused keys", keys });
    if (guards.length > 0) cluster.set({ ...step, guards });
  }
}
