/** The checks that end every scenario. Each member is asked for itself, because a split cluster can look healthy. */
import type { CheckSpec } from "../../drills/checks/evaluate.ts";
import { statuses } from "../../drills/checks/queries.ts";
import { bad, good, list, unreachable, type Verdict } from "../../drills/checks/verdict.ts";
import { hexId, type LabInspector } from "../../drills/run/lab-inspector.ts";
import { ownCheck, type ScenarioContext, standardCheck } from "./scenario.ts";

const REQUEST_MS = 2500;
/** HashKV reads the whole database. */
const HASH_MS = 300_000;
/** A lease can expire between the answers of two members. */
const TRIES_MAX = 3;

export function clusterChecks({ source, profile: { members, controlPlane } }: ScenarioContext): CheckSpec[] {
  const names = members.map(({ name }) => name);
  return [
    standardCheck("members", "Every member votes, under its own name", "members", {
      voters: names.length,
      learners: 0,
      names,
    }),
    standardCheck("healthy", "Every member is healthy", "healthy", { hosts: "all" }),
    standardCheck("one-cluster", "The members are one cluster", "cluster", { hosts: "all" }),
    ownCheck("member-list", "Every member has the same member list", compareMemberLists),
    sameDataCheck(source.check.backup.revision),
    ...(controlPlane === null
      ? []
      : [standardCheck("api", "The API servers are ready", "apiserver", { hosts: "all" })]),
  ];
}

/** @param values one for each host @returns such as "7 on m1 and m2; 5 on m3", or "" if all are equal */
function disagreement(hosts: readonly string[], values: readonly (string | number)[]): string {
  const distinct = [...new Set(values)];
  if (distinct.length === 1) return "";
  return distinct.map((value) => `${value} on ${list(hosts.filter((_, at) => values[at] === value))}`).join("; ");
}

async function compareMemberLists(inspector: LabInspector): Promise<Verdict> {
  const { hosts } = inspector;
  const lists = await Promise.all(
    hosts.map((host) =>
      inspector
        .client(host)
        .memberList({ linearizable: false }, { timeoutMs: REQUEST_MS })
        .then(
          ({ members }) =>
            members.map((one) => `${hexId(one.ID)}=${one.peerURLs.join()}${one.isLearner ? " (learner)" : ""}`),
          () => undefined,
        ),
    ),
  );
  const silent = hosts.filter((_, at) => lists[at] === undefined);
  if (silent.length > 0) return unreachable(silent);
  const differing = disagreement(
    hosts,
    lists.map((one) => `[${one!.sort().join(", ")}]`),
  );
  return differing === "" ? good(`the same list on ${list(hosts)}`) : bad(`the member lists differ: ${differing}`);
}

function sameDataCheck(backupRevision: number): CheckSpec {
  // Hashing takes seconds in a large database, so equal hashes are computed again only after a change.
  let last: { readonly state: string; readonly verdict: Verdict } | undefined;
  const compare = async (inspector: LabInspector): Promise<Verdict> => {
    const { hosts } = inspector;
    const known = await statuses(hosts, inspector);
    if (known.length < hosts.length)
      return unreachable(hosts.filter((host) => !known.some((one) => one.host === host)));
    const differing = disagreement(
      hosts,
      known.map(({ revision }) => revision),
    );
    if (differing !== "") return bad(`the revisions differ: ${differing}`);
    const { revision } = known[0]!;
    if (revision < backupRevision) return bad(`etcd is at revision ${revision}, and the backup at ${backupRevision}`);
    const state = `${hosts.map((host) => inspector.starts(host).at(-1)?.pid).join()} ${revision}`;
    if (last?.state !== state || !last.verdict.passed) last = { state, verdict: await compareHashes(inspector) };
    return last.verdict;
  };
  return ownCheck("same-data", "Every member has the same revision and the same hash", async (inspector) => {
    for (let tries = 1; ; tries++) {
      // A linearizable read waits until a member that is only a moment behind has caught up.
      const serving = await Promise.all(inspector.hosts.map((host) => inspector.serves(host)));
      const verdict = await compare(inspector);
      if (verdict.passed || tries === TRIES_MAX || serving.includes(false)) return verdict;
    }
  });
}

/** Each member hashes its latest revision: some releases refuse to hash a named one that was just compacted. */
async function compareHashes(inspector: LabInspector): Promise<Verdict> {
  const { hosts } = inspector;
  const answers = await Promise.all(
    hosts.map((host) => inspector.client(host).hashKv({ revision: 0 }, { timeoutMs: HASH_MS })),
  );
  const hashes = answers.map(({ hash, header }) => `hash ${hash} at revision ${header?.revision}`);
  const differing = disagreement(hosts, hashes);
  return differing === "" ? good(`${hashes[0]!} on ${list(hosts)}`) : bad(`the data differs: ${differing}`);
}
