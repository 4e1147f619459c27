/** Sums up several data directories: whether they are of one cluster, whether they agree, and which is the newest. */
import { byNewest, type ClusterDirectories } from "./cluster.ts";
import type { Directory } from "../../data-directory/index.ts";
import type { DirectoryComparison } from "../../../contract/diagnosis/report.ts";
import { type Agreement, areOfOneMember } from "./agreement.ts";
import { divergence } from "./histories.ts";

const pathsOf = (directories: readonly Directory[]): string[] => directories.map(({ files }) => files.name);

export function comparisonOf(
  clusters: readonly ClusterDirectories[],
  pairs: readonly Agreement[],
): DirectoryComparison {
  const directories = clusters.flatMap((cluster) => cluster.directories);
  const ids = [...new Set(directories.map(({ clusterId }) => clusterId))];
  const details = ids.map((id) => {
    const paths = pathsOf(directories.filter(({ clusterId }) => clusterId === id)).join(", ");
    return `The cluster ID is ${id || "unreadable"} in ${paths}.`;
  });
  const sameCluster = ids.filter(Boolean).length > 1 ? "no" : ids.includes("") ? "not-checked" : "yes";
  const divergences = directories.flatMap((a, at) =>
    directories.slice(at + 1).flatMap((b) => {
      const clause = a.clusterId === b.clusterId ? divergence(a, b) : "";
      return clause === "" ? [] : `${a.files.name} and ${b.files.name} ${clause}.`;
    }),
  );
  const differ = divergences.length > 0 || pairs.some(({ agree }) => agree === "no");
  const allAgree = clusters.length === 1 && pairs.every(({ agree }) => agree === "yes");
  const [newest, ranking] =
    clusters.length > 1 || differ
      ? [[], "Without a common history, none can be called the newest."]
      : rank(directories);
  return {
    sameCluster,
    agree: differ ? "no" : allAgree ? "yes" : "not-checked",
    newest,
    details: [...details, ...divergences, ...clusters.flatMap(copySentences), ...pairSentences(pairs), ranking],
  };
}

/** An earlier copy of a member is harmless. A copy in another member's place has overwritten that member. */
function copySentences(cluster: ClusterDirectories): string[] {
  return cluster.directories.flatMap((one) => {
    const copies = cluster.directories.filter((other) => areOfOneMember(one, other));
    if (copies.length < 2 || copies[0] !== one) return [];
    return `${pathsOf(copies).join(" and ")} have the same member ID, ${one.id}, so they are copies of ${cluster.labelOf(one)} and count as one member.`;
  });
}

/** Pairs that agree get one sentence, because seven directories already make 21. */
function pairSentences(pairs: readonly Agreement[]): string[] {
  const others = pairs.filter(({ agree }) => agree !== "yes").map(({ text }) => text);
  if (pairs.length - others.length < 2) return pairs.map(({ text }) => text);
  const which = others.length === 0 ? "Each" : "Each remaining";
  return [
    ...others,
    `${which} pair of directories of one cluster has the same keys and values at the lower of its two revisions.`,
  ];
}

/** By the last entry, as in an election, unless a database has applied entries that no WAL has any more. */
function rank(directories: readonly Directory[]): [paths: string[], sentence: string] {
  if (directories.some(({ unread }) => unread.length > 0))
    return [[], "Which is the newest was not checked, because some files were not read."];
  const appliedOf = ({ database }: Directory): number => database.content?.metadata.appliedIndex ?? 0;
  const applied = Math.max(...directories.map(appliedOf));
  const first = directories.toSorted(byNewest)[0]!;
  const { term, index } = first.wal.last;
  const paths = pathsOf(
    directories.filter((one) => (applied > index ? appliedOf(one) === applied : byNewest(one, first) === 0)),
  );
  const position = applied > index ? `applied Raft index ${applied}` : `Raft index ${index} of term ${term}`;
  return [paths, `The newest data, up to ${position}, is in ${paths.join(", ")}.`];
}
