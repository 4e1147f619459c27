/** Finds out whether kubectl works, by reading an object with root's kubeconfig on a new connection, as kubectl would. */
import { statAt } from "../../base/platform/node/path-conflicts.ts";
import { STATUS_REQUEST } from "../../base/probe/status-request.ts";
import type { KubectlView } from "../../contract/control-plane/state.ts";
import { ROOT_CONFIG } from "../../hosts/apiserver/kubernetes-pki.ts";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";
import { KubeClient } from "../../kubernetes/client/kube-client.ts";
import { ApiError } from "../../kubernetes/server/api-error.ts";
import { accessIn } from "./api-clients.ts";
import { CALL_MS } from "./etcd-processes.ts";
import { targetOf } from "./places.ts";

/** On the first host that is on and has a kubeconfig. @returns null if the request cannot tell */
export async function tryKubectl(hosts: readonly SimulatedHost[]): Promise<KubectlView | null> {
  const host = hosts.find(({ off, files }) => !off && statAt(files, ROOT_CONFIG)?.isFile() === true);
  const [access] = host === undefined ? [] : accessIn(host, ROOT_CONFIG);
  // kubectl knows more kinds of credentials than `Access`, and nothing is sent to an address outside the lab.
  if (host === undefined || (access?.cert ?? access?.token) === undefined) return null;
  if (targetOf(hosts, host, access!.server) === null) return null;
  // Partitions never apply to a terminal's kubectl. This address book also reports nothing to the picture.
  const { dialled: _, observer: __, ...book } = host.addressBook;
  const options = { timeoutMs: CALL_MS, now: host.clock.now };
  const client = new KubeClient(access!, book, STATUS_REQUEST.agent, options);
  try {
    await client.find("GET", STATUS_REQUEST.path);
    return { host: host.name, works: true };
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    // The user may be allowed to read other objects.
    return error.code === 403 ? null : { host: host.name, works: false };
  } finally {
    client.close();
  }
}
