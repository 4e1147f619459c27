/** Replaces one member while the others keep the quorum. In a rehearsal, that is the last member. */
import {
  isStacked,
  LIST_NODES,
  NODE_NOT_READY,
  START_CONTROL_PLANE,
  START_WITHOUT_WAITING,
  STOP_CONTROL_PLANE,
} from "./control-plane.ts";
import { placesOf } from "./places.ts";
import { JOIN, orReadLog, preflightStep, promote } from "./shared-steps.ts";
import { CHECKS_ITSELF, type ProcedureInput, type Step } from "./step.ts";

const ROLE = "the host of the broken member";

export function replaceMember(input: ProcedureInput): Step[] {
  const { profile } = input;
  const member = profile.members.slice(-1);
  const broken = placesOf(input).chosen(ROLE, member);
  // A member without data can bootstrap an empty cluster, which its host's API server then caches.
  const stacked = isStacked(profile);
  const ifStacked = (command: string): string => (stacked ? command : "");
  const restart =
    profile.learners.length === 0
      ? START_WITHOUT_WAITING
      : `if [[ $ROLES = *control-plane* ]]; then ${START_WITHOUT_WAITING}; fi`;
  return [
    preflightStep(input, ROLE, [member[0]!.host]),
    {
      id: "stop-member",
      title: "Stop the broken member",
      why:
        "The block refuses unless the other members have a quorum without it, and equal data." +
        ifStacked(` It first stops this host's control plane, which may have cached the wrong data. ${NODE_NOT_READY}`),
      actions: broken("is_new_recovery && can_join && is_the_broken_one", ifStacked(STOP_CONTROL_PLANE), "stop_etcd"),
      verify: CHECKS_ITSELF,
      backOut: {
        text: "Start it again, unless the next step has begun.",
        actions: broken("start_etcd", ifStacked(restart)),
      },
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
      why:
        "A `CORRUPT` alarm outlasts the member that caused it. " +
        ifStacked("The block also starts the control plane, and waits until the API server is ready. ") +
        "Once you trust the cluster, delete the old data on this host.",
      actions: broken(
        "all_work",
        'if ask "$VOTERS" alarm list | grep CORRUPT; then ask "$VOTERS" alarm disarm; fi',
        ifStacked(START_CONTROL_PLANE),
        "finish",
      ),
      verify: stacked
        ? { expect: "This host's node becomes `Ready` within a minute.", actions: [LIST_NODES] }
        : CHECKS_ITSELF,
      backOut: { text: "The replacement cannot be backed out after this step.", actions: [] },
    },
  ];
}
