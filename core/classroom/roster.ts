/** Turns the records that were handed in into one for each learner. */
import type { Progress } from "../drills/progress.ts";
import { plain } from "./manifest.ts";

export interface Learner {
  /** the name, followed by the start of the ID if another learner has the same name */
  readonly label: string;
  readonly record: Progress;
  /** other names under which the record was handed in */
  readonly formerNames: readonly string[];
}

/** In the order of the first record of each. Records without an ID are never merged, because names are not unique. */
export function learnersOf(records: readonly Progress[]): Learner[] {
  const groups: { record: Progress; readonly names: Set<string> }[] = [];
  for (const record of records) {
    const group = groups.find((one) => isSameLearner(one.record, record));
    if (group === undefined) groups.push({ record, names: new Set([record.learner]) });
    else {
      group.record = merged(group.record, record);
      group.names.add(record.learner);
    }
  }
  const all = groups.map(({ record }) => folded(record.learner));
  return groups.map(({ record, names }) => {
    const { id, learner } = record;
    const isAmbiguous = id !== undefined && all.indexOf(folded(learner)) !== all.lastIndexOf(folded(learner));
    return {
      label: plain(isAmbiguous ? `${learner} (${id.slice(0, 4)})` : learner),
      record,
      formerNames: [...names].filter((name) => folded(name) !== folded(learner)).map(plain),
    };
  });
}

const folded = (name: string): string => name.normalize().toLowerCase();

/**
 * Computers that were cloned from one image share an ID. Records with different names are therefore of one learner
 * only if one continues the other.
 */
function isSameLearner(a: Progress, b: Progress): boolean {
  if (a.id === undefined || a.id !== b.id) return false;
  if (folded(a.learner) === folded(b.learner)) return true;
  const [earlier, later] = inOrder(a, b).map(entriesOf) as [Set<string>, Set<string>];
  return [...earlier].every((entry) => later.has(entry));
}

const inOrder = (a: Progress, b: Progress): [Progress, Progress] =>
  (a.namedAt ?? 0) <= (b.namedAt ?? 0) ? [a, b] : [b, a];

const entriesOf = ({ attempts, lessons = [], exams = [] }: Progress): Set<string> =>
  new Set([...attempts, ...lessons, ...exams].map(keyOf));

const keyOf = (entry: { at: number; drill?: string; lesson?: string; code?: string }): string =>
  `${entry.at} ${entry.drill ?? entry.lesson ?? entry.code}`;

function merged(a: Progress, b: Progress): Progress {
  const [earlier, later] = inOrder(a, b);
  const lessons = union(earlier.lessons, later.lessons);
  const exams = union(earlier.exams, later.exams);
  return {
    ...later,
    version: earlier.version === 2 ? 2 : later.version,
    attempts: union(earlier.attempts, later.attempts),
    ...(lessons.length > 0 && { lessons }),
    ...(exams.length > 0 && { exams }),
  };
}

function union<T extends { readonly at: number }>(a: readonly T[] = [], b: readonly T[] = []): T[] {
  return [...new Map([...a, ...b].map((one) => [keyOf(one), one])).values()].sort((x, y) => x.at - y.at);
}
