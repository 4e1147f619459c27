/** How a join phase that has no token reaches the cluster: through admin.conf. */
import { type Access, readAccess } from "../../../kubernetes/client/kubeconfig.ts";
import { textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { localServer, type NodeConfiguration, TEMPLATE_CONFIG } from "../configuration.ts";
import { ADMIN_CONFIG } from "../files/certificates.ts";
import { KubeadmError, type KubeadmHost } from "../host.ts";
import { readDocuments } from "../read-configuration.ts";

/**
 * kubeadm writes the control plane endpoint into admin.conf. The lab's template has no load balancer and names each
 * host's own API server, which cannot answer while the host has no etcd member. To add that member, kubeadm uses the
 * endpoint, as it would on a real cluster.
 * @throws KubeadmError
 */
export function adminAccess(machine: KubeadmHost, node: NodeConfiguration, addsMember: boolean): Access {
  if (!machine.has(ADMIN_CONFIG))
    throw new KubeadmError(
      `File ${ADMIN_CONFIG} does not exists. Please use 'kubeadm join phase control-plane-prepare' subcommands to generate it.`,
    );
  const access = readAccess(ADMIN_CONFIG, (path) => machine.read(path));
  if (!addsMember || access.server !== localServer(node) || !machine.has(TEMPLATE_CONFIG)) return access;
  const endpoint = textAt(readDocuments(machine.read(TEMPLATE_CONFIG))["ClusterConfiguration"], "controlPlaneEndpoint");
  if (endpoint === "" || `https://${endpoint}` === access.server) return access;
  machine.warn(
    `lab: admin.conf names this host's API server, which needs the etcd member; using the control plane endpoint ${endpoint}`,
  );
  return { ...access, server: `https://${endpoint}` };
}
