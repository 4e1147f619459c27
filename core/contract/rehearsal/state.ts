/**
 * The rehearsal of a recovery from a user's own backup. `quorum-lab backup rehearse --json` prints these types, so their
 * field names are a public interface. None of them contains a secret.
 */

import type { BackupSummary } from "../backups/report.ts";
import type { Distribution } from "../diagnosis/distributions.ts";

export const SCENARIOS = [
  "total-loss",
  "lost-quorum",
  "deleted-namespace",
  "replace-member",
  "nospace",
  "expired-certificates",
  "lost-hosts",
] as const;
export type Scenario = (typeof SCENARIOS)[number];

/** The name of the drill that a scenario becomes. */
export const drillNameOf = (scenario: Scenario): string => `rehearsal-${scenario}`;

export const RUNBOOK_HEADING = "# etcd recovery runbook";
/** The first line of the preflight, by which an earlier file is recognized. */
export const PREFLIGHT_HEADING = "# The preflight of an etcd recovery runbook, written by Quorum Lab.";

export const SCENARIO_TITLES: Readonly<Record<Scenario, string>> = {
  "total-loss": "Total loss",
  "lost-quorum": "Lost quorum",
  "deleted-namespace": "Deleted namespace",
  "replace-member": "Replace a member",
  nospace: "NOSPACE",
  "expired-certificates": "Expired certificates",
  "lost-hosts": "Lost hosts",
};

export interface TlsFiles {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

/**
 * Paths are absolute and normalized. No text has a control character, and a name has no comma or equals sign. Any other
 * character can occur, because the values come from the backup.
 */
export interface MemberProfile {
  /** --name */
  readonly name: string;
  /** the host name or address to log in to; it does not begin with a dash */
  readonly host: string;
  readonly peerUrls: readonly string[];
  readonly clientUrl: string;
  readonly dataDir: string;
  /** "" if the WAL is in the data directory */
  readonly walDir: string;
  /** what etcdctl uses on this host; null without TLS */
  readonly tls: TlsFiles | null;
}

/** How etcd is started on every member, and the file that has its settings. */
export type EtcdService =
  | { readonly form: "manifest"; readonly path: string }
  | {
      /** flags: in the ExecStart of `path`. environment: ETCD_ variables. yaml: the file of --config-file. */
      readonly form: "flags" | "environment" | "yaml";
      readonly path: string;
      /** without ".service" */
      readonly unit: string;
      /** the owner of the data directory; "" for root */
      readonly user: string;
    };

export interface ControlPlaneProfile {
  /** static-pods: manifests in /etc/kubernetes/manifests. units: kube-apiserver.service and so on. */
  readonly form: "static-pods" | "units";
  /** not those of the members if etcd is external */
  readonly hosts: readonly string[];
  /** --etcd-prefix */
  readonly prefix: string;
}

/** A client that acts on an outage or a rollback of etcd, and should be paused first. */
export interface Dependent {
  readonly kind: "patroni" | "cluster-api";
  /** Patroni's scope, or the name of a Cluster object */
  readonly name: string;
  /** Patroni's key prefix, such as "/service", or the Cluster's namespace */
  readonly namespace: string;
}

/** What tells this cluster's database from another's. A snapshot does not store the cluster ID. */
export interface ClusterIdentity {
  /** of the namespace kube-system; "" if the backup lacks it, or does not store it as plain text */
  readonly uid: string;
  /** in hexadecimal, as the backup's member list has them */
  readonly memberIds: readonly string[];
}

/** What a vendor's procedure needs to know. A fact is missing if it is unknown, or not of that vendor. */
export interface VendorFacts {
  /** K3s, RKE2: the servers' `data-dir` */
  readonly dataDir?: string;
  /** K3s, RKE2: Rancher manages the cluster, and may have provisioned it */
  readonly hasRancher?: boolean;
  /** K3s, RKE2, kOps: with or without etcd; `address` is "" if the node has none */
  readonly controlPlaneNodes?: readonly { readonly name: string; readonly address: string }[];
  /** OpenShift: "4.18.3" */
  readonly release?: string;
  /** k0s: from the k0s.yaml in the archive */
  readonly peerAddress?: string;
}

/** From the ConfigMap kubeadm-config. */
export interface KubeadmFacts {
  /** of Kubernetes: "v1.36.8" */
  readonly version: string;
  /** `controlPlaneEndpoint`; "" if the cluster has none */
  readonly endpoint: string;
  readonly certificatesDir: string;
  /** from the controller managers' pods: the hosts have no ca.key */
  readonly hasExternalCa: boolean;
}

/** The user's cluster, as far as the backup and the configuration files show it. */
export interface ClusterProfile {
  readonly distribution: Distribution;
  /** "3.5.16", or "3.5" if the patch version is not known */
  readonly etcdVersion: string;
  /** the voting members */
  readonly members: readonly MemberProfile[];
  /** The lab leaves them out. */
  readonly learners: readonly MemberProfile[];
  readonly service: EtcdService;
  /** how etcd runs, such as "a StatefulSet", if the runbook has no commands for that; otherwise "" */
  readonly unsupportedLayout: string;
  readonly identity: ClusterIdentity;
  readonly dependents: readonly Dependent[];
  /** etcd's tuning flags, such as its quota and timeouts, by name without dashes */
  readonly flags: Readonly<Record<string, string>>;
  /** null for an etcd without Kubernetes */
  readonly controlPlane: ControlPlaneProfile | null;
  /** only for a distribution that manages etcd itself */
  readonly vendor?: VendorFacts;
  /** only if the backup has kubeadm's configurations of the cluster and of the kubelets */
  readonly kubeadm?: KubeadmFacts;
  /** what was taken from where, a sentence each */
  readonly sources: readonly string[];
  /** where the evidence disagreed and which source was used, a sentence each */
  readonly conflicts: readonly string[];
  /** what had to be assumed, a sentence each */
  readonly assumptions: readonly string[];
}

/** @param layout as `ClusterProfile.unsupportedLayout` */
export const unsupportedLayoutNotice = (layout: string): string =>
  `This etcd runs as ${layout}, for which the runbook has general guidance but no commands. The lab tests only that the data restores.`;

export interface StepResult {
  readonly id: string;
  readonly title: string;
  /** in the lab, including the verification */
  readonly seconds: number;
  /** why it failed; otherwise "" */
  readonly problem: string;
}

export interface ScenarioResult {
  readonly scenario: Scenario;
  /** auto: the runbook's commands were run. manual: the user typed their own. */
  readonly mode: "auto" | "manual";
  readonly passed: boolean;
  /** 0 to 100 */
  readonly points: number;
  readonly seconds: number;
  /** RFC 3339 */
  readonly finishedAt: string;
  /** empty for a manual rehearsal */
  readonly steps: readonly StepResult[];
  readonly checks: readonly {
    readonly id: string;
    readonly name: string;
    readonly passed: boolean;
    readonly reason: string;
  }[];
}

export interface RehearsalReport {
  readonly passed: boolean;
  readonly backup: BackupSummary;
  readonly cluster: ClusterProfile;
  /** how the lab differed from the cluster, a sentence each */
  readonly labDifferences: readonly string[];
  readonly scenarios: readonly ScenarioResult[];
  readonly skipped: readonly { readonly scenario: Scenario; readonly reason: string }[];
  /** their IDs in the library */
  readonly keptLabs: readonly string[];
}
