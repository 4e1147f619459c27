/** Which platform a backup is from, as far as the backup and --config show it. */
import type { DetectedPlatform } from "../../../contract/diagnosis/platforms.ts";
import type { Backup } from "../backup.ts";
import type { Settings } from "../../configuration/index.ts";
import type { NodeFacts } from "./nodes.ts";
import { detectVendor } from "./vendor.ts";

export function detectPlatform(
  backup: Backup,
  nodes: readonly NodeFacts[],
  settings: readonly Settings[],
): DetectedPlatform | undefined {
  const detected = detectVendor({ backup, nodes });
  if (detected !== undefined) return { id: detected.vendor, from: detected.from };
  const etcd = settings.find(({ program, startedBy }) => program === "etcd" && startedBy !== undefined);
  if (etcd === undefined) return undefined;
  if (etcd.startedBy!.kind === "unit") return { id: "systemd", from: etcd.source };
  // Other installers have static pods too, and kubeadm's ConfigMap alone does not say that etcd is one.
  const [config] = backup.objects.list("configmaps", { namespace: "kube-system", name: "kubeadm-config" });
  return config && { id: "kubeadm", from: `the ConfigMap kubeadm-config and ${etcd.source}` };
}
