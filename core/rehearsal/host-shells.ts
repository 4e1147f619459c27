/** One shell on each host of a lab, which stays open as an operator's does, and one for the workstation. */
import type { Lab } from "../lab/index.ts";
import { withOwnKubectl } from "../userland/programs.ts";
import { ShellSession } from "../userland/shell-session.ts";
import { CapturingTerminal } from "../userland/terminal.ts";
import { type Action, WORKSTATION } from "../recovery/runbook/index.ts";

const PROBLEM_CHARS = 300;

interface Shell {
  readonly name: string;
  readonly session: ShellSession;
  readonly terminal: CapturingTerminal;
}

export class HostShells {
  private readonly shells = new Map<string, Shell>();

  /** @param timeoutMs of a step. A block that waits gives up a little earlier, so that it can say what it waited for. */
  constructor(
    private readonly lab: Lab,
    private readonly timeoutMs: number,
  ) {}

  /** Stops at the first action that fails. @returns why it failed, or "" */
  async run(actions: readonly Action[], signal: AbortSignal): Promise<string> {
    for (const { host, commands } of actions) {
      const { name, session, terminal } = this.shellOf(host);
      const before = [terminal.stdout.length, terminal.stderr.length];
      const code = await session.run(`PATIENCE=${Math.round(this.timeoutMs / 1250)}\n${commands}`, signal);
      if (code === 0 && !signal.aborted) continue;
      const [out, err] = [terminal.stdout, terminal.stderr].map((all, at) => all.subarray(before[at]).toString());
      const finding = /^DIFFERS +(.*)/m.exec(out!)?.[1] ?? /^TIMEOUT: .*/m.exec(err!)?.[0];
      const output = (finding ?? err!.trim().split("\n").at(-1)!).slice(0, PROBLEM_CHARS);
      return `a command on ${name} exited with ${code}${output === "" ? "" : `: ${output}`}`;
    }
    return "";
  }

  async close(): Promise<void> {
    await Promise.all([...this.shells.values()].map(({ session }) => session.close()));
  }

  private shellOf(host: string): Shell {
    const known = this.shells.get(host);
    if (known !== undefined) return known;
    const world = withOwnKubectl(this.lab.world);
    const name = host === WORKSTATION ? this.lab.hosts[0]!.name : host;
    const terminal = new CapturingTerminal();
    const session = new ShellSession({ world, host: world.host(name)!, terminal, interactive: false });
    this.shells.set(host, { name, session, terminal });
    return { name, session, terminal };
  }
}
