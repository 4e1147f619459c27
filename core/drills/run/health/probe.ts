/** What the probes of the health check may see and do in a lab. */
import type { KubeClient } from "../../../kubernetes/client/kube-client.ts";
import type { ClusterInspector } from "../../checks/cluster-inspector.ts";
import type { Verdict } from "../../checks/verdict.ts";

export interface ProbedLab {
  readonly inspector: ClusterInspector;
  /** The hosts that should run an API server; none in a drill without Kubernetes. */
  readonly controlPlanes: readonly string[];
  /** Whether the control plane runs as static pods. */
  readonly isKubeadm: boolean;
  /** The units that were enabled at the start of the attempt. */
  readonly enabledUnits: readonly { readonly host: string; readonly name: string }[];
  /** The highest revision that clients had seen at the start of the attempt; 0 if there was no cluster. */
  readonly seenRevision: number;
  /** A client of the host's own API server. @throws Error if none is listening */
  api(host: string): Pick<KubeClient, "call" | "find">;
  turnApiserver(host: string, on: boolean): Promise<void>;
  /** The host's directory with etcd's data; undefined if it has none. */
  dataDirectory(host: string): string | undefined;
  /**
   * Repeats an observation until it passes, or until nothing in the lab can make it pass. An error counts as a failure.
   * @param lags it depends on background work, such as a controller's, and so gets the full time
   */
  until(observe: () => Promise<Verdict>, lags?: boolean): Promise<Verdict>;
}

/** @returns undefined if this part does not apply to the lab */
export type Probe = (lab: ProbedLab) => Promise<Verdict | undefined>;
