/** The rows of the panel beside etcd: each workload with its ReplicaSets and pods, in as much detail as fits. Pure. */
import type { StoredView, StoredWorkload } from "../../../core/contract/control-plane/workloads.ts";
import { type DrawnPod, groupBy } from "./pods.ts";

export type StoredRow = { readonly key: string; readonly depth: number } & (
  | { readonly kind: "workload"; readonly workload: StoredWorkload }
  /** pods with the same stored and actual state */
  | { readonly kind: "pods"; readonly pods: readonly DrawnPod[] }
  | { readonly kind: "more"; readonly count: number }
);

/** A tree's rows from the least to the most detail. */
type Choices = readonly (readonly StoredRow[])[];

const differs = ({ state }: DrawnPod): boolean => state === "missing" || state === "unstored";

function podRows(pods: readonly DrawnPod[], depth: number, isEach: boolean): StoredRow[] {
  const keyOf = ({ uid, name, state, stored }: DrawnPod): string =>
    isEach && name !== "" ? uid : `${stored?.owner ?? ""} ${state} ${stored?.phase ?? ""}`;
  return groupBy(pods, keyOf).map((own) => ({ key: keyOf(own[0]!), depth, kind: "pods", pods: own }));
}

export function storedRows({ workloads }: StoredView, pods: readonly DrawnPod[], most: number): StoredRow[] {
  const uids = new Set(workloads.map(({ uid }) => uid));
  const ownerOf = ({ stored }: DrawnPod): string => stored?.owner ?? "";
  const owned = new Map(groupBy(pods, ownerOf).map((own) => [ownerOf(own[0]!), own]));
  const podsOf = (uid: string): DrawnPod[] => owned.get(uid) ?? [];
  const row = (workload: StoredWorkload, depth: number): StoredRow => ({
    key: workload.uid,
    depth,
    kind: "workload",
    workload,
  });

  function choicesOf(root: StoredWorkload): Choices {
    // A Deployment keeps the empty ReplicaSets of its earlier revisions.
    const children = workloads.filter(
      ({ owner, uid, desired }) => owner === root.uid && (desired > 0 || podsOf(uid).length > 0),
    );
    const tree = (isEach: boolean): StoredRow[] => [
      row(root, 0),
      ...podRows(podsOf(root.uid), 1, isEach),
      ...children.flatMap((child) => [row(child, 1), ...podRows(podsOf(child.uid), 2, isEach)]),
    ];
    const all = [root, ...children].flatMap(({ uid }) => podsOf(uid));
    return [[row(root, 0)], [row(root, 0), ...podRows(all.filter(differs), 1, false)], tree(false), tree(true)];
  }

  const loose = pods.filter(({ stored }) => !uids.has(stored?.owner ?? ""));
  const trees = [
    ...workloads
      .filter(({ owner }) => !uids.has(owner))
      .map((root) => ({ created: root.created, choices: choicesOf(root) })),
    ...(loose.length === 0
      ? []
      : [
          {
            created: Math.max(...loose.map(({ stored }) => stored?.created ?? Infinity)),
            choices: [0, 1, 2, 3].map((level) => podRows(loose, 0, level === 3)),
          },
        ]),
  ]
    // What the user made last is what they are looking for.
    .sort((a, b) => b.created - a.created)
    .map(({ choices }) => choices);
  const chosen = trees.map((choices) => choices[0]!);
  let left = most - chosen.flat().length;
  if (left < 0) return [...chosen.flat().slice(0, most - 1), { key: "more", depth: 0, kind: "more", count: 1 - left }];
  for (const level of [1, 2, 3])
    for (const [at, choices] of trees.entries()) {
      const more = choices[level]!.length - chosen[at]!.length;
      if (more > left) continue;
      chosen[at] = choices[level]!;
      left -= more;
    }
  return chosen.flat();
}
