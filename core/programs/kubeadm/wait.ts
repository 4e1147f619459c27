/** Waits for a node's kubelet and control-plane components to become healthy. */
import type { Access } from "../../kubernetes/client/kubeconfig.ts";
import { listAt } from "../../kubernetes/server/objects/kube-object.ts";
import { formatDuration } from "../go/duration.ts";
import { Api } from "./cluster/api.ts";
import { durationMs, type NodeConfiguration } from "./configuration.ts";
import { COMPONENTS, manifestPath, ownManifest, valueOf } from "./files/manifests.ts";
import { isFailure, KubeadmError, type KubeadmHost, wrapped } from "./host.ts";
import { plainGet } from "./plain-http.ts";

const HEALTH = "http://127.0.0.1:10248/healthz";

const KUBELET_ADVICE = `
Unfortunately, an error has occurred, likely caused by:
\t- The kubelet is not running
\t- The kubelet is unhealthy due to a misconfiguration of the node in some way (required cgroups disabled)

If you are on a systemd-powered system, you can try to troubleshoot the error with the following commands:
\t- 'systemctl status kubelet'
\t- 'journalctl -xeu kubelet'
`;

const controlPlaneAdvice = (socket: string): string => `
A control plane component may have crashed or exited when started by the container runtime.
To troubleshoot, list all containers using your preferred container runtimes CLI.
Here is one example how you may list all running Kubernetes containers by using crictl:
\t- 'crictl --runtime-endpoint ${socket} ps -a | grep kube | grep -v pause'
\tOnce you have found the failing container, you can inspect its logs with:
\t- 'crictl --runtime-endpoint ${socket} logs CONTAINERID'
`;

/** Waits for a health check, and prints how long it took. @param subject such as "[kubelet-check] The kubelet" */
async function awaitHealth(
  machine: KubeadmHost,
  subject: string,
  limit: string,
  probe: () => Promise<unknown>,
): Promise<void> {
  const began = performance.now();
  const took = (): string => formatDuration(Math.round((performance.now() - began) * 1e6));
  try {
    await machine.until(durationMs(limit), probe);
    machine.say(`${subject} is healthy after ${took()}`);
  } catch (error) {
    if (isFailure(error)) machine.say(`${subject} is not healthy after ${took()}`);
    throw error;
  }
}

/** Prints the advice if the wait fails. @throws KubeadmError */
async function advised(machine: KubeadmHost, what: string, advice: string, wait: Promise<void>): Promise<void> {
  try {
    await wrapped(`failed while waiting for ${what}`, wait);
  } catch (error) {
    if (isFailure(error)) machine.say(advice);
    throw error;
  }
}

export function awaitKubelet(machine: KubeadmHost, { timeouts }: NodeConfiguration): Promise<void> {
  const limit = timeouts.kubeletHealthCheck;
  machine.say(`[kubelet-check] Waiting for a healthy kubelet at ${HEALTH}. This can take up to ${limit}`);
  const probe = (): Promise<string> =>
    wrapped(`The HTTP call equal to 'curl -sSL ${HEALTH}' returned error`, plainGet(machine, HEALTH));
  const wait = awaitHealth(machine, "[kubelet-check] The kubelet", limit, probe);
  return advised(machine, "the kubelet to start", KUBELET_ADVICE, wait);
}

/** Waits until the kubelet has a client certificate, and has written its kubeconfig. */
export function awaitBootstrap(machine: KubeadmHost, node: NodeConfiguration, kubeconfig: string): Promise<void> {
  machine.say("[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap");
  const wait = machine.until(durationMs(node.timeouts.tlsBootstrap), async () => {
    if (!machine.has(kubeconfig))
      throw new KubeadmError("the kubelet has no certificate yet: context deadline exceeded");
  });
  return advised(machine, "TLS bootstrap", KUBELET_ADVICE, wait);
}

/** Waits for the API server that the kubeconfig names. */
export function awaitApiserver(machine: KubeadmHost, node: NodeConfiguration, admin: Access): Promise<void> {
  const limit = node.timeouts.controlPlaneComponentHealthCheck;
  machine.say(`[api-check] Waiting for a healthy API server. This can take up to ${limit}`);
  const wait = Api.with(machine, admin, 0, (api) =>
    awaitHealth(machine, "[api-check] The API server", limit, () => api.client.call("GET", "/healthz")),
  );
  return advised(machine, "the control plane to start", controlPlaneAdvice(node.criSocket), wait);
}

/** The URL of a component's health check, from its manifest. @throws KubeadmError */
function healthUrl(machine: KubeadmHost, node: NodeConfiguration, name: (typeof COMPONENTS)[number]): URL {
  const [addressFlag, usualAddress, usualPort, path] = (
    {
      "kube-apiserver": ["advertise-address", node.address, 6443, "livez"],
      "kube-controller-manager": ["bind-address", "127.0.0.1", 10_257, "healthz"],
      "kube-scheduler": ["bind-address", "127.0.0.1", 10_259, "livez"],
    } as const
  )[name];
  const command = listAt(ownManifest(machine, name), "spec.containers")
    .map((container) => listAt(container, "command").map(String))
    .find(([program]) => program === name);
  if (command === undefined)
    throw new KubeadmError(`${manifestPath(name)}: the Pod has no container command starting with "${name}"`);
  const address = valueOf(command, addressFlag) ?? usualAddress;
  const url = `https://${address.includes(":") ? `[${address}]` : address}:${valueOf(command, "secure-port") ?? usualPort}/${path}`;
  if (!URL.canParse(url)) throw new KubeadmError(`could not parse the address and port of ${name}: ${url}`);
  return new URL(url);
}

/** Waits for this node's API server, controller manager and scheduler. */
export function awaitComponents(machine: KubeadmHost, node: NodeConfiguration, admin: Access): Promise<void> {
  const limit = node.timeouts.controlPlaneComponentHealthCheck;
  machine.say(`[control-plane-check] Waiting for healthy control plane components. This can take up to ${limit}`);
  const wait = async (): Promise<void> => {
    const urls = COMPONENTS.map((name) => [name, healthUrl(machine, node, name)] as const);
    const outcomes = await Promise.allSettled(
      urls.map(([name, { href, origin, pathname }]) => {
        machine.say(`[control-plane-check] Checking ${name} at ${href}`);
        // The other two have self-signed certificates, and answer anonymous health checks.
        const access = name === "kube-apiserver" ? admin : { server: origin.replace("//0.0.0.0", "//127.0.0.1") };
        return Api.with(machine, access, 0, (api) =>
          awaitHealth(machine, `[control-plane-check] ${name}`, limit, () =>
            wrapped(`${name} check failed at ${href}`, api.client.call("GET", pathname)),
          ),
        );
      }),
    );
    const errors = outcomes.flatMap((outcome) => (outcome.status === "rejected" ? [outcome.reason as Error] : []));
    const unexpected = errors.find((error): boolean => !isFailure(error));
    if (errors.length > 1 && unexpected === undefined)
      throw new KubeadmError(`[${errors.map(({ message }) => message).join(", ")}]`);
    if (errors.length > 0) throw unexpected ?? errors[0]!;
  };
  return advised(machine, "the control plane to start", controlPlaneAdvice(node.criSocket), wait());
}
