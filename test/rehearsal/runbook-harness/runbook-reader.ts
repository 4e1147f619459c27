/** Follows a runbook from its Markdown, by pasting the blocks into shells on any kind of hosts. */
import { vi } from "vitest";
import { type Block, printedCode, type PrintedStep, printedSteps, WORKSTATION } from "./markdown-steps.ts";
import type { Pasted } from "./open-shell.ts";

const PATIENCE = { timeout: 300_000, interval: 300 };

/** One interactive shell on each host, which stays open. */
export interface Terminals {
  paste(host: string, text: string): Promise<Pasted>;
  /** @returns the standard output @throws unless the status is 0 */
  run(host: string, text: string): Promise<string>;
  /** The next paste on that host is into a new shell. */
  logOut(host: string): void;
}

interface ReaderOptions {
  readonly memberHosts: readonly string[];
  readonly otherHosts?: readonly string[] | undefined;
  /** of etcd's user root */
  readonly password?: string | undefined;
  /** Pastes a block on all its hosts at once, unless the step's title says "at a time". */
  readonly isParallel?: boolean;
}

export class RunbookReader {
  runbook = "";
  /** the index of the survivor, or of the broken member */
  chosen = 0;

  constructor(
    readonly terminals: Terminals,
    private readonly options: ReaderOptions,
  ) {}

  get allHosts(): string[] {
    return [...this.options.memberHosts, ...(this.options.otherHosts ?? [])];
  }

  /** Logs in, if the runbook says how. */
  private async newShell(host: string): Promise<void> {
    this.terminals.logOut(host);
    const login = printedCode(this.runbook, "Preflight").find((block) => block.startsWith("read "));
    if (login !== undefined) await this.terminals.run(host, `{ ${login}; } <<< '${this.options.password!}'`);
  }

  /** In a new shell. */
  async preflight(host: string): Promise<Pasted> {
    await this.newShell(host);
    return this.terminals.paste(host, printedCode(this.runbook, "Preflight").at(-1)!);
  }

  /** @returns what it printed @throws unless it passes on every host */
  async preflightAll(hosts = this.allHosts): Promise<string> {
    const results = await Promise.all(hosts.map((host) => this.preflight(host)));
    const output = results.map(({ stdout, stderr }) => stdout + stderr).join("");
    if (results.some(({ stdout }) => !stdout.endsWith("OK\n"))) throw new Error(`The preflight failed:\n${output}`);
    return output;
  }

  /** Waits until the triage shows this. @returns what it printed */
  async triageShows(index: number, pattern: RegExp): Promise<string> {
    const host = this.options.memberHosts[index]!;
    await this.newShell(host);
    return vi.waitFor(async () => {
      const { stdout, stderr } = await this.terminals.paste(host, printedCode(this.runbook, "Triage")[0]!);
      if (!pattern.test(stdout + stderr)) throw new Error(`The triage does not show ${pattern}:\n${stdout}${stderr}`);
      return stdout + stderr;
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
    const hosts = this.options.memberHosts;
    if (host === "the survivor" || host === "the host of the broken member") return [hosts[this.chosen]!];
    if (host === "each of the other members") return hosts.toSpliced(this.chosen, 1);
    if (host === "one voting member") return [hosts[0]!];
    if (host !== WORKSTATION && !this.allHosts.includes(host)) throw new Error(`The runbook names the host ${host}`);
    return [host];
  }

  /** @throws unless it prints OK */
  protected async pasteBlock(host: string, commands: string): Promise<void> {
    if (!(await this.terminals.run(host, commands)).endsWith("OK\n")) throw new Error(`No OK on ${host}:\n${commands}`);
  }

  /** @param title of the step @throws unless every block prints OK */
  async paste(blocks: readonly Block[], title = "", times = 1): Promise<void> {
    const isParallel = this.options.isParallel === true && !title.includes("at a time");
    const groups: { readonly commands: string; readonly hosts: string[] }[] = [];
    for (const block of blocks)
      for (const host of this.hostsOf(block))
        if (isParallel && groups.at(-1)?.commands === block.commands) groups.at(-1)!.hosts.push(host);
        else groups.push({ commands: block.commands, hosts: [host] });
    for (const { commands, hosts } of groups)
      for (let time = 0; time < times; time++) await Promise.all(hosts.map((host) => this.pasteBlock(host, commands)));
  }

  async follow(steps: readonly PrintedStep[]): Promise<void> {
    for (const { title, actions, verify } of steps) {
      await this.paste(actions, title);
      for (const block of verify)
        if (block.host === WORKSTATION) await vi.waitFor(() => this.paste([block]), PATIENCE);
        else await this.paste([block]);
    }
  }

  /** Each block is pasted twice, as by someone who lost their place. */
  async backOut(steps: readonly PrintedStep[]): Promise<void> {
    for (const { title, backOut } of steps.toReversed()) await this.paste(backOut, title, 2);
  }

  /** Follows the steps until a block fails. @returns its output @throws if none does */
  async refusal(steps: readonly PrintedStep[]): Promise<string> {
    for (const block of steps.flatMap(({ actions }) => actions))
      for (const host of this.hostsOf(block)) {
        const { status, stdout, stderr } = await this.terminals.paste(host, block.commands);
        if (status !== 0 && !stdout.endsWith("OK\n")) return stdout + stderr;
      }
    throw new Error("No block refused.");
  }
}
