/** One member of real etcd, and a shell in which the commands that `backup check` prints run as they are. */
import { rmSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { type Checked, TestChecks } from "../../core/recovery/backup/check/testing/checks.ts";
import type { RealVersion } from "../diagnosis/real-members.ts";
import { MemberProcess } from "../peers/harness/member-process.ts";
import { freePorts } from "../peers/harness/ports.ts";
import { run } from "../peers/harness/run.ts";
import { QUORUM_LAB } from "../shell/quorum-lab.ts";

/** The command with which a finding's fix ends. @throws if the report has no such finding */
export function commandOf({ rules }: Checked, rule: string): string {
  const command = /(?<=^|: )(etcdctl|etcdutl|kubectl|kubeadm|quorum-lab|head) .*/.exec(rules[rule]?.fix ?? "")?.[0];
  if (command === undefined) throw new Error(`${rule} prints no command: ${JSON.stringify(rules[rule])}`);
  return command;
}

export class RealMember {
  private snapshots = 0;
  private second: MemberProcess | undefined;

  private constructor(
    private readonly version: RealVersion,
    readonly checks: TestChecks,
    readonly process: MemberProcess,
  ) {}

  static async create(version: RealVersion): Promise<RealMember> {
    const checks = new TestChecks();
    const [clientPort, peerPort] = await freePorts(2);
    const plan = { name: "m1", directory: checks.directory, clientPort: clientPort!, peerPort: peerPort! };
    return new RealMember(version, checks, new MemberProcess({ ...plan, real: version.etcd }));
  }

  /** In the shell's working directory. */
  path(name: string): string {
    return join(this.checks.directory, name);
  }

  /** @returns its standard output @throws unless it exits with 0 */
  async sh(command: string): Promise<string> {
    const { directory } = this.checks;
    const PATH = [dirname(this.version.etcd), dirname(process.execPath), process.env["PATH"]].join(delimiter);
    const env = {
      PATH,
      HOME: directory,
      ETCDCTL_ENDPOINTS: this.process.clientUrl,
      KUBECONFIG: this.path("admin.conf"),
    };
    // Our own directory is not on the PATH, because it has an etcdctl too.
    const script = `quorum-lab() { "$0" "$@"; }; set -o pipefail; ${command}`;
    return (await run("bash", ["-c", script, QUORUM_LAB], { cwd: directory, env })).stdout;
  }

  /** Starts it, or restarts it on the same data. */
  async start(...flags: string[]): Promise<void> {
    await this.process.stop("SIGTERM");
    await this.process.start(`m1=${this.process.peerUrl}`, "new", [
      "--heartbeat-interval=10",
      "--election-timeout=100",
      ...flags,
    ]);
    await this.process.ready();
    await this.process.said(/set initial cluster version|set cluster version from store/);
  }

  /** Replaces its data by the printed command, and starts it. */
  async restore(report: Checked, ...flags: string[]): Promise<void> {
    const { dataDir, peerUrl } = this.process;
    const own = `--name m1 --initial-cluster m1=${peerUrl} --initial-advertise-peer-urls ${peerUrl}`;
    await this.process.stop();
    rmSync(this.path("NEW_DIRECTORY"), { recursive: true, force: true });
    await this.sh(`${commandOf(report, "restore")} ${own} && rm -rf '${dataDir}' && mv NEW_DIRECTORY '${dataDir}'`);
    await this.start(...flags);
  }

  /** Adds a second member. @returns its peer URL */
  async join(): Promise<string> {
    const [clientPort, peerPort] = await freePorts(2);
    this.second = new MemberProcess({ ...this.process.plan, name: "m2", clientPort: clientPort!, peerPort: peerPort! });
    const { peerUrl } = this.second;
    // Quick elections would depose the leader on a busy machine.
    await this.start("--heartbeat-interval=100", "--election-timeout=1000");
    await this.sh(`etcdctl member add m2 --peer-urls ${peerUrl}`);
    await this.second.start(`m1=${this.process.peerUrl},m2=${peerUrl}`, "existing");
    await this.second.ready();
    return peerUrl;
  }

  /** @returns the path of a new snapshot */
  async snapshot(): Promise<string> {
    const name = `saved-${++this.snapshots}.db`;
    await this.sh(`etcdctl snapshot save ${name}`);
    return this.path(name);
  }

  check(options?: Parameters<TestChecks["check"]>[1]): Promise<Checked> {
    return this.checks.check(this.snapshot(), options);
  }

  async close(): Promise<void> {
    await this.process.stop();
    await this.second?.stop();
    this.checks.close();
  }
}
