/** A lab's terminals: shell sessions by ID, each with its latest output for a window that reattaches. */
import { setTimeout as sleep } from "node:timers/promises";
import { History } from "../userland/line-editor/history.ts";
import { TerminalSession } from "../userland/terminal-session.ts";
import type { SimulatedHost } from "../hosts/simulated-host.ts";
import type { ShellWorld } from "../userland/world.ts";
import type { ChangeFeed } from "./observation/change-feed.ts";
import { CommandError } from "../contract/backend.ts";
import { isTemporaryLab } from "../contract/labs/state.ts";
import type { Args } from "../contract/commands.ts";
import { TERMINAL_REPLAY_BYTES, type TypingResult } from "../contract/terminals/state.ts";

const TERMINALS_MAX = 32;
/** How long `type` waits for a command that is about to exit, for an interrupted command, and for its own command. */
const WAIT_MS = { exiting: 1500, interrupted: 5000, own: 20_000 };
const POLL_MS = 20;

interface OpenTerminal {
  readonly host: string;
  readonly session: TerminalSession;
  replay: string;
}

/** One line of suggested commands. */
function greeting(host: SimulatedHost): string {
  const faint = (words: string): string => `\x1b[90m${words}\x1b[0m`;
  return `${faint("Try ")}${firstLines(host).join(faint(", "))}${faint(" or ")}help${faint(".")}\r\n`;
}

function firstLines(host: SimulatedHost): readonly string[] {
  if (host.view().spare === true)
    return host.services.has("kubelet.service") && host.services.status("kubelet").enabled ? ["crictl ps"] : ["ls"];
  return host.kubeadm === undefined
    ? ["etcdctl put hello world", "etcdctl member list"]
    : ["kubectl get pods -A", "crictl ps"];
}

export class LabTerminals {
  private readonly open = new Map<string, OpenTerminal>();
  private readonly history = new History();
  private nextId = 1;

  /** @param runNumber sets the IDs apart from those that the lab's recording has from earlier runs */
  constructor(
    private readonly world: ShellWorld,
    private readonly feed: ChangeFeed,
    private readonly runNumber = 1,
  ) {}

  openOn(host: SimulatedHost, columns: number, rows: number): string {
    if (this.open.size >= TERMINALS_MAX) throw new CommandError("busy", `more than ${TERMINALS_MAX} terminals`);
    const id = `t${this.nextId++}${this.runNumber > 1 ? `-${this.runNumber}` : ""}`;
    const onOutput = (data: string): void => {
      terminal.replay = (terminal.replay + data).slice(-TERMINAL_REPLAY_BYTES);
      this.feed.terminalOutput(id, data);
    };
    const session = new TerminalSession({
      world: this.world,
      host,
      columns,
      rows,
      history: this.history,
      onOutput,
      onEnd: (code) => this.ended(id, code),
    });
    const terminal: OpenTerminal = { host: host.name, session, replay: "" };
    this.open.set(id, terminal);
    this.report();
    // A lesson or a task says itself what to run, and may forbid what the greeting suggests.
    if (!isTemporaryLab(this.feed.state.lab.id ?? "")) onOutput(greeting(host));
    session.start();
    return id;
  }

  attach(id: string, columns: number, rows: number): string {
    // otherwise pending output would arrive twice: in the replay and as a change
    this.feed.flush();
    const terminal = this.find(id);
    const { replay } = terminal;
    terminal.session.resize(columns, rows);
    return replay;
  }

  input(id: string, data: string): void {
    this.find(id).session.write(data);
  }

  async type({ id, line, mode, interrupt }: Args<"terminal.type">): Promise<TypingResult> {
    const { session } = this.find(id);
    if (interrupt && session.use?.outcome === "running") session.write("\x03");
    const limitMs = interrupt ? WAIT_MS.interrupted : WAIT_MS.exiting;
    const before = session.exited;
    // A command that begins meanwhile is not awaited: it may be this same line, from a second window.
    for (let ms = 0; ms < limitMs && session.use?.outcome === "running" && session.exited === before; ms += POLL_MS)
      await sleep(POLL_MS);
    if (session.use !== undefined) return session.use;
    const previous = session.exited;
    await session.type(line, mode !== "propose");
    if (mode !== "await" || session.exited === previous) return { outcome: "typed" };
    const code = await Promise.race([session.exited, sleep(WAIT_MS.own, undefined, { ref: false })]);
    return { outcome: "typed", ...(code !== undefined && { code }) };
  }

  /** Whether a shell of this host waits for the rest of a command. */
  awaitsMoreLines(host: string): boolean {
    return [...this.open.values()].some((terminal) => terminal.host === host && terminal.session.awaitsMoreLines);
  }

  resize(id: string, columns: number, rows: number): void {
    this.find(id).session.resize(columns, rows);
  }

  async close(id: string): Promise<void> {
    const { session } = this.find(id);
    this.ended(id, 0);
    await session.close();
  }

  async closeAll(): Promise<void> {
    await Promise.all([...this.open.values()].map(({ session }) => session.close()));
    this.open.clear();
  }

  private ended(id: string, code: number): void {
    this.open.delete(id);
    this.feed.terminalClosed(id, code);
    this.report();
  }

  private report(): void {
    this.feed.setTerminals([...this.open].map(([id, { host }]) => ({ id, host })));
  }

  private find(id: string): OpenTerminal {
    const terminal = this.open.get(id);
    if (terminal === undefined) throw new CommandError("unknown-terminal", `unknown terminal ${id}`);
    return terminal;
  }
}
