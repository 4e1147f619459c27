/** Opens a lab for a test, by default from the "empty hosts" template, and runs commands on its hosts. */
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import { countHosts, type LabShape } from "../../core/contract/labs/state.ts";
import type { HostZones } from "../../core/contract/zones/state.ts";
import { labPrograms } from "../../core/userland/programs.ts";
import { runScript } from "../../core/userland/script-runner.ts";
import { CapturingTerminal } from "../../core/userland/terminal.ts";
import { createLab, type Lab, spawnNodeMember } from "../../core/lab/index.ts";

const etcdProgram = process.env["OUR_ETCD"] ?? resolve("dist/bin/etcd");
export const isBuilt = existsSync(etcdProgram);

const emptyShape = (spare: number): LabShape => ({
  voters: 0,
  learners: 0,
  spare,
  tls: true,
  auth: false,
  etcd: "3.6",
  flags: "3.6",
  flavour: "kubeadm",
  kubernetes: true,
  kubernetesVersion: "1.36",
  empty: true,
});

export class EmptyHosts {
  lab!: Lab;
  directory = "";
  private shape!: LabShape;

  constructor(private readonly zones?: HostZones) {}

  /** @param hosts a number of empty hosts, or another shape */
  async start(hosts: number | LabShape): Promise<void> {
    this.shape = typeof hosts === "number" ? { ...emptyShape(hosts), ...(this.zones && { zones: this.zones }) } : hosts;
    this.directory = mkdtempSync(join(tmpdir(), "quorum-lab-empty-"));
    await this.open(0);
    this.lab.start();
  }

  /**
   * Closes the lab, and reopens it after that much time. Nothing is started, because processes would use the true time.
   */
  async openAfter(ms: number): Promise<void> {
    await this.lab.close("discard");
    await this.open(ms);
  }

  private async open(laterMs: number): Promise<void> {
    this.lab = await createLab({
      directory: join(this.directory, "lab"),
      name: "empty",
      members: countHosts(this.shape),
      shape: this.shape,
      version: "0",
      clock: { ...nodeClock, now: () => nodeClock.now() + laterMs },
      spawnMember: spawnNodeMember,
      etcdProgram,
      programs: labPrograms,
    });
  }

  async close(): Promise<void> {
    await this.lab.close("discard");
    rmSync(this.directory, { recursive: true, force: true });
  }

  /** @returns the output, plus the error output and exit status on failure */
  readonly typed = async (script: string, host = "m1"): Promise<string> => {
    const terminal = new CapturingTerminal();
    const status = await runScript(
      script,
      { world: this.lab.world, host: this.lab.machine(host), terminal },
      new AbortController().signal,
    );
    return `${terminal.stdout.toString()}${status === 0 ? "" : `${terminal.stderr.toString()}(status ${status})`}`;
  };
}
