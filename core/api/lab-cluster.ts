/** Implements the public `Cluster` interface on a lab. */
import { readFileSync, rmSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";
import { ADMIN_CONFIG } from "../hosts/apiserver/kubernetes-pki.ts";
import type { SimulatedHost } from "../hosts/simulated-host.ts";
import type { Lab } from "../lab/index.ts";
import type { ClientCertificates, Cluster } from "./contract.ts";

/** Long enough for a machine that is busy with many tests. */
const PATIENCE_MS = 60_000;
const POLL_MS = 20;
const HEALTH_MS = 1000;

export class LabCluster implements Cluster {
  readonly members: string[];
  readonly endpoints: string[];
  readonly certificates: ClientCertificates | undefined;
  readonly kubeconfig: string | undefined;

  constructor(
    private readonly lab: Lab,
    private readonly kubernetes: boolean,
  ) {
    const first = lab.hosts[0]!;
    this.members = lab.hosts.map((host) => host.name);
    this.endpoints = lab.hosts.map((host) => host.clientUrl);
    this.certificates = certificatesOf(first);
    this.kubeconfig = kubernetes ? readFileSync(first.files.real(ADMIN_CONFIG), "utf8") : undefined;
  }

  /** Resolves when every member that should be running responds. */
  async served(): Promise<void> {
    await this.until("serve", async () =>
      (await Promise.all(this.lab.hosts.map((host) => this.serves(host)))).every(Boolean),
    );
  }

  async leader(): Promise<string> {
    let leader: string | undefined;
    await this.until("elect a leader", () => (leader = this.leads()) !== undefined);
    return leader!;
  }

  async kill(member: string): Promise<void> {
    await this.lab.faults.kill(member);
  }

  async restart(member: string): Promise<void> {
    const host = this.lab.machine(member);
    // systemd stops restarting a unit that starts too often, but a test may restart it in a loop.
    host.services.resetFailed(host.memberUnit);
    // The test's open watches would delay the member's shutdown by seven seconds.
    host.member.send({ type: "hurry" });
    await host.restartMember();
    await this.until("serve", () => host.isHealthy(HEALTH_MS));
  }

  async cut(...members: string[]): Promise<void> {
    this.lab.faults.partition(members);
  }

  async heal(): Promise<void> {
    this.lab.faults.heal();
    const running = this.lab.hosts.filter((host) => host.member.runs);
    await this.until("serve", async () =>
      (await Promise.all(running.map((host) => host.isHealthy(HEALTH_MS)))).every(Boolean),
    );
  }

  async stop(): Promise<void> {
    await this.lab.close("discard");
    rmSync(this.lab.directory, { recursive: true, force: true, maxRetries: 5 });
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  /** If two members report being leader, as after a partition, the one with the higher term is. */
  private leads(): string | undefined {
    const views = this.lab.hosts.filter((host) => host.member.runs).map((host) => host.view());
    const leaders = views.filter(({ raft }) => raft?.role === "leader");
    return leaders.sort((a, b) => b.raft!.term - a.raft!.term)[0]?.host;
  }

  private async serves(host: SimulatedHost): Promise<boolean> {
    if (!host.member.runs || !(await host.isHealthy(HEALTH_MS))) return false;
    return !this.kubernetes || host.isApiserverReady(HEALTH_MS);
  }

  /** @throws Error with the state of each member, on timeout */
  private async until(what: string, isSo: () => boolean | Promise<boolean>): Promise<void> {
    const deadline = performance.now() + PATIENCE_MS;
    while (!(await isSo())) {
      if (performance.now() > deadline)
        throw new Error(
          `the cluster did not ${what} in ${PATIENCE_MS / 1000} s: ${this.lab.hosts.map(stateOf).join(", ")}`,
        );
      await pause(POLL_MS);
    }
  }
}

function certificatesOf({ access, files }: SimulatedHost): ClientCertificates | undefined {
  if (access.tls === undefined) return undefined;
  const read = (path: string): string => readFileSync(files.real(path), "utf8");
  return { ca: read(access.tls.ca), cert: read(access.tls.cert), key: read(access.tls.key) };
}

function stateOf(host: SimulatedHost): string {
  const { process, failure } = host.view();
  return `${host.name} ${process}${failure === "" ? "" : ` (${failure})`}`;
}
