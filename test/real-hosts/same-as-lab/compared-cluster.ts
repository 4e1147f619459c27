/** Three control-plane hosts, real or in a lab, and the observations that an experiment has made on them. */
import { vi } from "vitest";

export interface Outcome {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** 1 is the host of `kubeadm init`. */
export type HostNumber = 1 | 2 | 3;

export interface Platform {
  /** the nth host's name is this prefix and n */
  readonly prefix: string;
  /** the load balancer's address */
  readonly endpoint: string;
  address(host: HostNumber): string;
  attempt(host: HostNumber, command: string): Promise<Outcome>;
}

/** Lines of text, by the title of the observation. */
export type Observations = Record<string, readonly string[]>;

export const MANIFESTS = "/etc/kubernetes/manifests";
export const HOST_NUMBERS: readonly HostNumber[] = [1, 2, 3];

const PKI = "/etc/kubernetes/pki/etcd";
const PATIENCE = { timeout: 400_000, interval: 2000 };

/** An expression for the IDs of the running containers with this name. */
export const running = (name: string): string => `$(crictl ps -q --name '^${name}$')`;

/** The real hosts have etcdctl only in etcd's container. */
export const ETCDCTL = `crictl exec ${running("etcd")} etcdctl --cacert ${PKI}/ca.crt --cert ${PKI}/server.crt --key ${PKI}/server.key`;

export class ComparedCluster {
  readonly observations: Observations = {};

  constructor(readonly platform: Platform) {}

  name(host: HostNumber): string {
    return `${this.platform.prefix}${host}`;
  }

  /** @returns the standard output @throws unless the status is 0 */
  async run(host: HostNumber, command: string): Promise<string> {
    const { status, stdout, stderr } = await this.platform.attempt(host, command);
    if (status !== 0) throw new Error(`Status ${status} on ${this.name(host)}: ${command}\n${stdout}${stderr}`);
    return stdout;
  }

  /** Repeats the command until it succeeds. */
  until(host: HostNumber, command: string): Promise<string> {
    return vi.waitFor(() => this.run(host, command), PATIENCE);
  }

  async untilTrue(condition: () => Promise<boolean>): Promise<void> {
    await vi.waitUntil(condition, PATIENCE);
  }

  /** Records text, with the names and addresses of the hosts in the same form for both platforms. */
  record(title: string, text: string): void {
    const { prefix, endpoint } = this.platform;
    const addresses = new Map(HOST_NUMBERS.map((host) => [this.platform.address(host), `ADDRESS${host}`]));
    addresses.set(endpoint, "ENDPOINT");
    this.observations[title] = text
      .replace(/\b\d+(\.\d+){3}\b/g, (address) => addresses.get(address) ?? address)
      .replace(new RegExp(`(?<![a-z0-9])${prefix}([123])(?![a-z0-9])`, "g"), "host$1")
      .split("\n")
      .filter((line) => line.trim() !== "");
  }

  /** Runs a command once, and records its exit code and both of its streams. */
  async observeCommand(title: string, host: HostNumber, command: string): Promise<void> {
    const { status, stdout, stderr } = await this.platform.attempt(host, command);
    this.record(title, `${stdout}\nexit code ${status}`);
    this.record(`${title}: standard error`, stderr);
  }

  /** Waits until a command that only reads succeeds, and records its output. */
  async observe(title: string, host: HostNumber, command: string): Promise<void> {
    this.record(title, await this.until(host, command));
  }

  /** Records the etcd members, the Nodes and the mirror Pods, as the first host sees them. */
  async observeCluster(title: string): Promise<void> {
    const members = await this.until(1, `${ETCDCTL} member list`);
    const objects = await this.until(
      1,
      "kubectl get nodes -o name && kubectl -n kube-system get pods -l tier=control-plane -o name",
    );
    const withoutIds = members.replace(/^\w+, /gm, "member ").split("\n");
    this.record(title, `${withoutIds.sort().join("\n")}\n${objects}`);
  }

  /** Records the files that kubeadm manages on a host, and its running containers of the control plane. */
  async observeHost(title: string, host: HostNumber): Promise<void> {
    const files = await this.run(host, "find /etc/kubernetes -type f; find /var/lib/etcd /var/lib/kubelet -maxdepth 1");
    const names = ["etcd", "kube-apiserver"].map((name) => `[ -z "${running(name)}" ] || echo ${name} runs`);
    this.record(title, `${files.split("\n").sort().join("\n")}\n${await this.run(host, names.join("; "))}`);
  }

  /** Waits for every member, API server, Node and mirror Pod. */
  async untilHealthy(): Promise<void> {
    for (const host of HOST_NUMBERS) {
      await this.until(host, `${ETCDCTL} endpoint health`);
      await this.untilApiServer(host);
      await this.untilNode(host, "True");
    }
    await this.until(1, "[ $(kubectl -n kube-system get pods -l tier=control-plane -o name | wc -l) = 12 ]");
  }

  async untilApiServer(host: HostNumber): Promise<void> {
    await this.until(1, `kubectl --server https://${this.platform.address(host)}:6443 get --raw /readyz`);
  }

  async untilNode(host: HostNumber, ready: "True" | "Unknown"): Promise<void> {
    const path = `'{.status.conditions[?(@.type=="Ready")].status}'`;
    await this.until(1, `[ "$(kubectl get node ${this.name(host)} -o jsonpath=${path})" = ${ready} ]`);
  }
}
