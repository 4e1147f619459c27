/** The rule on whether the members have the same data: their revisions at one applied index, and their hashes. */
import { plural } from "../../../base/text/numbers.ts";
import { isUnavailable, notChecked, type Result } from "../../findings/index.ts";
import { asFix, quorumStep, replaceSteps, sentences, step } from "../../procedures/index.ts";
import type { Cluster } from "../cluster.ts";
import { areComparable } from "../hashes.ts";
import { pairsOf } from "../links.ts";
import type { Answer, KeyHash } from "../observation.ts";
import { atOneIndex, revisionsMissing } from "../revisions.ts";
import { command, situationOf } from "./fixes.ts";

const SUBJECT = "Equal data";
const threshold = "one revision at one applied index, and one hash at one revision (etcd's corruption check)";

const hashOf = ({ hash }: Answer): KeyHash | undefined => (isUnavailable(hash) ? undefined : hash);

function revisionsDiffer(a: Answer, b: Answer): boolean {
  return revisionsMissing(a.positions, b.positions) > 0 || revisionsMissing(b.positions, a.positions) > 0;
}

function hashesDiffer(a: Answer, b: Answer): boolean {
  const [one, other] = [hashOf(a), hashOf(b)];
  return one !== undefined && other !== undefined && areComparable(one, other) && one.hash !== other.hash;
}

const differ = (a: Answer, b: Answer): boolean => revisionsDiffer(a, b) || hashesDiffer(a, b);

export function data(cluster: Cluster): Result {
  const { answers } = cluster;
  if (answers.length < 2) return notChecked(SUBJECT, "two members");
  const together = atOneIndex(answers.map(({ positions }) => positions));
  const evidence = answers.map((answer, at) => {
    const { revision, appliedIndex } = together?.[at] ?? answer.status;
    return `${cluster.label(answer)}: revision ${revision} at applied index ${appliedIndex}${hashText(answer)}`;
  });
  const details = { evidence, threshold };
  const pairs = pairsOf(answers);
  if (pairs.some(([a, b]) => differ(a, b))) {
    const proof = pairs.some(([a, b]) => revisionsDiffer(a, b))
      ? "revisions at one applied index"
      : "hashes at one revision";
    const message = `The members' data differs: they have different ${proof}.`;
    return { ...details, status: "error", message, ...fixOf(cluster) };
  }
  const asked = answers.filter(({ hash }) => hash !== undefined);
  if (asked.length > 1) {
    const refusal = asked.map(({ hash }) => hash).find(isUnavailable)?.unavailable;
    if (refusal !== undefined) return { ...details, ...notChecked(SUBJECT, `a hash of each member (${refusal})`) };
    const hashes = asked.flatMap((answer) => hashOf(answer) ?? []);
    if (!hashes.every((hash) => areComparable(hash, hashes[0]!)))
      return { ...details, ...notChecked(SUBJECT, "hashes with one compact revision; run the check again") };
    const learners = asked.length < answers.length ? " A learner gives no hash." : "";
    const message = `${asked.length} members have the same hash at revision ${hashes[0]!.revision}.${learners}`;
    return { ...details, status: "passed", message };
  }
  if (together === undefined)
    return { ...details, ...notChecked(SUBJECT, "--hash-kv, because the members were never at rest at one index") };
  const { revision, appliedIndex } = together[0]!;
  const message = `${answers.length} members have revision ${revision} at applied index ${appliedIndex}`;
  return { ...details, status: "passed", message: `${message}; only --hash-kv compares keys and values.` };
}

function hashText({ hash }: Answer): string {
  if (hash === undefined) return "";
  if (isUnavailable(hash)) return `; no hash: ${hash.unavailable}`;
  return `; hash ${hash.hash} at revision ${hash.revision}, compacted at ${Math.max(0, hash.compactRevision)}`;
}

/** A majority is not proof: two members may have been restored from the wrong backup. */
function fixOf(cluster: Cluster): Pick<Result, "fix" | "steps"> {
  const save = "Stop the clients, and save a snapshot of each voting member.";
  const restore = "restore all members from the one snapshot that has the right data.";
  const voters = cluster.withQuorum;
  const majority = voters
    .map((one) => voters.filter((other) => !differ(one, other)))
    .find((group) => group.length > cluster.voters.length / 2 && !pairsOf(group).some(([a, b]) => differ(a, b)));
  const odd = cluster.members.filter(({ id }) => {
    const answer = cluster.answerOf(id);
    return answer !== undefined && majority?.some((one) => differ(one, answer));
  });
  if (majority === undefined || odd.length === 0) return { fix: `${save} Then ${restore}` };
  const names = majority.map((answer) => cluster.label(answer)).join(", ");
  // A new member gets its data from the leader, which must not be one of those that differ.
  const leader = voters.find((one) => one.status.memberId === one.status.leaderId && !majority.includes(one));
  const move = leader && command(cluster, `move-leader ${majority[0]!.status.memberId}`, [leader]);
  const situation = situationOf(cluster, cluster.answerOf(odd[0]!.id)!, majority);
  return asFix([
    step(save),
    quorumStep(situation, "the right data"),
    step(
      sentences(
        `If the data of ${names} is right, replace ${odd[0]!.name} with the next steps.`,
        `If it is not, ${restore}`,
      ),
    ),
    ...(move === undefined ? [] : [step(`Make ${cluster.label(majority[0]!)} the leader.`, move)]),
    ...replaceSteps(situation, true),
    ...(odd.length > 1 ? [step(`Run the check again for ${plural(odd.length - 1, "other member")}.`)] : []),
  ]);
}
