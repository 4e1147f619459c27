/** Makes one member a cluster of its own, and adds the others to it again. In a rehearsal, that is the first member. */
import { startControlPlane, stopControlPlane } from "./control-plane.ts";
import { placesOf } from "./places.ts";
import { clearAlarms, finish, JOIN, orReadLog, preflightStep, promote } from "./shared-steps.ts";
import { CHECKS_ITSELF, NOTHING_TO_UNDO, type ProcedureInput, type Step } from "./step.ts";

const CAN_SURVIVE = "is_new_recovery && quorum_is_lost && can_be_survivor && can_edit_settings";
const IS_ALONE = 'retry works "$CLIENT_URL" && [ "$(voter_count "$CLIENT_URL")" = 1 ]';
const REMOVE_FLAG = 'remove_setting force-new-cluster && has_setting force-new-cluster ""';

export function lostQuorum(input: ProcedureInput): Step[] {
  const { profile } = input;
  const places = placesOf(input);
  const survivor = places.chosen("the survivor", profile.members.slice(0, 1), "voter");
  const rest = [...profile.members.slice(1), ...profile.learners];
  const others = places.chosen("each of the other members", rest);
  return [
    preflightStep(input, "every host that you can reach"),
    {
      id: "choose-survivor",
      title: "Choose the survivor",
      why:
        "Run `can_be_survivor` on each voting member, and **choose the one with the highest revision**. The block changes " +
        "nothing. It refuses a member that is empty, from another cluster or older than the backup. If all are refused, " +
        "follow [Total loss](#total-loss).",
      actions: survivor(CAN_SURVIVE),
      verify: CHECKS_ITSELF,
      backOut: NOTHING_TO_UNDO,
    },
    ...stopControlPlane(input, "Skip hosts that are down."),
    {
      id: "stop-survivor",
      title: "Stop the survivor, and copy its data",
      why: "The copy lets you back out of the steps that follow.",
      actions: survivor(CAN_SURVIVE, "stop_etcd", 'keep_data cp -a && touch "$WORK/survivor"'),
      verify: CHECKS_ITSELF,
      backOut: {
        text: "Return it to the copy, which loses every write since then. The cluster is then as it was before: it has a quorum only if a majority of the members can start.",
        actions: survivor("put_data_back && start_etcd"),
      },
    },
    {
      id: "stop-others",
      title: "Stop the other members",
      why:
        "With their old data, they could form a second cluster. **Keep a host that you cannot reach powered off or " +
        "disconnected until you have run this on it.**",
      actions: others(
        `{ ! works "$CLIENT_URL" 2> /dev/null || accepted quorum || refuse "$NAME has a quorum."; }`,
        '{ [ -e "$WORK/survivor" ] || is_new_recovery; } && stop_etcd',
      ),
      verify: CHECKS_ITSELF,
      backOut: {
        text: "Put their old data and settings back, and start them.",
        actions: others("no_smaller_cluster && put_data_back && start_etcd"),
      },
    },
    {
      id: "force-new-cluster",
      title: "Make the survivor a cluster of one",
      why:
        "`--force-new-cluster` removes all other members and keeps the data. The block then restarts etcd without the flag, " +
        "with which any later start would split the cluster. **If it stops early, paste it again.**",
      actions: survivor(
        '{ [ -e "$WORK/survivor" ] || refuse "$NAME was not chosen as the survivor."; }',
        "others_are_down && stop_etcd",
        "set_setting force-new-cluster true && start_etcd",
        IS_ALONE,
        `stop_etcd && ${REMOVE_FLAG}`,
        `start_etcd && ${IS_ALONE}`,
      ),
      verify: { expect: `etcd serves clients again, without redundancy. ${orReadLog(input)}`, actions: [] },
      backOut: {
        text: "Stop it. Its old membership returns with the copy of its data.",
        actions: survivor("stop_etcd"),
      },
    },
    clearAlarms(survivor),
    {
      id: "add-members",
      title: "Add the other members, one at a time",
      why:
        "Each joins without its old data as a learner, which cannot cost the quorum, and is promoted when it has caught up. " +
        "To try again, run `stop_etcd` and paste the block; if only the promotion timed out, run `retry promote`. A host that is still down can join later.",
      actions: others(...JOIN, promote(input)),
      verify: {
        expect: `All members have equal hashes and one member list. ${orReadLog(input)}`,
        actions: survivor("is_not_forced && retry cluster_is_whole"),
      },
      backOut: {
        text: "Stop them. The survivor then has no quorum, so back out of all earlier steps too.",
        actions: others("stop_etcd"),
      },
    },
    ...startControlPlane(input),
    finish(input, places.members),
  ];
}
