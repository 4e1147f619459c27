/** Inputs for runbooks in tests. */
import type { BackupFile } from "../../../core/contract/backups/report.ts";
import type { ClusterProfile, MemberProfile } from "../../../core/contract/rehearsal/state.ts";
import type { BackupFacts } from "../../../core/recovery/runbook/procedure/step.ts";
import type { RunbookInput } from "../../../core/recovery/runbook/markdown/index.ts";
import { ipv4 } from "./host-files.ts";

const PKI = "/etc/pki";

/** Means something to bash, sed, systemd, YAML, the kubelet and Markdown. */
export const ODD_NAME = 'it\'s "b" $(touch x) ```y` $$ ${z} !! %i \\1 & | # <i>[a](b) *é*';

/** The second has an odd name. */
export function members(change: (index: number) => Partial<MemberProfile> = () => ({})): MemberProfile[] {
  return [0, 1, 2].map((index) => ({
    name: index === 1 ? ODD_NAME : `cp${index + 1}`,
    host: `cp${index + 1}`,
    peerUrls: [`https://${ipv4(index)}:2380`],
    clientUrl: `https://${ipv4(index)}:2379`,
    dataDir: "/var/lib/etcd",
    walDir: "",
    tls: { ca: `${PKI}/ca.crt`, cert: `${PKI}/host.crt`, key: `${PKI}/host.key` },
    ...change(index),
  }));
}

export function runbookInput(
  profile: Partial<ClusterProfile> = {},
  file: Partial<BackupFile> = {},
  backup: Partial<BackupFacts> = {},
): RunbookInput {
  const facts: BackupFacts = {
    file: {
      name: "snapshot.db",
      bytes: 1,
      modifiedAt: "2026-01-01T00:00:00Z",
      kind: "snapshot",
      containers: [],
      entry: "",
      ...file,
    },
    hasDigest: true,
    revision: 2977,
    bytes: 3_200_000,
    alarms: [],
    authEnabled: false,
    encrypted: false,
    ...backup,
  };
  return {
    profile: {
      distribution: "kubeadm",
      etcdVersion: "3.6",
      members: members(),
      service: { form: "manifest", path: "/etc/kubernetes/manifests/etcd.yaml" },
      flags: {},
      controlPlane: { form: "static-pods", hosts: ["cp1", "cp2", "cp3"], prefix: "/registry" },
      learners: [],
      unsupportedLayout: "",
      identity: { uid: "", memberIds: [] },
      dependents: [],
      conflicts: [],
      sources: [],
      assumptions: [],
      ...profile,
    },
    backup: facts,
    profileOptions: [],
    namespace: "legacy",
    check: {
      restores: true,
      verdict: "Will restore.",
      keep: ["the cluster's PKI (CAs and service account key)"],
      findings: [],
      backup: {
        file: facts.file,
        digest: "valid",
        etcdVersion: "3.6",
        revision: facts.revision,
        compactRevision: 0,
        keys: 1,
        databaseBytes: facts.bytes,
        prefixes: ["/registry"],
        damaged: false,
      },
    },
    results: [],
    labDifferences: [],
    writtenAt: Date.UTC(2026, 0, 2),
    version: "1.0.0",
  };
}
