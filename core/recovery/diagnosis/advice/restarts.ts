/** Advice for a member that started outside its cluster's history, and for one that would join such a member. */
import type { FixStep } from "../../../contract/diagnosis/report.ts";
import {
  evidenceStep,
  onlyIf,
  quorumStep,
  replaceSteps,
  restoreSteps,
  type Situation,
} from "../../procedures/index.ts";
import { anotherMember, copyFirst, type Observed, step } from "./common.ts";
import type { Advice } from "./damage.ts";

const NO_JOIN =
  "Do not join other members to this one, and do not wipe their data directories: they may have the only copies of the data.";
const COMPARE = step(
  "Run `quorum-lab diagnose` on copies of the data directories of all members. It shows which of them still have the data.",
);

/** The member is alone in its log, which says nothing about the cluster that it has left. */
const inOldCluster = (situation: Situation): Situation => ({ ...situation, id: undefined, others: undefined });

/** @param whose whose data the members that stay must have */
const checkAndReplace = (situation: Situation, isListed: boolean, whose: string): FixStep[] => [
  quorumStep(situation, whose),
  ...replaceSteps(situation, isListed),
];

export function restartedEmptyAdvice({ situation }: Observed): Advice {
  return {
    dataAtRisk: "yes",
    risk: "This member's earlier keys are gone. They remain only on other members or in a backup, and what clients write now goes to the empty cluster.",
    avoid: [NO_JOIN, "Do not let a scheduled backup of the empty cluster replace your older backups."],
    fix: [
      ...copyFirst(situation),
      step(
        "Unless you meant to start again without data, stop this member and pause scheduled backups. If its --data-dir is wrong or its volume is not mounted, correct that and start it: nothing else is needed.",
      ),
      COMPARE,
      ...onlyIf(
        "If the other members have the data and a quorum",
        checkAndReplace(inOldCluster(situation), true, "the earlier data"),
      ),
      ...onlyIf("If some members have the data, but no quorum", [
        step("Follow the fix that `quorum-lab diagnose` gives for their data directories."),
      ]),
      ...onlyIf("If no member has the data", restoreSteps(inOldCluster(situation))),
    ],
    drill: "restore-three-members",
  };
}

const REMOVE_FLAG = step(
  "Remove --force-new-cluster from the member's flags, its configuration file and its environment (ETCD_FORCE_NEW_CLUSTER).",
);

export function splitAdvice({ situation }: Observed): Advice {
  return {
    dataAtRisk: "yes",
    risk: "The forced member may lack writes that the others had acknowledged, and both sides may have accepted writes since.",
    avoid: [
      "Do not wipe the members that are now rejected as removed before you have compared their data with this member's.",
      "Do not trust the cluster ID: both sides have the same one.",
    ],
    fix: [
      step("Keep clients away from all members, and copy the data directory of each."),
      ...copyFirst(situation),
      REMOVE_FLAG,
      step("Run `quorum-lab diagnose` on the copies, and decide which side has the data that you need."),
      ...onlyIf("To keep the other members' data", [
        step("Stop the forced member first, because it makes the others exit. Then start the others."),
        ...checkAndReplace(inOldCluster(situation), true, "the data that you keep"),
      ]),
      ...onlyIf("To keep the forced member's data", [
        step(
          "Stop all other members. Do the next steps for each of them in turn; OTHER_CLIENT_URLS is the client URL of the forced member.",
        ),
        ...checkAndReplace(anotherMember(situation), false, "the data that you keep"),
      ]),
    ],
    drill: "split-brain",
  };
}

export function forcedAgainAdvice({ situation }: Observed): Advice {
  return {
    dataAtRisk: "unknown",
    risk: "The member keeps its own data, but a member that it dropped may have had newer writes.",
    avoid: ["Do not add members or restart this one while the flag is set: the next start drops them again."],
    fix: [
      ...copyFirst(situation),
      REMOVE_FLAG,
      evidenceStep("members", situation.platform),
      step(
        "If a member is missing from the list, run `quorum-lab diagnose` on the data directories of all members before you add it again.",
      ),
    ],
    drill: "lost-quorum",
  };
}

/** On kubeadm, this is what the other hosts log after the first has restarted empty. */
export function joinsSingleMemberAdvice({ situation }: Observed, joining: Advice): Advice {
  return {
    dataAtRisk: "unknown",
    risk: "This member has no data. If the only member of that cluster lost its data too, it has restarted as an empty cluster, with the same IDs as before.",
    avoid: ["Do not join that cluster before you have seen that it has your data."],
    fix: [
      step(
        "Find out whether the member in the error has your data: run `quorum-lab diagnose` on its current and previous logs, and look for your keys in it.",
      ),
      ...onlyIf("If it has the data", joining.fix),
      ...onlyIf("If no member has the data", restoreSteps(inOldCluster(situation))),
    ],
    drill: joining.drill,
  };
}
