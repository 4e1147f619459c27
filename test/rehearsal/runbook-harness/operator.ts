/** An administrator who writes a runbook from a backup of a test cluster, and pastes its blocks. */
import { existsSync } from "node:fs";
import type { TestContext } from "vitest";
import { Backup } from "../../../core/recovery/backup/backup.ts";
import {
  readRehearsalSource,
  type RehearsalSource,
} from "../../../core/recovery/cluster-profile/rehearsal-source/index.ts";
import { Rehearsal } from "../../../core/rehearsal/index.ts";
import type { Layout } from "./layouts.ts";
import { RunbookReader } from "./runbook-reader.ts";
import { KUBELET_BLOCKED, TestCluster } from "./test-cluster.ts";

/** A name that is an option to most programs, and a host to scp. */
export const BACKUP = "-last night: it's.db";

export class Operator extends RunbookReader {
  source!: RehearsalSource;

  private constructor(
    readonly cluster: TestCluster,
    private readonly backupPath: string,
  ) {
    const { members, otherHosts, password } = cluster.layout;
    super(cluster.hosts, { memberHosts: members.map(({ host }) => host), otherHosts, password });
  }

  /** Starts the cluster, takes a backup, and writes the runbook. */
  static async of(layout: Layout, context: Pick<TestContext, "onTestFinished">): Promise<Operator> {
    const cluster = new TestCluster(layout);
    context.onTestFinished(() => cluster.hosts.close());
    await cluster.start();
    const operator = new Operator(cluster, await cluster.backUp(BACKUP));
    await operator.writeRunbook();
    return operator;
  }

  async backUpAgain(): Promise<void> {
    await this.cluster.backUp(BACKUP);
    await this.writeRunbook();
  }

  /** @param overrides more values of --set @param change makes the runbook believe something else */
  async writeRunbook(overrides: readonly string[] = [], change = (source: RehearsalSource) => source): Promise<void> {
    const { layout, hosts } = this.cluster;
    const backup = await Backup.open(this.backupPath);
    try {
      const source = await readRehearsalSource(backup, {
        configPaths: layout.config.map((path) => hosts.path(layout.members[0]!.host, path)),
        overrides: [...(layout.overrides ?? []), ...overrides],
      });
      const summary = { ...source.check.backup, file: { ...source.check.backup.file, name: BACKUP } };
      this.source = change({ ...source, check: { ...source.check, backup: summary } });
      this.runbook = new Rehearsal(this.source).runbook("1.0.0", 0);
    } finally {
      backup.close();
    }
  }

  protected override async pasteBlock(host: string, commands: string): Promise<void> {
    await super.pasteBlock(host, commands);
    if (existsSync(this.cluster.hosts.path(host, KUBELET_BLOCKED)))
      throw new Error(`On ${host}, etcd was stopped beside its API server, which blocks a real kubelet:\n${commands}`);
  }
}
