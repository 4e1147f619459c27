/** An administrator who writes a runbook from a backup of a test cluster, and pastes its blocks. */
import { type TestContext, vi } from "vitest";
import { Backup } from "../../../core/backup/backup.ts";
import { readRehearsalSource, type RehearsalSource } from "../../../core/cluster-profile/rehearsal-source/index.ts";
import { Rehearsal } from "../../../core/rehearsal/index.ts";
import type { Layout } from "./layouts.ts";
import { type Block, printedCode, type PrintedStep, printedSteps, WORKSTATION } from "./markdown-steps.ts";
import type { Pasted } from "./open-shell.ts";
import { PATIENCE, TestCluster } from "./test-cluster.ts";

/** A name that is an option to most programs, and a host to scp. */
export const BACKUP = "-last night: it's.db";

export class Operator {
  runbook = "";
  source!: RehearsalSource;
  /** the index of the survivor, or of the broken member */
  chosen = 0;

  private constructor(
    readonly cluster: TestCluster,
    private readonly backupPath: string,
  ) {}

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

  get allHosts(): string[] {
    const { members, otherHosts = [] } = this.cluster.layout;
    return [...members.map(({ host }) => host), ...otherHosts];
  }

  /** Logs in, if the runbook says how. */
  private async newShell(host: string): Promise<void> {
    const { hosts, layout } = this.cluster;
    hosts.logOut(host);
    const [login, preflight] = printedCode(this.runbook, "Preflight");
    if (preflight !== undefined) await hosts.run(host, `{ ${login!}; } <<< '${layout.password!}'`);
  }

  /** In a new shell. */
  async preflight(host: string): Promise<Pasted> {
    await this.newShell(host);
    return this.cluster.hosts.paste(host, printedCode(this.runbook, "Preflight").at(-1)!);
  }

  /** @returns what it printed @throws unless it passes on every host */
  async preflightAll(hosts = this.allHosts): Promise<string> {
    const results = await Promise.all(hosts.map((host) => this.preflight(host)));
    const output = results.map(({ stdout, stderr }) => stdout + stderr).join("");
    if (results.some(({ stdout }) => !stdout.endsWith("OK\n"))) throw new Error(`The preflight failed:\n${output}`);
    return output;
  }

  /** Waits until the triage shows this. */
  async triageShows(index: number, pattern: RegExp): Promise<void> {
    const { host } = this.cluster.layout.members[index]!;
    await this.newShell(host);
    await vi.waitFor(async () => {
      const { stdout, stderr } = await this.cluster.hosts.paste(host, printedCode(this.runbook, "Triage")[0]!);
      if (!pattern.test(stdout + stderr)) throw new Error(`The triage does not show ${pattern}:\n${stdout}${stderr}`);
    }, PATIENCE);
  }

  /** @param until the title of the last step; without it, all */
  steps(procedure: string, until?: string): PrintedStep[] {
    const steps = printedSteps(this.runbook, procedure);
    const last = until === undefined ? steps.length - 1 : steps.findIndex(({ title }) => title.startsWith(until));
    if (last < 0) throw new Error(`The runbook has no such step: ${procedure}, ${until}`);
    return steps.slice(0, last + 1);
  }

  step(procedure: string, title: string): PrintedStep {
    return this.steps(procedure, title).at(-1)!;
  }

  hostsOf({ host }: Block): string[] {
    const hosts = this.cluster.layout.members.map((member) => member.host);
    if (host === "the survivor" || host === "the host of the broken member") return [hosts[this.chosen]!];
    if (host === "each of the other members") return hosts.toSpliced(this.chosen, 1);
    if (host === "one voting member") return [hosts[0]!];
    if (host !== WORKSTATION && !this.allHosts.includes(host)) throw new Error(`The runbook names the host ${host}`);
    return [host];
  }

  /** @throws unless every block prints OK */
  async paste(blocks: readonly Block[]): Promise<void> {
    for (const block of blocks)
      for (const host of this.hostsOf(block))
        if (!(await this.cluster.hosts.run(host, block.commands)).endsWith("OK\n"))
          throw new Error(`No OK on ${host}:\n${block.commands}`);
  }

  async follow(steps: readonly PrintedStep[]): Promise<void> {
    for (const { actions, verify } of steps) {
      await this.paste(actions);
      for (const block of verify)
        if (block.host === WORKSTATION) await vi.waitFor(() => this.paste([block]), PATIENCE);
        else await this.paste([block]);
    }
  }

  /** Each block is pasted twice, as by someone who lost their place. */
  async backOut(steps: readonly PrintedStep[]): Promise<void> {
    for (const { backOut } of steps.toReversed()) await this.paste(backOut.flatMap((block) => [block, block]));
  }

  /** Follows the steps until a block fails. @returns its output @throws if none does */
  async refusal(steps: readonly PrintedStep[]): Promise<string> {
    for (const block of steps.flatMap(({ actions }) => actions))
      for (const host of this.hostsOf(block)) {
        const { status, stdout, stderr } = await this.cluster.hosts.paste(host, block.commands);
        if (status !== 0 && !stdout.endsWith("OK\n")) return stdout + stderr;
      }
    throw new Error("No block refused.");
  }
}
