/** The definition of a scenario: the parts of a drill that depend on the user's backup. */
import type { RehearsalSource } from "../../recovery/cluster-profile/index.ts";
import type { ClusterProfile } from "../../contract/rehearsal/state.ts";
import { type ArgsByName, polledKindNamed, type PolledName } from "../../drills/checks/all-kinds.ts";
import { type CheckSpec, observation } from "../../drills/checks/evaluate.ts";
import type { Verdict } from "../../drills/checks/verdict.ts";
import type { Drill } from "../../drills/format/drill.ts";
import type { LabInspector } from "../../drills/run/lab-inspector.ts";
import type { UnattendedOptions } from "../unattended.ts";

/** On the first host, which also stands for the user's workstation. */
export const LAB_BACKUP = "/root/snapshot.db";
/** On every host, for a rehearsal by hand. */
export const LAB_PREFLIGHT = "/root/preflight.sh";
/** Where the runbook expects it. */
export const LAB_ENCRYPTION_CONFIG = "/root/etcd-recovery/encryption-config.yaml";

/** For lost hosts: a copy of /etc/kubernetes, and the ClusterConfiguration that fits the lab. */
export const LAB_SAVED = "/root/kubernetes.tar.gz";
export const LAB_KUBEADM_CONFIG = "/root/lab-kubeadm.yaml";

export interface ScenarioContext {
  readonly source: RehearsalSource;
  /** of the lab */
  readonly profile: ClusterProfile;
  /** The lab's API servers have the user's encryption configuration. */
  readonly encrypts: boolean;
}

export interface ScenarioDefinition extends Pick<
  Drill,
  "minutes" | "why" | "task" | "cause" | "debrief" | "links" | "allow" | "checks"
> {
  /** Whether the members run on the backup's data before the incident. Otherwise they are empty. */
  readonly startsRestored: boolean;
  /** A script for the first host, which runs before `strike`. */
  readonly setup?: string;
  /** Causes the incident in the running cluster. */
  readonly strike?: (inspector: LabInspector, options: UnattendedOptions) => Promise<void>;
}

/** A check of a kind that checks.yaml has. */
export function standardCheck<Name extends PolledName>(
  id: string,
  name: string,
  kind: Name,
  args: ArgsByName[Name],
): CheckSpec {
  return { id, name, kind: polledKindNamed(kind), args, once: false };
}

export function ownCheck(id: string, name: string, evaluate: (inspector: LabInspector) => Promise<Verdict>): CheckSpec {
  return { ...observation(name, (inspector) => evaluate(inspector as LabInspector)), id };
}
