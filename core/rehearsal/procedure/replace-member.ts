/** Replaces one member while the others keep the quorum. In a rehearsal, that is the last member. */
import { isStacked, START_CONTROL_PLANE, STOP_CONTROL_PLANE } from "./control-plane.ts";
import { placesOf } from "./places.ts";
import { JOIN, orReadLog, preflightStep, promote } from "./shared-steps.ts";
import { CHECKS_ITSELF, NOTHING_TO_UNDO, type ProcedureInput, type Step } from "./step.ts";

const ROLE = "the host of the broken member";

export function replaceMember(input: ProcedureInput): Step[] {
  const { profile } = input;
  const member = profile.members.slice(-1);
  const broken = placesOf(input).chosen(ROLE, member);
  // A member without data can bootstrap an empty cluster, which its host's API server then caches.
  const [stop, start] = isStacked(profile)
    ? [STOP_CONTROL_PLANE, START_CONTROL_PLANE].map((command) =>
        profile.learners.length === 0 ? command : `if [[ $ROLES = *control-plane ]]; then ${command}; fi`,
      )
    : ["", ""];
  return [
    preflightStep(input, ROLE, [member[0]!.host]),
    {
      id: "stop-member",
      title: "Stop the broken member",
      why:
        "The block refuses unless the other members have a quorum without it, and equal data." +
        (stop === "" ? "" : " It also stops this host's control plane, which may have cached the wrong data."),
      actions: broken("is_new_recovery && can_join && is_the_broken_one", "stop_etcd", stop!),
      verify: CHECKS_ITSELF,
      backOut: { text: "Start it again, unless the next step has begun.", actions: broken("start_etcd", start!) },
    },
    {
      id: "add-member",
      title: "Remove it, and add it again as a learner",
      why: "It starts without its old data, which is moved aside. A learner does not vote, so a mistake cannot cost the quorum.",
      actions: broken(...JOIN),
      verify: { expect: `It is listed as \`started\`. ${orReadLog(input)}`, actions: [] },
      backOut: {
        text: "**The old member cannot return**, because etcd never accepts a removed member again. This stops and removes the new one. The others keep working, and you can repeat this step.",
        actions: broken("others_have_quorum && stop_etcd && retry leave"),
      },
    },
    {
      id: "promote-member",
      title: "Promote it",
      why: "etcd refuses until the learner has caught up. With a large database, paste the block again.",
      actions: broken("others_have_quorum", promote(input)),
      verify: {
        expect: "All members have equal hashes and one member list.",
        actions: broken("retry cluster_is_whole"),
      },
      backOut: { text: "A voting member cannot become a learner again. Back out of the previous step.", actions: [] },
    },
    {
      id: "finish",
      title: "Finish",
      why: "A `CORRUPT` alarm outlasts the member that caused it. Once you trust the cluster, delete the old data on this host.",
      actions: broken(
        "all_work",
        'if ask "$VOTERS" alarm list | grep CORRUPT; then ask "$VOTERS" alarm disarm; fi',
        start!,
        "finish",
      ),
      verify: CHECKS_ITSELF,
      backOut: NOTHING_TO_UNDO,
    },
  ];
}
