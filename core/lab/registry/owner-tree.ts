/** Arranges an object below its owners and above its dependents. Its siblings are left out. Pure. */
import type { ObjectRelations, OwnerRow } from "../../contract/kubernetes/object-relations.ts";
import { linkTo, type ObjectFacts, type ObjectGraph, type Reference } from "./object-graph.ts";
import { waitsOf } from "./waits.ts";

const ROWS_MAX = 200;
const ANCESTORS_MAX = 30;

export function relationsOf(object: ObjectFacts, graph: ObjectGraph): ObjectRelations {
  const line = ancestry(object, graph);
  const rows: OwnerRow[] = [];
  const shown = new Set<ObjectFacts>();
  let more = line.length > ANCESTORS_MAX;
  const blocks = ({ owners }: ObjectFacts, uid: string): boolean => owners.some((one) => one.uid === uid && one.blocks);
  const inLineBelow = (uid: string): ObjectFacts[] =>
    line.filter(({ owners }) => owners.some((one) => one.uid === uid));

  const add = (one: ObjectFacts, depth: number, owner: string, isBelow: boolean): void => {
    if (rows.length >= ROWS_MAX && one !== object) return void (more = true);
    const repeated = shown.has(one);
    const state = one.deletedAt === null ? "live" : "terminating";
    rows.push({ ...linkTo(one), depth, state, finalizers: one.finalizers, blocksOwner: blocks(one, owner), repeated });
    if (repeated) return;
    shown.add(one);
    const below = isBelow || one === object;
    for (const child of below ? graph.dependentsOf(one.uid) : inLineBelow(one.uid))
      add(child, depth + 1, one.uid, below);
  };
  const absent = new Set<string>();
  const addAbsent = (dependent: ObjectFacts, reference: Reference): void => {
    const { kind, name, uid } = reference;
    if (absent.has(uid) || graph.ownerOf(dependent, reference) !== undefined) return;
    if (absent.size >= ANCESTORS_MAX) return void (more = true);
    absent.add(uid);
    const row = { kind, name, namespace: dependent.namespace, finalizers: [], blocksOwner: false, repeated: false };
    rows.push({ ...row, ...graph.absenceOf(dependent, reference), depth: 0 });
    for (const child of inLineBelow(uid)) add(child, 1, uid, false);
  };

  for (const one of line) {
    if (one.owners.length === 0) add(one, 0, "", false);
    for (const reference of one.owners) addAbsent(one, reference);
  }
  // A cycle has no root.
  for (const one of line) if (!shown.has(one)) add(one, 0, "", false);
  return { rows, more, waits: waitsOf(object, graph), coverage: graph.coverage };
}

/** The object and its owners, the most distant first. */
function ancestry(object: ObjectFacts, graph: ObjectGraph): ObjectFacts[] {
  const line = new Set([object]);
  for (const one of line)
    for (const reference of one.owners) {
      const owner = graph.ownerOf(one, reference);
      if (owner !== undefined && line.size <= ANCESTORS_MAX) line.add(owner);
    }
  return [...line].reverse();
}
