/** Pastes commands from documentation pages verbatim into shells on a lab's hosts. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "vitest";
import { createLab, type Lab, spawnNodeMember } from "../../core/lab/index.ts";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import { commandsOf } from "../../core/userland/shell/syntax.ts";
import { labPrograms } from "../../core/userland/programs.ts";
import { ShellSession } from "../../core/userland/shell-session.ts";
import { CapturingTerminal } from "../../core/userland/terminal.ts";
import { defaultEtcd } from "../../core/contract/labs/state.ts";
import { within } from "../deadline.ts";

/**
 * A host, commands, and their expected output. With "eventually", the commands are repeated until the output matches.
 */
export type PastedCommand = readonly [host: string, lines: string, says: RegExp | string, when?: "eventually"];

/** The commands of Kubernetes' page on replacing a failed member. They are the same for every host flavor. */
export const REPLACE_MEMBER: readonly PastedCommand[] = [
  ["m2", "etcdctl --endpoints=http://10.0.0.2,http://10.0.0.3 member list", /(.*, started, m\d, .*\n){3}/],
  ["m2", "etcdctl member remove 8211f1d0f64f3269", /Member +[0-9a-f]+ removed from cluster/],
  ["m2", "etcdctl member add member4 --peer-urls=http://10.0.0.4:2380", /Member +[0-9a-f]+ added to cluster/],
  [
    "m4",
    `export ETCD_NAME="member4"
export ETCD_INITIAL_CLUSTER="member2=http://10.0.0.2:2380,member3=http://10.0.0.3:2380,member4=http://10.0.0.4:2380"
export ETCD_INITIAL_CLUSTER_STATE=existing
etcd [flags] 2> /dev/null &`,
    "",
  ],
  ["m2", "etcdctl member list", /started, member4/, "eventually"],
];

/**
 * Errors that are retried: commands time out on a busy computer, and a cluster rejects new members in its first
 * seconds.
 */
const BUSY = /timed out|deadline exceeded|request timed out|no leader|unhealthy cluster/;
const PATIENCE_MS = 240_000;
/** Longer timeouts for busy computers, set in the environment so that the commands stay unchanged. */
const PATIENT = "export ETCDCTL_COMMAND_TIMEOUT=60s ETCDCTL_DIAL_TIMEOUT=30s\n";

export class PagesLab {
  private readonly shells = new Map<string, { readonly session: ShellSession; terminal: CapturingTerminal }>();

  private constructor(
    readonly lab: Lab,
    private readonly directory: string,
  ) {}

  static async open(shape: Partial<NonNullable<Parameters<typeof createLab>[0]["shape"]>>): Promise<PagesLab> {
    const directory = mkdtempSync(join(tmpdir(), "quorum-lab-pages-"));
    const whole = {
      voters: 3,
      learners: 0,
      spare: 0,
      tls: false,
      auth: false,
      etcd: defaultEtcd(shape.flavour ?? "systemd"),
      flags: "3.6",
      flavour: "systemd",
      kubernetes: false,
      kubernetesVersion: "1.36",
      ...shape,
    } as const;
    const lab = await createLab({
      directory,
      name: "pages",
      members: whole.voters,
      shape: whole,
      version: "0",
      clock: nodeClock,
      spawnMember: spawnNodeMember,
      etcdProgram: join(import.meta.dirname, "../../dist/bin/etcd"),
      programs: labPrograms,
    });
    for (const host of lab.hosts) writeFileSync(host.files.real("/root/.bashrc"), PATIENT);
    lab.start();
    expect(await lab.waitForLeader(PATIENCE_MS)).toBe(true);
    return new PagesLab(lab, directory);
  }

  /** Runs commands in one persistent shell per host, so that variables and jobs are kept. */
  async run(host: string, lines: string): Promise<{ readonly out: string; readonly err: string }> {
    let shell = this.shells.get(host);
    if (shell === undefined) {
      const holder = { terminal: new CapturingTerminal() };
      const terminal = {
        isTerminal: false,
        columns: 120,
        input: holder.terminal.input,
        out: (data: Buffer | string) => holder.terminal.out(data),
        err: (data: Buffer | string) => holder.terminal.err(data),
      };
      const session = new ShellSession({
        world: this.lab.world,
        host: this.lab.world.host(host)!,
        terminal,
        interactive: false,
      });
      shell = Object.assign(holder, { session });
      this.shells.set(host, shell);
    }
    const terminal = (shell.terminal = new CapturingTerminal());
    for (const command of commandsOf(lines)) await shell.session.run(command, new AbortController().signal);
    return { out: terminal.stdout.toString(), err: terminal.stderr.toString() };
  }

  async paste([host, lines, says, when]: PastedCommand): Promise<void> {
    let output = "";
    const isFinal = async (): Promise<boolean> => {
      const { out, err } = await this.run(host, lines);
      output = out + err;
      const matches = typeof says === "string" ? output.includes(says) : says.test(output);
      return matches || (when !== "eventually" && !BUSY.test(err));
    };
    await within(isFinal, { timeoutMs: PATIENCE_MS, intervalMs: 200 });
    expect(output).toMatch(says);
  }

  async close(): Promise<void> {
    for (const { session } of this.shells.values()) await session.close();
    await this.lab.close("discard");
    rmSync(this.directory, { recursive: true, force: true });
  }
}
