/** Strings of "What does this survive?". They load with the tab. The lab writes the answer and the reasons. */
import type { Effects, Outcome, SurvivalRow } from "../../core/contract/survival/state.ts";

type Labels = Readonly<Record<keyof Effects, Readonly<Record<Outcome, string>>>>;

const unknown = "Not known";
const unchecked = "Not checked";

export const survivalText = {
  loading: "Reading the cluster's layout...",
  failed: (why: string) => `Could not read the cluster's layout: ${why}`,
  past: "Not available in a recording",
  pastHint: "The table needs the configuration of a running lab, which a recording does not store.",
  concealed: "Not available while the drill hides its faults",
  concealedHint: "A correct table would give away the cause that you are looking for.",
  table: "Predicted effects of losing each host and zone",
  lost: "If this is lost",
  columns: { writes: "etcd writes", reads: "etcd reads", api: "Kubernetes API" },
  copy: "Copy as Markdown",
  tryIt: "Try it",
  zone: "Zone",
  subject: ({ kind, name }: SurvivalRow) => (kind === "zone" ? `zone ${name}` : name),
  prediction: "Predicted",
  observation: "Observed now",
  probing: "Probing...",
  predicted: {
    writes: { continues: "Continue", partial: "Partly", stops: "Stop", unknown },
    reads: { continues: "Continue", partial: "Serializable only", stops: "Stop", unknown },
    api: { continues: "Continues", partial: "Partly", stops: "Stops", unknown },
  } satisfies Labels,
  observed: {
    writes: { continues: "Succeed", partial: "Partly", stops: "Fail", unknown: unchecked },
    reads: { continues: "Succeed", partial: "Serializable only", stops: "Fail", unknown: unchecked },
    api: { continues: "Responds", partial: "Partly", stops: "Fails", unknown: unchecked },
  } satisfies Labels,
  otherTrial: "Power on the other hosts first",
  alreadyOff: "Already powered off",
  trying: "The predictions are those from before the power-off.",
  recovering: "The predictions are those from before the power-off, until the cluster has recovered.",
  scope:
    "Each row predicts the state after any election and failover, during which requests can fail. Latency is not counted.",
} as const;
