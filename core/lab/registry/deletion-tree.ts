/**
 * Arranges the deletion in which a command took part as a tree: each object below its owner, namespace or
 * CustomResourceDefinition, with the traced writes, and with what it still waits for. Pure.
 */
import { agentName } from "../../contract/kubernetes/request-groups.ts";
import { type KubeRequest, requestName } from "../../contract/kubernetes/state.ts";
import type { DeletionRow, DeletionTree, TracedStep } from "../../contract/kubernetes/object-relations.ts";
import { contains, owns } from "./deletion-steps.ts";
import { linkTo, type ObjectFacts, type ObjectGraph } from "./object-graph.ts";
import { waitsOf } from "./waits.ts";

const ROWS_MAX = 200;

const isDeleted = ({ state }: TracedStep): boolean => state !== "live";
const keyOf = ({ key }: TracedStep): string => Buffer.from(key).toString("base64");

export class Deletions {
  /** the first traced step of each deletion that the command began or continued */
  readonly roots: readonly TracedStep[];
  private readonly steps: readonly TracedStep[];
  private readonly byUid = new Map<string, TracedStep[]>();

  /** @param names the command's requests */
  constructor(names: readonly string[], requests: readonly KubeRequest[]) {
    const wanted = new Set(names);
    this.steps = requests
      .flatMap((request) => {
        const source = { by: request.command || agentName(request.agent), own: wanted.has(requestName(request)) };
        return (request.deletions ?? []).map((step) => ({ ...step, ...source }));
      })
      .sort((a, b) => a.at - b.at || a.revision - b.revision);
    for (const step of this.steps) this.byUid.set(step.uid, [...this.stepsOf(step.uid), step]);
    const repeated = requests.filter((request) => wanted.has(requestName(request))).flatMap((one) => this.repeats(one));
    const involved = [...this.steps.filter(({ own }) => own), ...repeated];
    this.roots = [...new Set(involved.flatMap((step) => this.rootOf(step) ?? []))];
  }

  /** @param graph the objects that exist now; undefined if they could not be read */
  tree(graph: ObjectGraph | undefined): DeletionTree {
    const rows: DeletionRow[] = [];
    const shown = new Set<string>();
    let more = false;
    const add = (uid: string, steps: readonly TracedStep[], depth: number): void => {
      if (shown.has(uid)) return;
      if (rows.length >= ROWS_MAX) return void (more = true);
      shown.add(uid);
      const stored = graph?.withUid(uid);
      const row = rowOf(steps, stored, graph);
      rows.push({ ...row, depth });
      const start = steps.find(isDeleted);
      // An orphaned object keeps its dependents.
      if (start === undefined && steps.length > 0) return;
      for (const child of this.childrenOf(uid, start, stored, graph))
        add(child, this.stepsBelow(child, uid, start), depth + 1);
    };
    for (const root of this.roots) add(root.uid, this.deletionFrom(root), 0);
    return { rows, more, coverage: graph?.coverage ?? null };
  }

  private stepsOf(uid: string): readonly TracedStep[] {
    return this.byUid.get(uid) ?? [];
  }

  /** Up to the removal: after a restore of etcd, the same UID can be deleted again. */
  private deletionFrom(start: TracedStep): readonly TracedStep[] {
    const all = this.stepsOf(start.uid);
    const steps = all.slice(all.indexOf(start));
    const next = steps.findIndex((step) => step !== start && step.began);
    return next < 0 ? steps : steps.slice(0, next);
  }

  /** The first traced step of the deletion that was the object's latest at a time. */
  private startOf(uid: string, at: number): TracedStep | undefined {
    const steps = this.stepsOf(uid).filter((step) => step.at <= at && isDeleted(step));
    return steps.findLast(({ began }) => began) ?? steps[0];
  }

  private endOf(start: TracedStep): number {
    return this.deletionFrom(start).find(({ state }) => state === "removed")?.at ?? Infinity;
  }

  /** A delete of an object that is already terminating writes nothing. */
  private repeats({ verb, code, deletions, group, resource, namespace, name, at }: KubeRequest): TracedStep[] {
    if (verb !== "delete" || code >= 400 || deletions !== undefined) return [];
    const last = this.steps.findLast(
      (one) =>
        one.at <= at &&
        one.group === group &&
        one.resource === resource &&
        one.namespace === namespace &&
        one.name === name,
    );
    return last?.state === "terminating" ? [last] : [];
  }

  /** A step that only continues a deletion belongs to the tree of the owner or namespace that was deleted first. */
  private rootOf(step: TracedStep): TracedStep | undefined {
    if (step.began && step.own) return step;
    const seen = new Set([step.uid]);
    let root = this.startOf(step.uid, step.at);
    for (let child = root ?? step; ;) {
      const below = child;
      const above = this.steps.findLast(
        (one) =>
          one.at <= step.at &&
          isDeleted(one) &&
          !seen.has(one.uid) &&
          (owns(one, below) || (contains(one, below) && this.endOf(one) >= below.at)),
      );
      if (above === undefined) return root;
      seen.add(above.uid);
      root = child = this.startOf(above.uid, step.at)!;
    }
  }

  /** The steps of an object that belong to its parent's deletion. */
  private stepsBelow(uid: string, parent: string, start: TracedStep | undefined): readonly TracedStep[] {
    const since = start?.at ?? 0;
    const next = this.stepsOf(uid).find(
      (step) => step.at >= since && (isDeleted(step) || step.disowned.includes(parent)),
    );
    if (next !== undefined && !isDeleted(next)) return [next];
    const first = this.startOf(uid, next?.at ?? since);
    return first === undefined || this.endOf(first) < since ? [] : this.deletionFrom(first);
  }

  /** @returns UIDs; a namespace's objects that have no owner come first, so that the others appear below them */
  private childrenOf(
    uid: string,
    start: TracedStep | undefined,
    stored: ObjectFacts | undefined,
    graph: ObjectGraph | undefined,
  ): string[] {
    const [since, until] = start === undefined ? [Infinity, 0] : [start.at, this.endOf(start)];
    const later = this.steps.filter((step) => step.at >= since && step.resource !== "events");
    const dependents = [...later.filter(({ owners }) => owners.includes(uid)), ...(graph?.dependentsOf(uid) ?? [])];
    const remaining = stored === undefined || stored.deletedAt === null ? [] : graph!.contentsOf(stored);
    const contents = [...remaining, ...later.filter((step) => step.at <= until && contains(start!, step))];
    const ownersFirst = contents.toSorted((a, b) => Math.sign(a.owners.length) - Math.sign(b.owners.length));
    return [...dependents, ...ownersFirst].flatMap((one) => one.uid || []);
  }
}

function rowOf(
  steps: readonly TracedStep[],
  stored: ObjectFacts | undefined,
  graph: ObjectGraph | undefined,
): Omit<DeletionRow, "depth"> {
  const last = steps.at(-1);
  if (stored !== undefined && last?.state !== "removed") {
    const isOrphaned = last?.state === "live";
    const state = stored.deletedAt === null || isOrphaned ? "live" : "terminating";
    return { ...linkTo(stored), state, steps, waits: isOrphaned ? [] : waitsOf(stored, graph!) };
  }
  // An object is in the tree because it is stored or has steps.
  const key = keyOf(last!);
  const isAbsent =
    graph?.coverage.partial === false && !graph.objects.some((one) => one.key === key && one.kind === "");
  const state = last!.state === "terminating" && isAbsent ? "removed" : last!.state;
  return { ...linkTo(last!), key: state === "removed" || isAbsent ? "" : key, state, steps, waits: [] };
}
