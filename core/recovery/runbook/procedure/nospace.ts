/** Frees space in a database that has reached its quota, as etcd's guide to maintenance does, and raises the quota if need be. */
import {
  isStacked,
  LIST_NODES,
  START_CONTROL_PLANE,
  START_WITHOUT_WAITING,
  STOP_CONTROL_PLANE,
} from "./control-plane.ts";
import { placesOf } from "./places.ts";
import { orReadLog, preflightStep } from "./shared-steps.ts";
import { CHECKS_ITSELF, NOTHING_TO_UNDO, type ProcedureInput, type Step } from "./step.ts";

const OLD_SETTINGS = '"$WORK/settings.before-quota"';

export function nospace(input: ProcedureInput): Step[] {
  const { members, learners, service } = input.profile;
  const { voters, anyVoter } = placesOf(input);
  const stopsControlPlane = service.form === "manifest" && isStacked(input.profile);
  const withControlPlane = (text: string): string => (stopsControlPlane ? text : "");
  const whileStopped = (change: string): string =>
    [
      // Fewer than three members lose their quorum in any restart.
      `${members.length > 2 ? "others_have_quorum && " : ""}${withControlPlane(`${STOP_CONTROL_PLANE} && `)}stop_etcd`,
      change,
    ].join(" &&\n  ");
  // Also where nothing is changed, because a block that was interrupted may have left the member stopped.
  const start = `start_etcd && retry works "$CLIENT_URL"${withControlPlane(` && ${START_WITHOUT_WAITING}`)}`;
  return [
    preflightStep(
      input,
      "every voting member's host",
      members.map(({ host }) => host),
    ),
    {
      id: "compact",
      title: "Take a backup, and compact the history",
      why: "Compaction drops old revisions, and keeps the current value of every key. Clients that watch from an old revision have to list again.",
      actions: anyVoter(
        '{ has_alarm NOSPACE || refuse "The cluster reports no NOSPACE alarm."; }',
        "has_no_alarm CORRUPT",
        'mkdir -p -m 700 "$WORK" && etcdctl snapshot save "$WORK/before-compaction-$(date +%Y%m%d-%H%M%S).db"',
        "compact",
      ),
      verify: CHECKS_ITSELF,
      backOut: { text: "A compaction cannot be undone. The backup has the history.", actions: [] },
    },
    {
      id: "defragment",
      title: "Defragment the members, one at a time",
      why:
        "Only this makes the file smaller. A member serves no requests meanwhile, so take the leader last." +
        (learners.length === 0
          ? ""
          : " A learner cannot be defragmented while it runs: [replace it](#replace-a-member)."),
      actions: voters("etcdctl defrag --command-timeout=10m"),
      verify: CHECKS_ITSELF,
      backOut: NOTHING_TO_UNDO,
    },
    {
      id: "raise-quota",
      title: "Raise the quota where it is still too small, one member at a time",
      why:
        "If any member's database still takes more than 90% of the quota, the block doubles `--quota-backend-bytes` and restarts the " +
        "member. Otherwise it changes nothing. etcd suggests at most 8 GiB. `quorum-lab backup size` shows what takes the space." +
        withControlPlane(
          " The host's control plane is restarted with the member, and may not become ready until the alarm is disarmed.",
        ),
      actions: voters(
        `if ! has_room; then\n  can_edit_settings && mkdir -p -m 700 "$WORK" && cp -p "$(settings_file)" ${OLD_SETTINGS} &&\n  ${whileStopped("set_setting quota-backend-bytes $((2 * QUOTA))")}\nfi`,
        start,
      ),
      verify: { expect: `The member has a leader. ${orReadLog(input)}`, actions: [] },
      backOut: {
        text: "Put the old settings back. The cluster then refuses writes again.",
        actions: voters(
          `if [ -e ${OLD_SETTINGS} ]; then\n  ${whileStopped(`put_settings_back ${OLD_SETTINGS} && rm ${OLD_SETTINGS}`)}\nfi`,
          start,
        ),
      },
    },
    {
      id: "disarm",
      title: "Disarm the alarm",
      why: "Granting a lease tests a write without changing a key. **Then find the cause**: check that compaction runs, or the alarm will return.",
      actions: voters(
        `{ has_room || refuse "Repeat the previous step here."; }`,
        "has_no_alarm CORRUPT && etcdctl alarm disarm",
        "etcdctl lease grant 5 && has_no_alarm",
        `rm -f ${OLD_SETTINGS}`,
        withControlPlane(START_CONTROL_PLANE),
      ),
      verify: {
        expect: "All members have equal hashes and one member list.",
        actions: [...anyVoter("retry cluster_is_whole && has_no_alarm"), ...(stopsControlPlane ? [LIST_NODES] : [])],
      },
      backOut: { text: "The new quota cannot be backed out after this step.", actions: [] },
    },
  ];
}
