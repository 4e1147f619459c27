/** Every member has lost its data, and has started again as an empty cluster. */
import { formatCount } from "../../base/text/numbers.ts";
import type { CheckSpec } from "../../drills/checks/evaluate.ts";
import { processOf } from "../../drills/checks/processes.ts";
import { bad, good } from "../../drills/checks/verdict.ts";
import { clusterChecks } from "./cluster-checks.ts";
import { backupKeysCheck, bumpedCheck, revisionSeen } from "./data-checks.ts";
import { LAB_BACKUP, ownCheck, type ScenarioContext, type ScenarioDefinition, standardCheck } from "./scenario.ts";

const COMPONENTS = ["kube-controller-manager", "kube-scheduler", "kubelet"];

export function totalLoss(context: ScenarioContext): ScenarioDefinition {
  const { source, profile } = context;
  const { revision } = source.check.backup;
  const seen = revisionSeen(source);
  const hasKubernetes = profile.controlPlane !== null;
  return {
    minutes: 20,
    why: "The data directories of all members are gone, and etcd has started again as an empty cluster. Only the backup is left.",
    task: [
      `Restore every member from \`${LAB_BACKUP}\` on m1, as one cluster.`,
      `Clients had seen revisions up to ${formatCount(seen)}, and the backup ends at ${formatCount(revision)}. A client that resumes a watch must get an error, and not miss the rollback.`,
      ...(hasKubernetes
        ? [
            "No API server may be running when etcd first starts on the restored data. Afterward, the API servers must be ready, and the controller managers, schedulers and kubelets must have been restarted.",
          ]
        : []),
    ].join(" "),
    cause:
      "All data directories were lost. With its original flags and no data, etcd bootstraps a new, empty cluster that reports itself healthy.",
    debrief:
      "Every member is restored from the same file, with the same member list and token. Everything that was written after the backup is lost. The revision bump and the compaction make clients list again, instead of keeping objects that no longer exist.",
    links: ["https://etcd.io/docs/v3.6/op-guide/recovery/"],
    // The data that is there has no value.
    allow: ["quorum-lost", "last-data-deleted"],
    startsRestored: false,
    checks: [
      standardCheck(
        "restored",
        hasKubernetes ? "Every member was restored while no API server was running" : "Every member was restored",
        "restored",
        { hosts: "all", "apiserver-stopped": hasKubernetes },
      ),
      ...clusterChecks(context),
      backupKeysCheck(source),
      bumpedCheck(seen),
      ...(hasKubernetes ? [restartedCheck()] : []),
    ],
  };
}

function restartedCheck(): CheckSpec {
  /** When etcd was first seen running on each restored data directory. */
  const firstStart = new Map<string, number>();
  return ownCheck(
    "restarts",
    "Controller managers, schedulers and kubelets were restarted afterward",
    async (inspector) => {
      const times = inspector.hosts.flatMap((host) => {
        const starts = inspector.starts(host);
        const data = starts.at(-1)?.data;
        const running = processOf(inspector, host, "etcd");
        if (data === undefined || running === undefined || starts.some((one) => one.initial && one.data === data))
          return [];
        if (!firstStart.has(data)) firstStart.set(data, running.startedAt);
        return firstStart.get(data)!;
      });
      if (times.length === 0) return bad("no member runs on restored data yet");
      for (const host of inspector.hosts)
        for (const program of COMPONENTS) {
          const running = processOf(inspector, host, program);
          if (running === undefined) return bad(`${program} is not running on ${host}`);
          if (running.startedAt < Math.min(...times))
            return bad(
              `${program} on ${host} has been running since before the restore, and has cached the old objects`,
            );
        }
      return good("all of them started after the restore");
    },
  );
}
