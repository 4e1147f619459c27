/** Groups drills by topic for the catalog, and gives the text by which they are found. */
import type { DrillSummary } from "../../core/contract/drills/state.ts";
import { DRILL_TOPICS, type DrillTopic } from "../../core/contract/drills/topics.ts";
import { topicNames } from "../text/catalog.ts";

export interface DrillGroup {
  readonly topic: DrillTopic;
  readonly drills: readonly DrillSummary[];
}

/** Drills keep their order within a topic. Those without a topic come last. */
export function groupByTopic(drills: readonly DrillSummary[]): DrillGroup[] {
  return [...DRILL_TOPICS, "" as const]
    .map((topic) => ({ topic, drills: drills.filter((drill) => drill.topic === topic) }))
    .filter((group) => group.drills.length > 0);
}

export function searchTextOf({ title, name, topic, flavour }: DrillSummary): string {
  return `${title} ${name} ${topicNames[topic]} ${flavour === "kubeadm" ? "kubeadm Kubernetes" : flavour}`;
}
