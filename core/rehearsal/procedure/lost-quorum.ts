/** Makes the first member a cluster of one, and adds the others to it again. */
import type { MemberProfile } from "../../contract/rehearsal.ts";
import { areHealthy, clearAlarms, haveStarted, newBackup } from "./closing-steps.ts";
import { startControlPlane, stopControlPlane } from "./control-plane.ts";
import { serviceCommands } from "./etcd-service.ts";
import { lacksSwitch, removeSwitch, setSettings } from "./etcd-settings.ts";
import { connect, initialCluster } from "./etcd-tools.ts";
import { code } from "./markdown.ts";
import { BEFORE, copyData, dataPaths, moveDataAside, moveDataBack } from "./member-data.ts";
import { HOST_DIRECTORY, on, quote, retry } from "./shell.ts";
import { NOTHING_TO_UNDO, type ProcedureInput, type Step } from "./step.ts";

const FORCE = "force-new-cluster";

function forceNewCluster(input: ProcedureInput, survivor: MemberProfile): Step[] {
  const { service } = input.profile;
  const etcd = serviceCommands(service);
  const { host } = survivor;
  const started = haveStarted(input, [survivor], etcd.log);
  const stopAgain = { text: "Stop it again, and wait until it has stopped.", actions: [on(host, etcd.stop)] };
  return [
    {
      id: "stop-survivor",
      title: "Stop the survivor",
      why: "Its data can only be copied while it is stopped.",
      actions: [on(host, etcd.stop)],
      verify: { expect: etcd.whenStopped, actions: [on(host, etcd.isStopped)] },
      backOut: { text: "Start it again.", actions: [on(host, etcd.start)] },
    },
    {
      id: "copy-survivor",
      title: "Copy the survivor's data",
      why: "The next step rewrites its membership, and this may be the only copy of the newest data.",
      actions: [on(host, etcd.isStopped, copyData(survivor))],
      verify: {
        expect: "The copy has the same size.",
        actions: dataPaths(survivor).map((path) =>
          on(host, `du -sh --apparent-size ${quote(path)} ${quote(path + BEFORE)}`),
        ),
      },
      backOut: {
        text: "If you have gone further, this returns the survivor to the copy. It loses every write since then.",
        actions: [on(host, etcd.isStopped, moveDataBack(survivor))],
      },
    },
    {
      id: "force-new-cluster",
      title: "Start the survivor as a cluster of one",
      why: `${code(`--${FORCE}`)} removes all other members and keeps the data. A copy of the edited file is kept in ${code(HOST_DIRECTORY)}.`,
      actions: [on(host, etcd.isStopped, setSettings(service, { [FORCE]: true }), etcd.start)],
      verify: {
        expect: `The survivor is the leader and the only member. If not, read etcd's log: ${etcd.log}`,
        actions: [
          on(
            host,
            started.actions[0]!.commands,
            "etcdctl member list -w table",
            `[ "$(etcdctl member list | wc -l)" = 1 ]`,
          ),
        ],
      },
      backOut: {
        text: "Stop it and remove the flag. The old membership returns only with the copy of the data.",
        actions: [on(host, etcd.stop, removeSwitch(service, FORCE))],
      },
    },
    {
      id: "remove-force-new-cluster",
      title: "Stop the survivor and remove the flag",
      why: "**Do not skip this.** With the flag, its next restart would remove the other members again and split the cluster.",
      actions: [on(host, etcd.stop, removeSwitch(service, FORCE))],
      verify: {
        expect: `The flag is gone. ${etcd.whenStopped}`,
        actions: [on(host, lacksSwitch(service, FORCE), etcd.isStopped)],
      },
      backOut: NOTHING_TO_UNDO,
    },
    {
      id: "start-survivor",
      title: "Start the survivor",
      why:
        input.profile.controlPlane === null
          ? "etcd serves clients again, without redundancy."
          : "etcd serves clients again, without redundancy. If the other hosts will take long to repair, start the control plane now on the hosts that you have.",
      actions: [on(host, etcd.start)],
      verify: started,
      backOut: stopAgain,
    },
    ...clearAlarms(input, [survivor], etcd.log),
  ];
}

/** @param members those that have joined, and then the one that joins */
function rejoin({ profile: { service } }: ProcedureInput, members: readonly MemberProfile[]): Step[] {
  const etcd = serviceCommands(service);
  const [survivor, member] = [members[0]!, members.at(-1)!];
  // A member that has not started has no name, so it is found by its peer URL.
  const listed = `etcdctl member list | grep -F ${quote(`${member.peerUrls[0]!},`)}`;
  const id = `"$(${listed} | cut -d, -f1)"`;
  const add = `etcdctl member add --learner --peer-urls=${quote(member.peerUrls.join(","))} ${member.name.startsWith("-") ? "-- " : ""}${quote(member.name)}`;
  const isVoter = `${listed} | grep ', false$'`;
  const settings = { "initial-cluster": initialCluster(members), "initial-cluster-state": "existing" };
  const remove = {
    text: "Remove the member, then stop it.",
    actions: [on(survivor.host, connect(survivor), `etcdctl member remove ${id}`), on(member.host, etcd.disable)],
  };
  return [
    {
      id: `add-member-${members.length}`,
      title: `Add ${member.name} as a learner`,
      why:
        "A learner does not vote, so a mistake here cannot cost the quorum. It must start without its old data. " +
        "etcd refuses a new member for a few seconds after a change, so the loop tries again. " +
        "If you could not reach this host earlier, do step 1 on it first.",
      actions: [
        on(survivor.host, connect(survivor), retry(listed, add)),
        on(member.host, etcd.isStopped, moveDataAside(member, BEFORE), setSettings(service, settings), etcd.enable),
      ],
      verify: {
        expect: `The member is listed as \`started\`. If not, read its log: ${etcd.log}`,
        actions: [on(survivor.host, connect(survivor), `${listed} | grep ', started,'`)],
      },
      backOut: {
        text: `${remove.text} Its old data has the suffix ${code(BEFORE)}, and its old settings are in ${code(HOST_DIRECTORY)}.`,
        actions: remove.actions,
      },
    },
    {
      id: `promote-member-${members.length}`,
      title: `Promote ${member.name}`,
      why: "etcd refuses until the learner has caught up. With a large database, run the loop again.",
      actions: [on(survivor.host, connect(survivor), retry(isVoter, `etcdctl member promote ${id}`))],
      verify: areHealthy(members, etcd.log),
      backOut: {
        text: `A voting member cannot become a learner again. Back out of the previous step while it still runs${members.length === 2 ? ": a cluster of two needs both for its quorum" : ""}.`,
        actions: [],
      },
    },
  ];
}

export function lostQuorum(input: ProcedureInput): Step[] {
  const { profile } = input;
  const { members } = profile;
  const others = members.slice(1);
  const etcd = serviceCommands(profile.service);
  return [
    {
      id: "stop-others",
      title: "Make sure that the other members stay down",
      why:
        "If they came back with their old data, they could form a second cluster. Keep a host that you cannot reach " +
        "powered off or disconnected until you have run this on it.",
      actions: others.map(({ host }) => on(host, etcd.disable)),
      verify: { expect: etcd.whenStopped, actions: others.map(({ host }) => on(host, etcd.isStopped)) },
      backOut: {
        text: "Start them again, but only while the survivor has its old membership.",
        actions: others.map(({ host }) => on(host, etcd.enable)),
      },
    },
    ...stopControlPlane(profile, "Skip hosts that are down."),
    ...forceNewCluster(input, members[0]!),
    ...others.flatMap((_, index) => rejoin(input, members.slice(0, index + 2))),
    ...startControlPlane(profile),
    newBackup(input),
  ];
}
