/** Upgrades the static Pods of one control-plane node one at a time. If one fails, all but an upgraded etcd are rolled back. */
import { compareReleases } from "../../../base/platform/kubernetes-versions.ts";
import { isReady } from "../../../kubernetes/server/objects/conditions.ts";
import { type Api, SYSTEM } from "../cluster/api.ts";
import { durationMs, kubeadmHas, KUBERNETES_DIRECTORY, type Plan } from "../configuration.ts";
import { COMPONENTS, manifestOf, manifestPath, ownManifest, type StaticPodName } from "../files/manifests.ts";
import { certificateOf, renewalTargets, renew } from "../files/renewal.ts";
import { writeManifest } from "../kubelet.ts";
import { isFailure, KubeadmError, type KubeadmHost } from "../host.ts";
import { patched } from "../files/patches.ts";
import { imagesOf, tagOf } from "../images.ts";
import { imageIn } from "./known-cluster.ts";

const CERTIFICATES: Readonly<Record<StaticPodName, readonly string[]>> = {
  etcd: ["etcd-server", "etcd-peer", "etcd-healthcheck-client"],
  "kube-apiserver": ["apiserver", "apiserver-kubelet-client", "front-proxy-client", "apiserver-etcd-client"],
  "kube-controller-manager": ["controller-manager.conf"],
  "kube-scheduler": ["scheduler.conf"],
};
const HASH = "kubernetes.io/config.hash";

/** kubeadm never installs an older etcd, which may not be able to read the data. */
function canUpgradeEtcd(machine: KubeadmHost, plan: Plan): boolean {
  if (plan.cluster.etcd.local === undefined) return false;
  const [desired, installed] = [tagOf(imagesOf(plan)["etcd"]!), tagOf(imageIn(ownManifest(machine, "etcd")))];
  if (compareReleases(desired, installed) >= 0) return true;
  machine.say(
    `[upgrade/etcd] Non fatal issue encountered during upgrade: the desired etcd version "${desired}" is older than the currently installed "${installed}". Skipping etcd upgrade`,
  );
  return false;
}

export async function upgradePods(
  machine: KubeadmHost,
  api: Api,
  plan: Plan,
  wishes: { readonly etcd: boolean; readonly renewal: boolean },
): Promise<void> {
  const { cluster, node } = plan;
  const stamp = new Date().toISOString().slice(0, 19).replace(/[T:]/g, "-");
  const backups = `${KUBERNETES_DIRECTORY}/tmp/kubeadm-backup-manifests-${stamp}`;
  const names = [...(wishes.etcd && canUpgradeEtcd(machine, plan) ? ["etcd" as const] : []), ...COMPONENTS];
  const say = (line: string): void => machine.say(`[upgrade/staticpods] ${line}`);
  const renewAll = async (wanted: readonly string[]): Promise<void> => {
    for (const held of renewalTargets(cluster).filter(({ name }) => wishes.renewal && wanted.includes(name))) {
      const old = certificateOf(machine, held);
      if (old === undefined) continue;
      say(`Renewing ${held.name} certificate`);
      await renew(machine, cluster, held, old);
    }
  };
  if (machine.isDry) return names.forEach((name) => writeManifest(machine, plan, name));
  const replaced = new Map<string, string>();
  try {
    for (const name of names) {
      const path = manifestPath(name);
      const [old, next] = [machine.read(path), patched(machine, node.patches, name, manifestOf(name, plan))];
      say(`Preparing for "${name}" upgrade`);
      await renewAll(CERTIFICATES[name]);
      if (old === next) {
        say(`Current and new manifests of ${name} are equal, skipping upgrade`);
        continue;
      }
      const pod = `${name}-${node.name}`;
      const before = (await api.get("Pod", SYSTEM, pod))?.metadata.annotations?.[HASH];
      if (name === "etcd") {
        const copy = `${KUBERNETES_DIRECTORY}/tmp/kubeadm-backup-etcd-${stamp}`;
        machine.makeDirectory(copy, 0o700);
        const { dataDir } = cluster.etcd.local!;
        await machine.run("cp", "-r", kubeadmHas(plan, "etcdBackupLayout") ? `${dataDir}/.` : dataDir, copy);
      }
      machine.write(`${backups}/${name}.yaml`, old, 0o600);
      machine.write(path, next, 0o600);
      replaced.set(path, old);
      say(`Moving new manifest to "${path}" and backing up old manifest to "${backups}/${name}.yaml"`);
      say(
        `Waiting for the kubelet to restart the component\n[upgrade/staticpods] This can take up to ${node.timeouts.upgradeManifests}`,
      );
      await machine.until(durationMs(node.timeouts.upgradeManifests), async () => {
        const now = await api.get("Pod", SYSTEM, pod);
        if (now === undefined || now.metadata.annotations?.[HASH] === before)
          throw new KubeadmError(`static Pod hash for component ${name} on Node ${node.name} did not change`);
        if (name === "etcd" && !isReady(now)) throw new KubeadmError("etcd is not available yet");
      });
      // The cluster version may have risen, and then the old etcd would not start.
      if (name === "etcd") replaced.delete(path);
      say(`Component "${name}" upgraded successfully!`);
    }
  } catch (error) {
    for (const [path, old] of replaced) machine.write(path, old, 0o600);
    if (!isFailure(error)) throw error;
    throw new KubeadmError(
      `couldn't upgrade control plane. kubeadm has tried to recover everything into the earlier state. Errors faced: ${error.message}`,
      {
        cause: error,
      },
    );
  }
  await renewAll(["admin.conf", "super-admin.conf"]);
}
