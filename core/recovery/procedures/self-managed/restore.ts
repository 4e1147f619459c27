/** Restores every member with etcd's own tool, as in https://etcd.io/docs/v3.6/op-guide/recovery/. No step deletes a file. */
import { quote } from "../../../base/text/shell-quote.ts";
import type { FixStep } from "../../../contract/diagnosis/report.ts";
import { BUMP_FLAGS, firstWithBump, restoreTool, REVISION_BUMP } from "../../findings/index.ts";
import { minorOf } from "../etcdctl.ts";
import type { Snapshot } from "../procedures.ts";
import { restoreCommand } from "../restore-command.ts";
import type { MemberFacts, Situation } from "../situation.ts";
import { chain, sentences, step, subject, voters } from "../steps.ts";
import { joinOthers } from "./join.ts";
import { checkMember, dataPath, moveAside, type Service, walPath, whichDirectory } from "./service.ts";

const EVERY_HOST = "every control-plane host";

export function stopAll(service: Service, situation: Situation): FixStep[] {
  const { others, kubernetes } = situation;
  const { text, command } = service.stop(others?.length === 0 ? subject(situation) : "every member");
  const apiServers =
    service.controlPlane !== undefined || kubernetes === false
      ? ""
      : `Stop ${kubernetes ? "the" : "any Kubernetes"} API servers first.`;
  return [
    service.controlPlane?.stop(EVERY_HOST) ?? [],
    step(sentences(text, apiServers), command),
    service.findData ?? [],
  ].flat();
}

export function resumeClients({ controlPlane }: Service, { kubernetes }: Situation): FixStep[] {
  if (controlPlane !== undefined)
    return [
      ...controlPlane.start(EVERY_HOST),
      step("On every node, restart the kubelet, which caches objects too.", "systemctl restart kubelet"),
    ];
  const start = kubernetes ? "Start" : "With Kubernetes, start";
  return kubernetes === false
    ? []
    : [step(`${start} the API servers, and restart the controller managers, schedulers and kubelets.`)];
}

export function restore(service: Service, given: Situation, snapshot: Snapshot): FixStep[] {
  const situation = { ...given, kubernetes: service.controlPlane !== undefined || given.kubernetes };
  const { others } = situation;
  // A restore would make a learner a voter, and would count on a member that has never started.
  const members = voters([situation, ...(others ?? []).filter(({ name }) => name !== "")]);
  const first = members[0] ?? {};
  const mayHaveMore = others === undefined || members.length <= others.length;
  return [
    ...members.map((member) => restoreStep(service, member, members, situation, snapshot)),
    service.start(
      `Start ${members.length > 1 ? "the restored members" : subject(first)} with the same flags as before.`,
    ),
    checkMember(service, { ...first, connect: situation.connect }),
    ...(mayHaveMore ? addRest(service, situation) : []),
    ...resumeClients(service, situation),
  ];
}

/** The steps are spelled out if no member is known, and the platform has commands for them. */
function addRest(service: Service, situation: Situation): FixStep[] {
  return situation.others === undefined && service.start("").command !== ""
    ? joinOthers(service, situation)
    : [step("If the cluster had more members, move their files aside, and add them one by one with `member add`.")];
}

/** It restores inside the data directory, which may be a mount point, and moves nothing unless the restore succeeded. */
function restoreStep(
  service: Service,
  member: MemberFacts,
  members: readonly MemberFacts[],
  situation: Situation,
  { file, token }: Snapshot,
): FixStep {
  const minor = minorOf(situation.etcdVersion);
  const number = (one: MemberFacts): string => (members.length > 1 ? `_${members.indexOf(one) + 1}` : "");
  const nameOf = (one: MemberFacts): string => one.name || `NAME${number(one)}`;
  const urlsOf = (one: MemberFacts): readonly string[] =>
    one.peerUrls?.length ? one.peerUrls : [`PEER_URL${number(one)}`];
  const cluster = members.flatMap((one) => urlsOf(one).map((url) => `${nameOf(one)}=${url}`));
  const path = (...parts: string[]): string => dataPath(service, member, ...parts);
  const commands = chain(
    restoreCommand({
      tool: restoreTool(minor),
      snapshot: file,
      dataDir: path("restored"),
      member: {
        name: quote(nameOf(member)),
        peerUrls: quote(urlsOf(member).join(",")),
        initialCluster: quote(cluster.join(",")),
        token: quote(token),
      },
      hasDigest: true,
      bump: situation.kubernetes ? REVISION_BUMP : undefined,
    }),
    `chown -R "$(stat -c %u:%g ${path("member")}/. || stat -c %u:%g ${path()}/.)" ${path("restored")}`,
    ...moveAside(service, member),
    ...walPath(member).map((wal) => `mv ${path("restored/member/wal")} ${wal}`),
    `mv ${path("restored/member")} ${path("member")} && rmdir ${path("restored")}`,
  );
  const notes =
    member === members[0]
      ? [service.hasTools || service.getTools ? "" : download(minor), ...restoreNotes(minor, situation.kubernetes)]
      : [];
  if (members.length === 1) notes.push(`Run it in a directory that has ${file}.`);
  else if (member === members[0])
    notes.push(
      `Copy the new ${file} to every host first, over any earlier one.`,
      "If a host is gone, leave it out of every --initial-cluster.",
    );
  const text = `On the host of ${subject(member)}, restore ${file} and move the old files aside.`;
  return step(sentences(text, whichDirectory(service, member), ...notes), commands);
}

const download = (minor: string): string =>
  `If the host lacks ${restoreTool(minor)}, take it from the same release of etcd, at https://github.com/etcd-io/etcd/releases.`;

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
