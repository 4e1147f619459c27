/** The cause for members that should be peers, but whose data has two histories. No majority decides between those. */
import { plural } from "../../../base/text/numbers.ts";
import type { Cause, Evidence, FixStep } from "../../../contract/diagnosis/report.ts";
import type { Directory } from "../../data-directory/index.ts";
import { quorumStep, replaceSteps, salvageSteps } from "../../procedures/index.ts";
import { copyFirst } from "../advice/common.ts";
import { diffCommand } from "./causes.ts";
import { byNewest, type ClusterDirectories } from "./cluster.ts";
import { divergence } from "./histories.ts";

type Kind = "empty" | "forced" | "restore" | "unknown";

export interface Split {
  /** the history that began later, if that is known */
  readonly newer: ClusterDirectories;
  readonly older: ClusterDirectories;
  /** how `newer` began */
  readonly kind: Kind;
}

/** Unrelated clusters are no fault, and neither are copies of the same members from before and after a recovery. */
export function findSplits(clusters: readonly ClusterDirectories[]): Split[] {
  return clusters
    .flatMap((a, at) => clusters.slice(at + 1).map((b) => splitOf(a, b)))
    .filter(({ newer, older, kind }) => {
      const [expected, expecting] = [older.expected(newer), newer.expected(older)];
      const isPeer = (id: string): boolean => !older.directories.some((one) => older.idOf(one) === id);
      const hasPeers = expected.some(({ id }) => isPeer(id)) || expected.length < older.directories.length;
      return expected.length + expecting.length > 0 && (hasPeers || kind === "empty");
    });
}

function splitOf(a: ClusterDirectories, b: ClusterDirectories): Split {
  const forces = (one: ClusterDirectories, other: ClusterDirectories): boolean =>
    one.directories.some(({ lineage }) => other.directories.some(({ id }) => lineage.forcedOut.has(id)));
  if (forces(a, b)) return { newer: a, older: b, kind: "forced" };
  if (forces(b, a)) return { newer: b, older: a, kind: "forced" };
  const since = ({ directories }: ClusterDirectories): number =>
    Math.min(...directories.map(({ lineage }) => lineage.since));
  const [older, newer] = since(a) <= since(b) ? [a, b] : [b, a];
  const origin = newer.directories.find(({ lineage }) => lineage.origin !== undefined)?.lineage.origin;
  return { newer, older, kind: since(older) < since(newer) ? (origin ?? "unknown") : "unknown" };
}

/** After a deliberate recovery, the forced member has everything, and the others need only be added again. */
export function isCompleteRecovery({ newer, older, kind }: Split): boolean {
  return kind === "forced" && older.directories.every((one) => newer.situationOf(one).othersHaveData === true);
}

export function splitCause(split: Split): Cause {
  const { newer, older, kind } = split;
  const [first, second] = [newer, older].map(({ directories }) => directories.toSorted(byNewest)[0]!) as [
    Directory,
    Directory,
  ];
  const [who, others] = [namesOf(newer), namesOf(older)];
  const pairs = newer.directories.flatMap((a) => older.directories.map((b) => ({ a, b, clause: divergence(a, b) })));
  const { a, b, clause } = pairs.find((pair) => pair.clause !== "") ?? {
    a: first,
    b: second,
    clause: "share no history",
  };
  const summaries: Record<Kind, string> = {
    empty: `etcd restarted without its data on ${who}, and began a new, empty cluster. The earlier data is in ${older.directories.map(({ files }) => files.name).join(", ")}.`,
    forced: `etcd was forced into a new cluster on ${who}, which may lack writes of ${others}.`,
    restore: `A snapshot was restored on ${who}, but not on ${others}, so they are two clusters.`,
    unknown: "Members that should be peers belong to different clusters.",
  };
  const id = idOf(split);
  return {
    id,
    summary: summaries[kind],
    members: [...new Set([...newer.labels, ...(kind === "unknown" ? older.labels : [])])],
    evidence: [{ file: a.files.name, text: `it and ${b.files.name} ${clause}` }, ...[first, second].map(contentOf)],
    dataAtRisk: "yes",
    risk: "Each of the two clusters can have acknowledged writes that the other lacks. Only one can be kept.",
    avoid: [
      "Do not assume that the larger or the healthy group has your data.",
      "Do not add a member to a cluster before you have chosen it: the member gets that cluster's data.",
    ],
    fix: [
      {
        text: "See which keys differ, and decide which data to keep. Then follow only one of the two lists below.",
        command: diffCommand(second, first),
      },
      ...keepSteps(older, newer),
      ...keepSteps(newer, older),
    ],
    drill: kind === "forced" ? "lost-quorum" : id === "cluster-id-mismatch" ? id : "replace-lost-member",
  };
}

function idOf({ newer, older, kind }: Split): string {
  if (kind === "forced") return "cluster-forced";
  const isCopy = newer.labels.join() === older.labels.join();
  if (newer.clusterId !== older.clusterId && !isCopy) return "cluster-id-mismatch";
  return kind === "empty" ? "member-data-lost" : "data-inconsistent";
}

const namesOf = ({ labels }: ClusterDirectories): string => labels.join(" and ");

function contentOf({ files, database: { content }, wal }: Directory): Evidence {
  const data = content && `its database has ${plural(content.liveKeys, "key")} at revision ${content.revision}`;
  return {
    file: files.name,
    text: `${data ?? "it has no readable database"}, and its WAL ends at Raft index ${wal.last.index}`,
  };
}

/** The members of `dropped` join `kept`. If `kept` has no quorum without them, all members are restored from its files. */
function keepSteps(kept: ClusterDirectories, dropped: ClusterDirectories): FixStep[] {
  const when = `To keep the data in ${kept.directories.map(({ files }) => files.name).join(", ")}`;
  const situations = dropped.directories.map((one) => kept.situationOfStray(one, dropped));
  const isListed = ({ id }: { id?: string | undefined }): boolean => kept.members.some((member) => member.id === id);
  const steps = situations.every(({ othersHaveQuorum }) => othersHaveQuorum === true)
    ? [
        ...copyFirst(situations[0]!),
        // A member that was forced into a new cluster also tells the others that they were removed, and they exit.
        { text: `First stop etcd on ${namesOf(dropped)}, so that no client writes there.`, command: "" },
        quorumStep({ ...situations[0]!, revision: kept.revision }, "the data that you keep"),
        ...situations.flatMap((situation) => replaceSteps(situation, isListed(situation))),
      ]
    : salvageSteps(kept.withPlacesOf(dropped).situationOf(kept.directories[0]!));
  return steps.map((step) => ({ ...step, when }));
}
