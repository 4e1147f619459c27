/** Rules on what etcd stores about itself: alarms, members and authentication. */
import { plural } from "../../../../base/text/numbers.ts";
import { MEMBERS_MAX, MEMBERS_THRESHOLD, notChecked, type Result } from "../../../findings/index.ts";
import type { StoredMember } from "../../../etcd-files/index.ts";
import { peerOf, sharesUrl } from "../../../configuration/index.ts";
import { noSpaceFix } from "../commands.ts";
import type { CheckContext } from "../context.ts";

export function alarms({ backup: { database }, vendor }: CheckContext): Result {
  const { alarms: stored, members: all } = database.metadata;
  if (stored.length === 0)
    return database.damage.some(({ kind }) => kind === "truncated" || kind === "page") && all.length === 0
      ? notChecked("Alarms", "the damaged part of the file")
      : { status: "passed", message: "No alarm is stored." };
  const evidence = stored.map(({ alarm, member }) => {
    const name = all.find(({ id }) => id === member)?.name;
    return `${alarm} on member ${member}${name === undefined ? "" : ` (${name})`}`;
  });
  if (stored.some(({ alarm }) => alarm === "CORRUPT"))
    return {
      status: "error",
      message: "A CORRUPT alarm is stored: the members' data differed, and the restored cluster will refuse requests.",
      evidence,
      fix:
        "Prefer a backup from before the alarm, or from a member that it does not name. " +
        "After a restore: etcdctl alarm disarm",
      caveat: "etcd will refuse requests (CORRUPT alarm)",
    };
  return {
    status: "error",
    message: "A NOSPACE alarm is stored: the cluster had reached its quota, and the restored one will refuse writes.",
    evidence,
    ...noSpaceFix(database.revision, vendor),
    caveat: "etcd will refuse writes (NOSPACE alarm)",
  };
}

export function members({ backup: { database, summary }, settings }: CheckContext): Result {
  // etcd 3.5.1 to 3.5.19 store neither the name nor the promotion of a member that joined.
  const isOutdated = ({ name }: StoredMember): boolean => name === "" && summary.etcdVersion === "3.5";
  const configured = settings.filter(({ program }) => program === "etcd").map(peerOf);
  const all = database.metadata.members.map((member) => {
    const peer = isOutdated(member) ? configured.find((one) => sharesUrl(one, member)) : undefined;
    return peer === undefined ? member : { ...member, name: peer.name, isLearner: false };
  });
  if (all.length === 0) return notChecked("Members", "a list of members, which this file lacks");
  const voters = all.filter(({ isLearner }) => !isLearner).length;
  const learners = all.length > voters ? ` and ${plural(all.length - voters, "learner")}` : "";
  const count = plural(voters, "voting member") + learners;
  // Up to 3.5, the v2 store decides who is a member, and a snapshot does not contain it.
  const mayBeStale = /^3\.[0-5]$/.test(summary.etcdVersion);
  const details = {
    evidence: all.map(({ id, name, peerUrls, isLearner }) =>
      [
        id,
        name || (mayBeStale ? "(no name)" : "(not started)"),
        peerUrls.join(","),
        ...(isLearner ? ["learner"] : []),
      ].join(" "),
    ),
    threshold: MEMBERS_THRESHOLD,
  };
  const undecided = all.some((member) => member.isLearner && isOutdated(member));
  if (!undecided && voters % 2 === 1 && voters <= MEMBERS_MAX)
    return {
      ...details,
      status: "passed",
      message: `${count}${mayBeStale ? "; up to etcd 3.5, this list can be stale" : ""}.`,
    };
  if (mayBeStale)
    return {
      ...details,
      status: "info",
      message: `The file lists ${count}, but ${undecided ? "etcd 3.5.1 to 3.5.19 do not store the promotion of a learner" : "up to etcd 3.5 it can include members that have left"}.`,
      fix: "Compare with the live cluster: etcdctl member list -w table",
    };
  return {
    ...details,
    status: "warning",
    message:
      voters > MEMBERS_MAX
        ? `The cluster had ${count}, which slows every write.`
        : `The cluster had ${count}, which tolerates no more failures than one member fewer.`,
    fix: `${voters > MEMBERS_MAX ? "Remove members" : "Add or remove one"}; see: etcdctl member list -w table`,
  };
}

export function authentication({ backup }: CheckContext): Result | undefined {
  if (!backup.database.metadata.authEnabled) return undefined;
  return {
    status: "info",
    message: "Authentication is enabled, and a restore brings back the users, roles and passwords.",
    keep: ["the password or client certificate of etcd's root user"],
  };
}
