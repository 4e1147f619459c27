/** Jobs and cron jobs. Notation: define.ts. */
import { type Api, resourcesOf } from "./api.ts";
import { define } from "./define.ts";

const batch = define(
  "batch",
  `
message CronJob ; Creates jobs on a schedule.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec batch.CronJobSpec ! required ; The desired state.
3 status batch.CronJobStatus ! ; The observed state, populated by the system.

message CronJobSpec ; The specification of a cron job.
1 schedule string ! required ; The schedule, in cron format.
2 startingDeadlineSeconds int64 *
3 concurrencyPolicy string
4 suspend bool * ; Whether it is suspended.
5 jobTemplate batch.JobTemplateSpec ! required
6 successfulJobsHistoryLimit int32 *
7 failedJobsHistoryLimit int32 *
8 timeZone string *

message CronJobStatus
1 active []core.ObjectReference ; How many are running.
4 lastScheduleTime Time *
5 lastSuccessfulTime Time *

message Job ; Runs pods until enough have succeeded.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec batch.JobSpec ! ; The desired state.
3 status batch.JobStatus ! ; The observed state, populated by the system.

message JobCondition
1 type string ! required ; The type.
2 status string ! required ; The status.
3 lastProbeTime Time ! ; When the condition was last probed.
4 lastTransitionTime Time ! ; The time of the last status change.
5 reason string ; A machine-readable reason.
6 message string ; A human-readable message.

message JobSpec ; The specification of a job.
1 parallelism int32 * ; The maximum number of pods that run at the same time.
2 completions int32 * ; The number of pods that must succeed.
3 activeDeadlineSeconds int64 * ; Seconds after which it is terminated.
4 selector meta.LabelSelector * ; The selector for the objects that this applies to.
5 manualSelector bool *
6 template core.PodTemplateSpec ! required ; The template that pods are created from.
7 backoffLimit int32 * ; The number of retries before the job is marked as failed.
8 ttlSecondsAfterFinished int32 *
9 completionMode string *
10 suspend bool * ; Whether it is suspended.
11 podFailurePolicy batch.PodFailurePolicy *
12 backoffLimitPerIndex int32 *
13 maxFailedIndexes int32 *
14 podReplacementPolicy string *
15 managedBy string *
16 successPolicy batch.SuccessPolicy *

message JobStatus ; The observed state of a job.
1 conditions []batch.JobCondition patch=merge:type ; The current conditions, each True, False or Unknown.
2 startTime Time * ; The start time.
3 completionTime Time *
4 active int32 ; How many are running.
5 succeeded int32 ; How many succeeded.
6 failed int32 ; How many failed.
7 completedIndexes string
8 uncountedTerminatedPods batch.UncountedTerminatedPods *
9 ready int32 * ; Whether it is ready.
10 failedIndexes string *
11 terminating int32 *

message JobTemplateSpec
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec batch.JobSpec ! ; The desired state.

message PodFailurePolicy
1 rules []batch.PodFailurePolicyRule ! required ; The rules.

message PodFailurePolicyOnExitCodesRequirement
1 containerName string *
2 operator string ! required ; How key and values are compared.
3 values []int32 ! required list=set ; The values compared with.

message PodFailurePolicyOnPodConditionsPattern
1 type string ! required ; The type.
2 status string ! ; The status.

message PodFailurePolicyRule
1 action string ! required
2 onExitCodes batch.PodFailurePolicyOnExitCodesRequirement *
3 onPodConditions []batch.PodFailurePolicyOnPodConditionsPattern

message SuccessPolicy
1 rules []batch.SuccessPolicyRule ! required ; The rules.

message SuccessPolicyRule
1 succeededIndexes string *
2 succeededCount int32 *

message UncountedTerminatedPods
1 succeeded []string list=set ; How many succeeded.
2 failed []string list=set ; How many failed.
`,
);

export const apis: readonly Api[] = [
  {
    group: "batch",
    version: "v1",
    package: "batch",
    at: 6,
    messages: batch,
    resources: resourcesOf("batch", "v1", {
      CronJob: { short: ["cj"], categories: ["all"], status: true },
      Job: { categories: ["all"], status: true },
    }),
  },
];
