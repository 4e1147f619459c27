/** The real control plane on which the lessons are replayed: with a scheduler, an audit log, and an etcd that can be slow. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { vi } from "vitest";
import { componentProgram, PATIENCE, RealCluster } from "../../backup/real-cluster.ts";

export interface Component {
  readonly name: string;
  readonly process: ChildProcess;
  log: string;
}

const AUDIT_POLICY = {
  apiVersion: "audit.k8s.io/v1",
  kind: "Policy",
  omitStages: ["RequestReceived"],
  rules: [
    { level: "Metadata", verbs: ["create", "update", "patch", "delete"] },
    { level: "Metadata", resources: [{ resources: ["secrets", "pods", "configmaps"] }, { group: "apps" }] },
  ],
};

export class LessonCluster extends RealCluster {
  /** How long everything that the API server sends to etcd is held back. */
  etcdDelayMs = 0;
  /** In the order in which they were started. */
  readonly components: Component[] = [];
  readonly auditLog = join(this.directory, "audit.log");
  private readonly etcdProxy = createServer((socket) => this.forwardToEtcd(socket));

  override async start(): Promise<void> {
    await super.start();
    this.startComponent("kube-scheduler", []);
  }

  override startComponent(name: string, flags: readonly string[]): Component {
    const args = [`--kubeconfig=${this.kubeconfig}`, "--secure-port=0", ...flags];
    const child = spawn(componentProgram(name), args, { cwd: this.directory, stdio: ["ignore", "ignore", "pipe"] });
    const component: Component = { name, process: child, log: "" };
    child.stderr.on("data", (chunk) => (component.log += String(chunk)));
    this.servers.keep(child);
    this.components.push(component);
    return component;
  }

  /** The first instance that was started. */
  component(name: "kube-controller-manager" | "kube-scheduler"): Component {
    return this.components.find((component) => component.name === name)!;
  }

  override get environment(): NodeJS.ProcessEnv {
    const pidOf = (wanted: string): string => String(this.components.find(({ name }) => name === wanted)?.process.pid);
    return {
      ...super.environment,
      APISERVER: this.url,
      CA_FILE: join(this.directory, "ca.crt"),
      AUDIT_LOG: this.auditLog,
      CONTROLLER_MANAGER_PID: pidOf("kube-controller-manager"),
      SCHEDULER_PID: pidOf("kube-scheduler"),
    };
  }

  /** Adds a node that is Ready and has no taint. No kubelet runs, so its pods stay Pending. */
  async addNode(name: string): Promise<void> {
    const capacity = { cpu: "2", memory: "4Gi", pods: "110" };
    const node = {
      apiVersion: "v1",
      kind: "Node",
      metadata: { name, labels: { "kubernetes.io/hostname": name } },
      status: { capacity, allocatable: capacity, conditions: [{ type: "Ready", status: "True" }] },
    };
    await this.kubectl(["create", "-f", "-"], { input: JSON.stringify(node) });
    // Admission adds this taint, and the controller that removes it is turned off.
    await this.kubectl(["taint", "node", name, "node.kubernetes.io/not-ready-"]);
  }

  /** The scheduler is replaced meanwhile, because it would lose its Lease and exit on a slow computer. */
  async restartApiserver(): Promise<void> {
    const [scheduler] = this.components.splice(this.components.indexOf(this.component("kube-scheduler")), 1);
    const { spawnfile, spawnargs } = this.apiserver!;
    for (const [child, signal] of [
      [scheduler!.process, "SIGTERM"],
      [this.apiserver!, "SIGKILL"],
    ] as const)
      if (child.kill(signal)) await once(child, "exit");
    this.apiserver = this.servers.run(spawnfile, spawnargs.slice(1));
    await vi.waitFor(() => this.kubectl(["get", "--raw", "/readyz"]), PATIENCE);
    this.startComponent("kube-scheduler", []);
  }

  /** Ends the delay, and continues the components that were stopped with SIGSTOP. */
  heal(): void {
    this.etcdDelayMs = 0;
    for (const component of this.components) component.process.kill("SIGCONT");
  }

  override async close(): Promise<void> {
    // After a restart, the API server would be stopped first, and wait a minute for its clients.
    for (const child of [this.apiserver, ...this.components.map((one) => one.process)]) child?.kill("SIGKILL");
    await super.close();
    this.etcdProxy.close();
  }

  protected override async apiserverFlags(): Promise<string[]> {
    await once(this.etcdProxy.listen(0, "127.0.0.1"), "listening");
    writeFileSync(join(this.directory, "audit-policy.json"), JSON.stringify(AUDIT_POLICY));
    return [
      `--etcd-servers=http://127.0.0.1:${(this.etcdProxy.address() as AddressInfo).port}`,
      "--audit-policy-file=audit-policy.json",
      `--audit-log-path=${this.auditLog}`,
    ];
  }

  private forwardToEtcd(client: Socket): void {
    const etcd = connect({ host: "127.0.0.1", port: this.member.plan.clientPort, noDelay: true });
    let sent = Promise.resolve();
    client.setNoDelay().on("data", (chunk) => {
      const due = this.etcdDelayMs > 0 ? sleep(this.etcdDelayMs) : undefined;
      sent = sent.then(() => due).then(() => void etcd.write(chunk));
    });
    etcd.pipe(client);
    const end = (): void => [client, etcd].forEach((socket) => socket.destroy());
    for (const socket of [client, etcd]) socket.on("error", end).on("close", end);
  }
}
