/** The causes that data directories show: damaged files, and members that no longer fit their cluster. */
import { type Advice, damagedFilesAdvice, replaceMemberAdvice } from "../advice/damage.ts";
import { byNewest, type ClusterDirectories, isIntact } from "./cluster.ts";
import type { Directory, Fault } from "../../data-directory/index.ts";
import type { Cause, FixStep } from "../../../contract/diagnosis/report.ts";
import { argument } from "../../findings/index.ts";
import { ALARM_ADVICE } from "../advice/alarms.ts";
import { copyFirst } from "../advice/common.ts";
import type { Situation } from "../../procedures/index.ts";
import { PROBLEMS } from "../logs/problems.ts";
import type { Agreement } from "./agreement.ts";
import { isBlank } from "./histories.ts";

/** A member that is replaced for having other data may have acknowledged writes of its own. */
const OWN_WRITES: Pick<Advice, "dataAtRisk" | "risk"> = {
  dataAtRisk: "yes",
  risk: "Clients may have written data that only this member has.",
};

/** @param fixed the members and clusters that earlier causes have a fix for, which must not be followed twice */
export function damageCauses(
  cluster: ClusterDirectories,
  directory: Directory,
  fixed: Map<Directory | ClusterDirectories, string>,
): Cause[] {
  return directory.faults.map((fault) => {
    const label = cluster.labelOf(directory);
    const situation = cluster.situationOf(directory);
    const advice = damagedFilesAdvice(fault.id, situation);
    const scope = situation.othersHaveQuorum === false || situation.othersHaveData === false ? cluster : directory;
    const earlier = fixed.get(scope);
    const fix =
      earlier === undefined ? advice.fix : [{ text: `The fix for ${earlier} repairs this too.`, command: "" }];
    fixed.set(scope, earlier ?? `${fault.id} on ${label}`);
    return {
      id: fault.id,
      summary: summaryOf(label, fault),
      members: [label],
      evidence: fault.evidence,
      ...advice,
      fix: [...harmlessCase(directory, fault, situation), ...fix],
    };
  });
}

/** A first step, if something simpler than the fix may do. */
function harmlessCase({ files, wal }: Directory, { id, mayBeCopy }: Fault, situation: Situation): FixStep[] {
  if (mayBeCopy === true)
    return [
      {
        text: "If the files were copied while etcd ran, only the copy is affected: leave that member as it is.",
        command: "",
      },
    ];
  if (id === "foreign-database")
    return [
      ...copyFirst(situation),
      {
        text: "If you replaced member/snap/db and still have the member's own file, put that back while etcd is stopped, and diagnose again. To return to the older data, restore it on every member instead of copying it.",
        command: "",
      },
    ];
  if (wal.segments.length > 0 || id !== "wal-missing") return [];
  const text = "If etcd runs with --wal-dir, nothing may be wrong: name that directory too, and skip the other steps.";
  return [{ text, command: `quorum-lab diagnose ${argument(files.name)} WAL_DIR` }];
}

function summaryOf(label: string, { fatal, text }: Fault): string {
  return `etcd ${fatal ? "does not start" : "is not safe to start"} on ${label}: ${text}.`;
}

/** A member that the others have seen running, but whose files are those of a first start. */
export function withLostData(directory: Directory, all: readonly Directory[]): Directory {
  const hasRun = ({ clusterId, membership }: Directory): boolean =>
    clusterId === directory.clusterId && (membership.members.get(directory.id)?.clientUrls.length ?? 0) > 0;
  const witness = isBlank(directory) ? all.find(hasRun) : undefined;
  if (witness === undefined) return directory;
  const evidence = [
    { file: directory.files.name, text: "its WAL has only the entries that a first start writes" },
    { file: witness.files.name, text: `it records that member ${directory.id} has served clients` },
  ];
  const fault: Fault = { id: "member-data-lost", text: "it has restarted without its data", evidence, fatal: false };
  return { ...directory, faults: [fault, ...directory.faults] };
}

/** A member often stops before it has stored its own removal, so the other directories count too. */
export function removalCause(cluster: ClusterDirectories, directory: Directory): Cause | undefined {
  const witness = cluster.directories.find(({ membership }) => membership.removed.has(directory.id));
  if (witness === undefined) return undefined;
  const label = cluster.labelOf(directory);
  const how = witness.lineage.forcedOut.has(directory.id)
    ? ` by --force-new-cluster on ${cluster.labelOf(witness)}`
    : "";
  return {
    id: "member-removed",
    summary: `The member ${label} was removed from the cluster${how}, and cannot rejoin it with its old data.`,
    members: [label],
    evidence: [{ file: witness.files.name, text: `it records the removal of member ${directory.id}` }],
    ...replaceMemberAdvice(cluster.situationOf(directory), false),
  };
}

/** Only those of the newest directory, because they may have been disarmed since the others were written. */
export function alarmCauses(cluster: ClusterDirectories): Cause[] {
  const isReadable = (one: Directory): boolean =>
    isIntact(one) || (one.isChanging && one.database.content !== undefined);
  const newest = cluster.directories.filter(isReadable).sort(byNewest)[0];
  const alarms = newest?.database.content?.metadata.alarms ?? [];
  return [...new Set(alarms.map(({ alarm }) => alarm))].map((alarm) => {
    const id = alarm === "NOSPACE" ? "nospace" : "data-inconsistent";
    const named = alarms.filter((one) => one.alarm === alarm);
    return {
      id,
      summary: PROBLEMS[id].summary,
      members: named.flatMap(({ member }) => cluster.membership.members.get(member)?.name || []),
      evidence: [{ file: newest!.files.name, text: `its database stores a ${alarm} alarm` }],
      ...ALARM_ADVICE[id]({ situation: cluster.situationOf(newest!) }),
    };
  });
}

export function disagreementCauses(cluster: ClusterDirectories, pairs: readonly Agreement[]): Cause[] {
  const partners = (one: Directory, answer: Agreement["agree"]): Directory[] =>
    pairs.flatMap(({ pair, agree }) => (agree === answer && pair.includes(one) ? pair.filter((it) => it !== one) : []));
  const involved = cluster.directories.filter((one) => partners(one, "no").length > 0);
  const isOutvoted = (one: Directory): boolean => {
    const others = partners(one, "no").filter(isIntact);
    const agreeing = (other: Directory): Directory[] => partners(other, "yes").filter((it) => others.includes(it));
    return others.some((other) =>
      cluster.isQuorum([other, ...agreeing(other)].flatMap(({ id }) => (id === one.id ? [] : id))),
    );
  };
  const causeOf = (directories: readonly Directory[], summary: string, advice: Advice): Cause => ({
    id: "data-inconsistent",
    summary,
    members: directories.map((one) => cluster.labelOf(one)),
    evidence: pairs
      .filter(({ pair, agree }) => agree === "no" && pair.some((one) => directories.includes(one)))
      .map(({ pair, text }) => ({ file: pair.find((one) => directories.includes(one))!.files.name, text })),
    ...advice,
    drill: "corrupt-member",
  });
  const outvoted = involved.filter(isOutvoted);
  if (involved.length > 0 && outvoted.length === 0)
    return [
      causeOf(
        involved,
        "Members of one cluster have different data.",
        undecided(cluster, involved[0]!, partners(involved[0]!, "no")[0]!),
      ),
    ];
  return outvoted.map((one) => {
    const advice = replaceMemberAdvice(cluster.situationOf(one));
    const text =
      "See which keys differ. If only this member has data that you need, do not replace it, but salvage it alone.";
    const fix = [{ text, command: diffCommand(one, partners(one, "no").find(isIntact)!) }, ...advice.fix];
    return causeOf([one], `The data of ${cluster.labelOf(one)} differs from that of the majority.`, {
      ...advice,
      ...OWN_WRITES,
      fix,
    });
  });
}

export function diffCommand(a: Directory, b: Directory): string {
  return `quorum-lab backup diff ${argument(a.files.name)} ${argument(b.files.name)}`;
}

function undecided(cluster: ClusterDirectories, one: Directory, other: Directory): Advice {
  const { notGiven } = cluster;
  const next =
    notGiven.length > 0
      ? "Run `quorum-lab diagnose` on the data directories of all members, to find a majority."
      : "Decide which member has the data that you need. Salvage its data directory alone, and restore that snapshot on all members.";
  return {
    dataAtRisk: "yes",
    risk: "Clients get different answers from these members, and the input has no majority that shows which is right.",
    avoid: ["Do not replace a member yet: it would get the leader's data, which may be the wrong one."],
    fix: [
      {
        text: "See which keys differ.",
        command: diffCommand(one, other),
      },
      ...(notGiven.length > 0 ? [] : copyFirst(cluster.situationOf(one))),
      { text: next, command: "" },
    ],
    drill: "",
  };
}
