/** The disks of all members but the first are corrupt. The survivor has newer data than the backup. */
import { list } from "../../drills/checks/verdict.ts";
import { clusterChecks } from "./cluster-checks.ts";
import { corruptMember } from "./corrupt-member.ts";
import { backupKeysCheck, newerKeyCheck, writeNewerKey } from "./data-checks.ts";
import { type ScenarioContext, type ScenarioDefinition, standardCheck } from "./scenario.ts";

export function lostQuorum(context: ScenarioContext): ScenarioDefinition {
  const { source, profile } = context;
  const [survivor, ...lost] = profile.members.map(({ host }) => host);
  return {
    minutes: 25,
    why: "All members but one have lost their data. The survivor has everything, but cannot serve a request without a quorum.",
    task: `The data on ${list(lost)} is corrupt, and etcd does not start there. Recover the cluster from ${survivor}, which has writes that the backup lacks. In the end, every member must vote under its old name, and ${survivor} must be safe to restart.`,
    cause: `The database and the WAL on ${list(lost)} were corrupt.`,
    debrief:
      "`--force-new-cluster` makes the survivor the only member, without losing its data. It must be removed again, or the next restart expels the other members. They rejoin with empty data directories, one at a time.",
    links: [
      "https://etcd.io/docs/v3.6/op-guide/runtime-configuration/#restart-cluster-from-majority-failure",
      "https://etcd.io/docs/v3.6/learning/design-learner/",
    ],
    allow: ["quorum-lost"],
    startsRestored: true,
    async strike(inspector, options) {
      await writeNewerKey(inspector);
      await Promise.all(profile.members.slice(1).map((member) => corruptMember(member, options)));
    },
    checks: [
      ...clusterChecks(context),
      backupKeysCheck(source),
      newerKeyCheck(),
      standardCheck("flag", "The survivor runs without --force-new-cluster, also after its next start", "flag", {
        host: [survivor!],
        flag: "force-new-cluster",
        absent: true,
        persistent: true,
      }),
    ],
  };
}
