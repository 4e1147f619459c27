/** A control plane of real programs only: etcd, kube-apiserver and kube-controller-manager. No kubelet runs. */
import type { ChildProcess } from "node:child_process";
import { randomBytes } from "node:crypto";
import { writeFileSync } from "node:fs";
import { dirname, isAbsolute, join } from "node:path";
import { vi } from "vitest";
import { quote } from "../../core/base/text/shell-quote.ts";
import { realKubectl, realKubectls } from "../kube/real-kubectl.ts";
import { Servers } from "../kube/servers.ts";
import { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import type { MemberProcess } from "../peers/harness/member-process.ts";
import { freePort } from "../peers/harness/ports.ts";
import { run, type RunOptions, type RunResult } from "../peers/harness/run.ts";
import { isBuilt, needsRelease, pinnedReleases } from "../peers/real-etcd/releases.ts";
import { QUORUM_LAB } from "../shell/quorum-lab.ts";

const apiserver = process.env["PEER_KUBE_APISERVER"];
const newest = pinnedReleases[0]!;

export const hasRealCluster = apiserver !== undefined && realKubectls.length > 0 && isBuilt(newest);
export const needsRealCluster = `PEER_KUBE_APISERVER, with kube-controller-manager beside it; kubectl; ${needsRelease(newest)}`;
export const PATIENCE = { timeout: 120_000, interval: 300 };

export const componentProgram = (name: string): string => join(dirname(apiserver!), name);

/** Uses each of the three ciphers. */
function encryptionConfig(): string {
  const ciphers = {
    secrets: "aescbc",
    configmaps: "aesgcm",
    "*.shop.example.com": "secretbox",
    "crontabs.stable.example.com": "secretbox",
  };
  const resources = Object.entries(ciphers).map(([resource, cipher]) => ({
    resources: [resource],
    providers: [{ [cipher]: { keys: [{ name: "key1", secret: randomBytes(32).toString("base64") }] } }],
  }));
  return JSON.stringify({ apiVersion: "apiserver.config.k8s.io/v1", kind: "EncryptionConfiguration", resources });
}

export class RealCluster {
  protected readonly servers = new Servers();
  protected apiserver: ChildProcess | undefined;
  private members: ClusterProcesses | undefined;
  readonly directory = this.servers.directory;
  readonly encryptionConfig = join(this.directory, "encryption.json");
  readonly kubeconfig = join(this.directory, "admin.conf");
  /** The API server's URL, once it has been started. */
  url = "";

  constructor(private readonly etcd = newest) {}

  async start(): Promise<void> {
    writeFileSync(this.encryptionConfig, encryptionConfig());
    this.members = await ClusterProcesses.create();
    await this.members.startNew([this.etcd.etcd], this.etcdFlags());
    await this.startControlPlane();
  }

  get member(): MemberProcess {
    return this.members!.members[0]!;
  }

  /** Kills etcd, stops the other programs, and starts them all again after `meanwhile`. */
  async restart(meanwhile: (member: MemberProcess) => Promise<void>): Promise<void> {
    await this.servers.stop();
    await this.member.stop();
    await meanwhile(this.member);
    await this.member.start(this.members!.initialCluster, "new", this.etcdFlags());
    await this.member.ready();
    await this.startControlPlane();
  }

  protected etcdFlags(): string[] {
    return [];
  }

  /** The API server's flags about its storage, and any that a subclass adds. They override the defaults. */
  protected apiserverFlags(): string[] | Promise<string[]> {
    return [`--etcd-servers=${this.member.clientUrl}`, `--encryption-provider-config=${this.encryptionConfig}`];
  }

  protected controllerFlags(): string[] {
    return ["--leader-elect=false"];
  }

  /** Starts a program that is installed beside the API server, as a client of this cluster. */
  protected startComponent(name: string, flags: readonly string[]): void {
    this.servers.run(componentProgram(name), [`--kubeconfig=${this.kubeconfig}`, "--secure-port=0", ...flags]);
  }

  private async startControlPlane(): Promise<void> {
    const { servers } = this;
    const port = await freePort();
    this.url = `https://127.0.0.1:${port}`;
    const admin = servers.issue("admin", ["system:masters"], [], "client");
    const base64 = (text: string): string => Buffer.from(text).toString("base64");
    const cluster = { server: this.url, "certificate-authority-data": base64(servers.ca) };
    const user = { "client-certificate-data": base64(admin.cert), "client-key-data": base64(admin.key) };
    const kubeconfig = {
      apiVersion: "v1",
      kind: "Config",
      "current-context": "real",
      contexts: [{ name: "real", context: { cluster: "real", user: "admin" } }],
      clusters: [{ name: "real", cluster }],
      users: [{ name: "admin", user }],
    };
    writeFileSync(this.kubeconfig, JSON.stringify(kubeconfig));
    this.apiserver = servers.run(apiserver!, [
      ...servers.secure(port),
      "--etcd-compaction-interval=0",
      ...(await this.apiserverFlags()),
      // It refuses to advertise a loopback address. Nothing connects to this one.
      "--advertise-address=192.0.2.10",
      "--service-cluster-ip-range=10.96.0.0/12",
      "--service-account-issuer=https://kubernetes.default.svc",
      "--service-account-key-file=server.key",
      "--service-account-signing-key-file=server.key",
      "--authorization-mode=RBAC",
    ]);
    await vi.waitFor(() => this.kubectl(["get", "--raw", "/readyz"]), PATIENCE);
    this.startComponent("kube-controller-manager", [
      ...this.controllerFlags(),
      "--service-account-private-key-file=server.key",
      "--root-ca-file=ca.crt",
      "--controllers=*,-node-lifecycle-controller",
      "--kube-api-qps=200",
      "--kube-api-burst=400",
    ]);
    await vi.waitFor(() => this.kubectl(["get", "serviceaccount", "default"]), PATIENCE);
  }

  /** @throws unless it exits with 0 */
  kubectl(args: readonly string[], options: RunOptions = {}, kubeconfig = this.kubeconfig): Promise<RunResult> {
    const own = ["--kubeconfig", kubeconfig, "--cache-dir", join(this.directory, "cache")];
    return run(realKubectl.program, [...own, ...args], options);
  }

  /** Runs a script in `directory`, with the real kubectl and this cluster's kubeconfig. @throws at the first failure */
  shell(script: string): Promise<RunResult> {
    return run("bash", ["-e", "-o", "pipefail", "-c", script], { cwd: this.directory, env: this.environment });
  }

  get environment(): NodeJS.ProcessEnv {
    const { program } = realKubectl;
    const PATH = `${isAbsolute(program) ? `${dirname(program)}:` : ""}${process.env["PATH"]}`;
    return { PATH, HOME: this.directory, KUBECONFIG: this.kubeconfig };
  }

  /** Exports from the snapshot into a file, and runs exactly the printed commands. @returns all that extract printed */
  async recover(snapshot: string, args: readonly string[]): Promise<string> {
    const words = ["backup", "extract", snapshot, "--encryption-config", this.encryptionConfig, ...args];
    const extract = [QUORUM_LAB, ...words].map(quote).join(" ");
    const { stderr } = await this.shell(`${extract} > ${quote(`the ${args.at(-1)}.yaml`)}`);
    const [, commands] = stderr.split("To apply it, run:\n");
    if (commands === undefined) throw new Error(`extract printed no commands:\n${stderr}`);
    await this.shell(commands);
    return stderr;
  }

  /** @returns the file, and its revision according to real etcdutl */
  async snapshot(name: string): Promise<{ readonly file: string; readonly revision: number }> {
    const file = join(this.directory, name);
    await run(this.etcd.etcdctl, ["--endpoints", this.members!.endpoints[0]!, "snapshot", "save", file]);
    const { stdout } = await run(this.etcd.etcdutl, ["snapshot", "status", file, "-w", "json"]);
    return { file, revision: (JSON.parse(stdout) as { revision: number }).revision };
  }

  async close(): Promise<void> {
    await this.servers.close();
    await this.members?.end();
  }
}
