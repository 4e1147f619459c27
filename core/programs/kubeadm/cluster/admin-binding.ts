/**
 * admin.conf gets its permissions from a ClusterRoleBinding, which can be deleted. super-admin.conf needs none, and is
 * used to create it.
 */
import { ApiError } from "../../../kubernetes/server/api-error.ts";
import { CLUSTER_ADMINS } from "../configuration.ts";
import { ADMIN_CONFIG, kubeconfigPath } from "../files/certificates.ts";
import { KubeadmError, type KubeadmHost } from "../host.ts";
import { Api, clusterBinding, groups, loadAccess } from "./api.ts";

/** @param server replaces the server of both kubeconfigs @throws KubeadmError */
export async function ensureAdminBinding(machine: KubeadmHost, patienceMs: number, server: string): Promise<void> {
  const isBoundBy = async (kubeconfig: string): Promise<boolean> => {
    try {
      await Api.with(machine, { ...(await loadAccess(machine, kubeconfig)), server }, patienceMs, (api) =>
        api.create(clusterBinding(CLUSTER_ADMINS, "cluster-admin", groups(CLUSTER_ADMINS))),
      );
      return true;
    } catch (error) {
      if (error instanceof ApiError && error.code === 409) return true;
      if (error instanceof ApiError && error.code === 403 && kubeconfig === ADMIN_CONFIG) return false;
      throw error;
    }
  };
  if (await isBoundBy(ADMIN_CONFIG)) return;
  const superAdmin = kubeconfigPath("super-admin");
  if (!machine.has(superAdmin))
    throw new KubeadmError(
      `the ClusterRoleBinding for the ${CLUSTER_ADMINS} Group is missing but there is no super-admin.conf to create it`,
    );
  await isBoundBy(superAdmin);
}
