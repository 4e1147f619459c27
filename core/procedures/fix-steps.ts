/** The steps that replace a member, and those that restore a cluster from its damaged files. None deletes anything. */
import { posix } from "node:path";
import { quote } from "../base/text/shell-quote.ts";
import type { FixStep } from "../contract/diagnosis.ts";
import { argument } from "../findings/format.ts";
import { BUMP_FLAGS, firstWithBump, restoreTool } from "../findings/restore.ts";
import type { MemberFacts, Situation } from "./situation.ts";

const SNAPSHOT = "salvaged.db";
/** With the time, so that a second attempt does not move files into the directory of the first. */
const OLD = ".old-$(date +%s)";
const HOW_TO_STOP = "stop its service, or move its static pod's manifest out of /etc/kubernetes/manifests";

const step = (text: string, command = ""): FixStep => ({ text, command });
const subject = ({ name, id }: MemberFacts): string => name || (id ? `member ${id}` : "the member");
const dataPath = ({ dataDirectory }: MemberFacts, ...parts: string[]): string =>
  argument(posix.join(dataDirectory || "DATA_DIR", ...parts));
const walPath = ({ walDirectory }: MemberFacts): string[] =>
  walDirectory ? [argument(walDirectory.replace(/(?<=.)\/+$/, ""))] : [];
const voters = (members: readonly MemberFacts[] = []): MemberFacts[] => members.filter(({ isLearner }) => !isLearner);

function etcdctl(members: readonly MemberFacts[], placeholder: string): string {
  const urls = members.flatMap(({ clientUrls }) => clientUrls?.[0] ?? []);
  return `etcdctl --endpoints=${quote(urls.join(",") || placeholder)}`;
}

const viaOthers = ({ others }: Situation): string => etcdctl(voters(others), "OTHER_CLIENT_URLS");

function credentials(members: readonly MemberFacts[] = []): string {
  const urls = members.flatMap(({ clientUrls }) => clientUrls ?? []);
  const isPlain = urls.length > 0 && urls.every((url) => url.startsWith("http:"));
  return isPlain ? "" : " With TLS, export ETCDCTL_CACERT, ETCDCTL_CERT and ETCDCTL_KEY first.";
}

const keepAsOld = (path: string): string => `if [ -e ${path} ]; then mv ${path} ${path}${OLD}; fi`;

function moveAside(member: MemberFacts): string[] {
  return [dataPath(member, "member"), ...walPath(member)].map(keepAsOld);
}

function whichDirectory({ dataDirectory }: MemberFacts): string {
  return dataDirectory
    ? `If its --data-dir is not ${dataDirectory} on the host, change the path.`
    : "DATA_DIR is its --data-dir.";
}

export function quorumStep(situation: Situation): FixStep {
  const { others, othersHaveQuorum } = situation;
  const what = othersHaveQuorum ? "Confirm that" : "Find out whether";
  const alone = others === undefined ? " If there is no other member, there is no quorum." : "";
  return step(
    `${what} the other members have a quorum: start those that are stopped, and see whether any is healthy.${alone}${credentials(others)} A wrong URL or certificate also makes them look unhealthy.`,
    `${viaOthers(situation)} endpoint health`,
  );
}

/** @param isListed whether the cluster still has the member in its list */
export function replaceSteps(situation: Situation, isListed: boolean): FixStep[] {
  const { id, name, peerUrls, isLearner } = situation;
  const [who, ctl] = [subject(situation), viaOthers(situation)];
  const removal = [
    ...(id ? [] : [step("Look up its ID, name and peer URLs.", `${ctl} member list -w table`)]),
    step("Remove it from the cluster.", `${ctl} member remove ${argument(id || "MEMBER_ID")}`),
  ];
  const flags = `--peer-urls=${quote(peerUrls?.join(",") || "PEER_URL")}${isLearner ? " --learner" : ""}`;
  return [
    step(
      `Keep ${who} from restarting: ${HOW_TO_STOP}. If K3s, RKE2, Talos or an operator manages etcd, use its procedure to replace a member instead.`,
    ),
    ...(isListed ? removal : []),
    step(`On its host, move its files aside. ${whichDirectory(situation)}`, moveAside(situation).join(" &&\n")),
    step(
      'Add it as a new member. "unhealthy cluster" means that another member is down, or has been connected for less than 5 seconds: start or remove that one, and repeat this.',
      `${ctl} member add ${argument(name || "NAME")} ${flags}`,
    ),
    step(
      `Start ${who} with --initial-cluster-state=existing and the --initial-cluster that \`member add\` printed. The leader sends it the data.`,
    ),
    // A learner refuses the health check's read.
    step("Check the result.", `${ctl} endpoint ${isLearner ? "status" : "health"} --cluster`),
  ];
}

export function salvageCommand(situation: Situation): string {
  const inputs = situation.salvageInputs?.map(argument) ?? [dataPath(situation), ...walPath(situation)];
  return `quorum-lab salvage ${inputs.join(" ")} -o ${SNAPSHOT}`;
}

export function salvageSteps(situation: Situation): FixStep[] {
  const { others, kubernetes } = situation;
  // A restore would make a learner a voter, and would count on a member that has never started.
  const members = voters([situation, ...(others ?? []).filter(({ name }) => name !== "")]);
  const isAlone = others?.length === 0;
  const all = isAlone ? subject(situation) : "every member";
  const apiServers = kubernetes === false ? "" : ` Stop ${kubernetes ? "the" : "any Kubernetes"} API servers too.`;
  const more = isAlone ? "" : " Name a copy of every member's data directory, because one can fill another's gaps.";
  const base = situation.lacksRestoredKeys
    ? " The WAL begins with a restore, so it is not enough: add the snapshot that was restored, or a later one, before -o."
    : "";
  const rest =
    others === undefined || members.length <= others.length
      ? [step("If the cluster had more members, move their files aside, and add them one by one with `member add`.")]
      : [];
  return [
    step(`Keep ${all} from running: ${HOW_TO_STOP}.${apiServers}`),
    step(
      `Salvage the data into a new snapshot, and read what it lacks. If that fails, or a backup has more, go on with the backup instead.${more}${base}`,
      // Salvage overwrites nothing, so the next steps would restore the file of an earlier attempt.
      `${keepAsOld(SNAPSHOT)} && ${salvageCommand(situation)}`,
    ),
    step(
      "Check the snapshot. If K3s, RKE2, Talos or an operator manages etcd, restore it with their procedure instead of the next steps.",
      `quorum-lab backup check ${SNAPSHOT}`,
    ),
    ...members.map((member) => restoreStep(member, members, situation)),
    step(
      `Start ${members.length > 1 ? "the restored members" : subject(members[0] ?? {})} with the same flags as before.`,
    ),
    step(`Check the result.${credentials(members)}`, `${etcdctl(members, "CLIENT_URL")} endpoint health`),
    ...rest,
    ...(kubernetes === false
      ? []
      : [
          step(
            `${kubernetes ? "Start" : "With Kubernetes, start"} the API servers, and restart the controller managers, schedulers and kubelets.`,
          ),
        ]),
  ];
}

/** It restores inside the data directory, which may be a mount point, and moves nothing unless the restore succeeded. */
function restoreStep(member: MemberFacts, members: readonly MemberFacts[], situation: Situation): FixStep {
  const minor = /^\d+\.\d+/.exec(situation.etcdVersion ?? "")?.[0] ?? "";
  const number = (one: MemberFacts): string => (members.length > 1 ? `_${members.indexOf(one) + 1}` : "");
  const nameOf = (one: MemberFacts): string => one.name || `NAME${number(one)}`;
  const urlsOf = (one: MemberFacts): readonly string[] =>
    one.peerUrls?.length ? one.peerUrls : [`PEER_URL${number(one)}`];
  const cluster = members.flatMap((one) => urlsOf(one).map((url) => `${nameOf(one)}=${url}`));
  const restored = dataPath(member, "restored");
  const restore = [
    `${restoreTool(minor)} snapshot restore ${SNAPSHOT} --data-dir=${restored}`,
    `--name=${quote(nameOf(member))} --initial-advertise-peer-urls=${quote(urlsOf(member).join(","))}`,
    // A new token gives a new cluster ID, so that a member with the old files cannot join.
    `--initial-cluster=${quote(cluster.join(","))} --initial-cluster-token=${quote(`after-${situation.clusterId || "salvage"}`)}`,
    ...(situation.kubernetes ? [BUMP_FLAGS] : []),
  ];
  const commands = [
    restore.join(" \\\n  "),
    `chown -R "$(stat -c %u:%g ${dataPath(member, "member")}/. || stat -c %u:%g ${dataPath(member)}/.)" ${restored}`,
    ...moveAside(member),
    ...walPath(member).map((wal) => `mv ${dataPath(member, "restored/member/wal")} ${wal}`),
    `mv ${dataPath(member, "restored/member")} ${dataPath(member, "member")} && rmdir ${restored}`,
  ];
  const notes = member === members[0] ? restoreNotes(minor, situation.kubernetes) : [];
  if (member === members[0] && members.length > 1)
    notes.push(
      `Copy the new ${SNAPSHOT} to every host first, over any earlier one.`,
      "If a host is gone, leave it out of every --initial-cluster.",
    );
  const text = `On the host of ${subject(member)}, restore ${SNAPSHOT} and move the old files aside.`;
  return step([text, whichDirectory(member), ...notes].join(" "), commands.join(" &&\n"));
}

function restoreNotes(minor: string, kubernetes: boolean | undefined): string[] {
  const since = firstWithBump(minor);
  return [
    ...(minor === "" ? ["With etcd 3.4, use etcdctl instead of etcdutl."] : []),
    ...(kubernetes === undefined
      ? [`For Kubernetes, add ${BUMP_FLAGS} to the restore, or its caches stay stale.`]
      : []),
    ...(kubernetes !== false && since !== undefined
      ? [`--bump-revision needs ${restoreTool(minor)} ${since} or later.`]
      : []),
  ];
}
