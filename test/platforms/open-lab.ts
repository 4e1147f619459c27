/** Runs a lab in the built program and drives it as the UI does: commands, state, and a terminal on m1. */
import { once } from "node:events";
import { stripVTControlCharacters } from "node:util";
import { expect, vi } from "vitest";
import { WebSocket } from "ws";
import { SUBPROTOCOL, TOKEN_PREFIX } from "../../core/lab/ui-server/guard.ts";
import type { BackendFrame } from "../../core/contract/protocol.ts";
import type { CommandName, Args, Reply } from "../../core/contract/commands.ts";
import type { MemberView } from "../../core/contract/members/state.ts";
import type { Laptop } from "./systems.ts";

export const LONG_WAIT = { timeout: 120_000, interval: 20 };
const PROMPT = /root@m1:\S*# $/;

export class OpenLab {
  readonly members = new Map<string, MemberView>();
  directory = "";
  private readonly program: ReturnType<Laptop["start"]>;
  private readonly replies: ((frame: Extract<BackendFrame, { type: "reply" }>) => void)[] = [];
  private socket: WebSocket | undefined;
  private terminal = "";
  private screen = "";

  constructor(
    private readonly laptop: Laptop,
    name: string,
  ) {
    this.program = laptop.start("quorum-lab", "start", "--lab", name, "--port", "0", "--no-open");
  }

  async connect(): Promise<void> {
    const { said: output } = this.program;
    await vi.waitFor(() => expect(output().out + output().err).toContain("\n"), LONG_WAIT);
    const text = output();
    expect(text.out, text.err).toContain("Quorum Lab: ");
    const { host, hash, origin } = new URL(/http\S+/.exec(text.out)![0]);
    this.socket = new WebSocket(`ws://${host}/contract`, [SUBPROTOCOL, TOKEN_PREFIX + hash.slice(1)], { origin });
    this.socket.on("message", (data: Buffer) => this.take(JSON.parse(data.toString()) as BackendFrame));
    await once(this.socket, "message");
    this.terminal = (await this.ask("terminal.open", { host: "m1", columns: 500, rows: 50 })).id;
    await this.shown(PROMPT);
    await this.type("export ETCDCTL_COMMAND_TIMEOUT=60s ETCDCTL_DIAL_TIMEOUT=30s");
  }

  ask<Name extends CommandName>(name: Name, args: Args<Name>): Promise<Reply<Name>> {
    return new Promise((resolve, reject) => {
      const id = this.replies.push((frame) =>
        frame.ok ? resolve(frame.value as Reply<Name>) : reject(new Error(frame.error.message)),
      );
      this.socket!.send(JSON.stringify({ type: "command", id, name, args }));
    });
  }

  /** @returns the output between the command line and the next prompt */
  async type(line: string): Promise<string> {
    this.screen = "";
    await this.ask("terminal.input", { id: this.terminal, data: `${line}\r` });
    const whole = new RegExp(`\\n([^]*)${PROMPT.source}`);
    return whole.exec(await this.shown(whole))![1]!;
  }

  /** Repeats a command until its output matches. */
  async until(line: string, says: RegExp | string): Promise<void> {
    try {
      await vi.waitFor(async () => expect(await this.type(line)).toMatch(says), { ...LONG_WAIT, interval: 500 });
    } catch (cause) {
      const members = [...this.members.values()].map(({ host, process }) => `${host} ${process}`).join(", ");
      const logs = await this.type("journalctl -n 20 --no-pager; tail -n 20 /var/log/containers/etcd-*").catch(
        () => "",
      );
      throw new Error(`${line} never printed ${String(says)}; ${members}\n${logs}`, { cause });
    }
  }

  async leader(): Promise<string> {
    let leaders: MemberView[] = [];
    const look = () =>
      (leaders = [...this.members.values()].filter(
        ({ process, raft }) => process === "running" && raft?.role === "leader",
      ));
    await vi.waitFor(() => expect(look()).toHaveLength(1), LONG_WAIT);
    return leaders[0]!.host;
  }

  async becomes(host: string, state: MemberView["process"]): Promise<void> {
    await vi.waitFor(() => expect(this.members.get(host)).toMatchObject({ process: state }), LONG_WAIT);
  }

  /** Simulates a crash of the lab process. The members then exit on their own. */
  async kill(): Promise<void> {
    this.socket?.terminate();
    this.program.child.kill("SIGKILL");
    await this.program.finished;
    for (const { pid } of this.members.values())
      // Unlike `expect.poll`, this also works in `afterAll`.
      if (pid !== null) await vi.waitFor(async () => expect(await this.laptop.runs(pid)).toBe(false), LONG_WAIT);
    this.members.clear();
  }

  private async shown(end: RegExp): Promise<string> {
    let text = "";
    await vi.waitFor(
      () => expect((text = stripVTControlCharacters(this.screen).replaceAll("\r", ""))).toMatch(end),
      LONG_WAIT,
    );
    return text;
  }

  private take(frame: BackendFrame): void {
    if (frame.type === "reply") this.replies[frame.id - 1]!(frame);
    else if (frame.type === "snapshot") {
      this.directory = this.laptop.ours(frame.state.lab.folder);
      for (const member of frame.state.members) this.members.set(member.host, member);
    } else {
      for (const change of frame.changes) {
        if (change.type === "member") this.members.set(change.member.host, change.member);
        if (change.type === "terminal.output") this.screen += change.data;
      }
    }
  }
}
