/**
 * Makes a new lab resemble the user's cluster.
 *
 * Open the lab with the plan's shape, in a subdirectory of `LabCatalog.temporaryDirectory`, and call `configure` before
 * `start`. To keep it, close it and pass its directory and its real etcd to `LabCatalog.adopt`.
 */
import { BackupError } from "../../recovery/etcd-files/index.ts";
import { ETCD_RELEASES, minorOf } from "../../base/platform/etcd-versions.ts";
import { plural } from "../../base/text/numbers.ts";
import {
  HOSTS_MAX,
  type LabEtcd,
  type LabShape,
  normalizeShape,
  PLAIN_SHAPE,
  type RealEtcdRelease,
} from "../../contract/labs/state.ts";
import type { ClusterProfile, ControlPlaneProfile } from "../../contract/rehearsal/state.ts";
import { DISTRIBUTION_NAMES, isVendor } from "../../contract/diagnosis/distributions.ts";
import { EncryptionConfigError, parseEncryptionConfig } from "../../kubernetes/server/storage/encryption-config.ts";
import type { Lab } from "../../lab/index.ts";
import { rebuiltProfile } from "./empty-hosts.ts";
import { configureHost } from "./host-configuration.ts";
import { layoutOf } from "./layout.ts";
import { tuningFor } from "./tuning-flags.ts";
import type { Settings } from "./unit-files.ts";

export interface LabPlanInput {
  readonly profile: ClusterProfile;
  readonly databaseBytes: number;
  /** undefined: the built-in etcd */
  readonly realEtcd: RealEtcdRelease | undefined;
  /** the text of the user's EncryptionConfiguration, for the lab's API servers */
  readonly encryptionConfig: string | undefined;
}

export interface LabPlan {
  /** One host for each member, in the same order. */
  readonly shape: LabShape;
  /** How the lab differs from the cluster, a sentence each. */
  readonly differences: readonly string[];
  /**
   * Configures the hosts of a new lab of that shape, which has not been started. When it starts, it is an empty cluster.
   * @param overrides etcd flags that replace those of the cluster
   * @returns the profile of the lab: the user's names and paths, with the lab's hosts, addresses and certificates
   */
  configure(lab: Lab, overrides?: Settings): ClusterProfile;
  /** The API servers get the user's encryption configuration. */
  readonly encrypts: boolean;
  /** The profile of a lab of empty hosts, once they have been made a kubeadm cluster. */
  rebuilt(lab: Lab): ClusterProfile;
}

type Note = (difference: string) => void;

/** @throws BackupError if no lab can run the data */
export function planLab({ profile, databaseBytes, realEtcd, encryptionConfig }: LabPlanInput): LabPlan {
  if (profile.members.length === 0) throw new BackupError("invalid", "the cluster has no voting member");
  const differences = new Set<string>();
  const note: Note = (difference) => void differences.add(difference);
  const { etcd, version } = versionFor(profile.etcdVersion, realEtcd, note);
  const controlPlane = controlPlaneFor(profile, note);
  const flavour = profile.service.form === "manifest" || controlPlane?.form === "static-pods" ? "kubeadm" : "systemd";
  const distribution = isVendor(profile.distribution) ? flavour : profile.distribution;
  if (isVendor(profile.distribution))
    note(
      `The lab runs etcd as ${flavour} would, and has none of the tools of ${DISTRIBUTION_NAMES[profile.distribution]}.`,
    );
  if (profile.members.length > HOSTS_MAX)
    note(`The lab has only the first ${HOSTS_MAX} of ${profile.members.length} members.`);
  if (profile.learners.length > 0)
    note(`The lab leaves out the cluster's ${plural(profile.learners.length, "learner")}.`);
  if (profile.members.some(({ tls }) => tls === null)) note("The lab uses mutual TLS, although the cluster does not.");
  const { service, members } = layoutOf({ ...profile, members: profile.members.slice(0, HOSTS_MAX) }, flavour, note);
  const tuning = tuningFor(profile.flags, version, databaseBytes);
  tuning.differences.forEach(note);
  const encryption = controlPlane === null ? undefined : usableEncryption(encryptionConfig, note);

  const configure = (lab: Lab, overrides: Settings = {}): ClusterProfile => {
    const flags = { ...tuning.flags, ...overrides };
    const placed = members.map((member, at) => {
      const host = lab.hosts[at]!;
      return { ...member, host: host.name, peerUrls: [host.view().peerUrl] };
    });
    const initialCluster = placed.map(({ name, peerUrls }) => `${name}=${peerUrls.join()}`).join(",");
    const common = { service, initialCluster, tuning: flags, controlPlane, encryptionConfig: encryption };
    for (const member of placed) configureHost(lab.machine(member.host), { ...common, member });
    return {
      distribution,
      etcdVersion: version,
      members: placed.map((member) => ({ ...member, clientUrl: lab.machine(member.host).clientUrl })),
      service,
      flags,
      controlPlane: controlPlane && { ...controlPlane, hosts: placed.map(({ host }) => host) },
      learners: [],
      unsupportedLayout: "",
      identity: profile.identity,
      dependents: [],
      conflicts: [],
      sources: [],
      assumptions: [],
    };
  };
  const kubernetes = controlPlane !== null;
  return {
    shape: normalizeShape({
      ...PLAIN_SHAPE,
      voters: members.length,
      tls: true,
      etcd,
      flavour,
      kubernetes,
      rehearsal: true,
    }),
    differences: [...differences],
    configure,
    encrypts: encryption !== undefined,
    rebuilt: (lab) => rebuiltProfile(lab, { ...profile, etcdVersion: version, flags: tuning.flags }),
  };
}

/** Comparable: 306 for "3.6.4", and NaN if the version is not known. */
function rankOf(version: string): number {
  const [, major, minor] = /^(\d+)\.(\d+)/.exec(version) ?? [];
  return Number(major) * 100 + Number(minor);
}

/** @throws BackupError */
function versionFor(
  cluster: string,
  real: RealEtcdRelease | undefined,
  note: Note,
): { readonly etcd: LabEtcd; readonly version: string } {
  const etcd = rankOf(real?.version ?? cluster) >= rankOf("3.7") ? "3.7" : "3.6";
  const version = real?.version ?? ETCD_RELEASES[etcd];
  if (rankOf(cluster) > rankOf(version))
    throw real === undefined
      ? new BackupError("unsupported", `this backup is of etcd ${cluster}, and a lab runs etcd 3.6 or 3.7`)
      : new BackupError(
          "invalid",
          `this backup is of etcd ${cluster}, which the older etcd ${version} in ${real.directory} cannot run: choose ${minorOf(cluster)} or later`,
        );
  const theirs = cluster === "" ? "" : `; the cluster runs etcd ${cluster}`;
  if (real === undefined) note(`The lab runs its built-in etcd, which emulates ${version}${theirs}.`);
  else if (version !== cluster && minorOf(version) !== cluster) note(`The lab runs etcd ${version}${theirs}.`);
  return { etcd, version };
}

function controlPlaneFor(
  { controlPlane, service, members }: ClusterProfile,
  note: Note,
): Omit<ControlPlaneProfile, "hosts"> | null {
  if (controlPlane === null) return null;
  const [own, others] = [new Set(members.map(({ host }) => host)), new Set(controlPlane.hosts)];
  if (own.size !== others.size || [...others].some((host) => !own.has(host)))
    note("The lab runs the control plane on the hosts of the etcd members, unlike the cluster.");
  const form = service.form === "manifest" ? "static-pods" : controlPlane.form;
  if (form !== controlPlane.form)
    note("The lab runs the control plane as static pods, like etcd, and not as systemd units.");
  note(
    "The lab's controller manager and scheduler do nothing, its kubelets register no nodes, and its API servers call no webhooks, so that the objects do not change.",
  );
  return { form, prefix: controlPlane.prefix };
}

function usableEncryption(text: string | undefined, note: Note): string | undefined {
  if (text === undefined) return undefined;
  try {
    parseEncryptionConfig(text);
    return text;
  } catch (error) {
    if (!(error instanceof EncryptionConfigError)) throw error;
    // The error's message may quote a key.
    note(
      "The lab's API servers cannot read encrypted objects, because they need a valid encryption configuration without a KMS provider.",
    );
    return undefined;
  }
}
