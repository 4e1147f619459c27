/** An interactive shell: `write` receives the user's input, and `onOutput` emits what the terminal displays. */
import { StringDecoder } from "node:string_decoder";
import { addAll } from "../base/platform/long-lists.ts";
import type { TerminalUse } from "../contract/terminals/state.ts";
import { TerminalFlowControl } from "./terminal-flow-control.ts";
import { Completer } from "./completion.ts";
import { History } from "./line-editor/history.ts";
import { type Key, KeyDecoder } from "./line-editor/keys.ts";
import { LineEditor } from "./line-editor/line-editor.ts";
import { TypedInput } from "./line-editor/typed-input.ts";
import { FullScreen } from "./line-editor/full-screen.ts";
import { readSource } from "./shell/syntax.ts";
import { ShellSession } from "./shell-session.ts";
import type { ShellTerminal, FullScreenTerminal } from "./terminal.ts";
import type { CommandObserver, ShellHost, ShellWorld } from "./world.ts";

export interface TerminalSessionOptions {
  readonly world: ShellWorld;
  readonly host: ShellHost;
  readonly columns: number;
  readonly rows: number;
  /** terminal output, with ANSI sequences */
  readonly onOutput: (data: string) => void;
  /** the shell has exited, with the last exit code */
  readonly onEnd: (code: number) => void;
  readonly history?: History;
}

const PASTE_ON = "\x1b[?2004h";
const PASTE_OFF = "\x1b[?2004l";

export class TerminalSession {
  private columns: number;
  private rows: number;
  /** set while an editor controls the terminal */
  private lent: FullScreen | undefined;
  private readonly keys = new KeyDecoder();
  private readonly input: TypedInput;
  private readonly editor: LineEditor;
  private readonly pace = new TerminalFlowControl();
  /** a character may be split across chunks */
  private readonly decoder = new StringDecoder();
  private readonly session: ShellSession;
  private readonly history: History;
  private running: AbortController | undefined;
  /** the latest command line, and its exit code */
  private command = { line: "", exited: Promise.resolve(0) };
  private observer: CommandObserver | undefined;
  private closed = false;
  /** whether the last character written was a newline */
  private atLineStart = true;
  /** keys that arrived at the prompt and wait for the line editor, which takes one at a time */
  private readonly queued: Key[] = [];
  private editing = false;
  /** the echo of the keys that are being given to a program: a paste is echoed in one piece */
  private echo = "";

  constructor(private readonly options: TerminalSessionOptions) {
    this.columns = Math.max(10, options.columns);
    this.rows = Math.max(2, options.rows);
    this.history = options.history ?? new History();
    this.input = new TypedInput((text) => (this.echo += text));
    const terminal: ShellTerminal = {
      isTerminal: true,
      input: this.input,
      out: (data) => this.print(data),
      err: (data) => this.print(data),
      drained: () => this.pace.drained(),
      columns: this.columns,
      lend: (program) => this.lend(program),
    };
    Object.defineProperty(terminal, "columns", { get: () => this.columns });
    this.session = new ShellSession({
      world: options.world,
      host: options.host,
      terminal,
      interactive: true,
      history: this.history,
    });
    const completer = new Completer(options.world, this.session);
    this.editor = new LineEditor(
      {
        columns: () => this.columns,
        write: (ansi) => this.raw(ansi),
        isWhole: (text) => readSource(text).kind !== "open",
        complete: (before) => completer.complete(before),
      },
      this.history,
    );
  }

  /** Writes the first prompt. */
  start(): void {
    this.prompt();
  }

  /** What the user typed or pasted. */
  write(data: string): void {
    if (this.lent !== undefined) {
      this.lent.type(data);
      return;
    }
    const keys = this.keys.decode(data);
    if (this.running === undefined) {
      addAll(this.queued, keys);
      void this.edit();
    } else {
      for (const key of keys) this.pressRunning(key);
      this.flushEcho();
    }
  }

  /** undefined at a prompt of the terminal's own host. Keys that the prompt has yet to handle may start a command. */
  get use(): TerminalUse | undefined {
    const { line } = this.command;
    if (this.lent !== undefined) return { outcome: "full-screen", line };
    if (this.running !== undefined || this.editing || this.closed) return { outcome: "running", line };
    const { name: host } = this.session.host;
    return host === this.options.host.name ? undefined : { outcome: "other-host", host };
  }

  /** Enter was pressed, but the shell waits for a closing quote or keyword. */
  get awaitsMoreLines(): boolean {
    return this.running === undefined && this.editor.text.endsWith("\n");
  }

  /** The exit code of the latest command. */
  get exited(): Promise<number> {
    return this.command.exited;
  }

  /** Types at a new prompt, so that an unfinished line stays readable above it. Only while there is no `use`. */
  async type(line: string, pressesEnter: boolean): Promise<void> {
    // This ends a search of the history.
    this.queued.push({ type: "key", name: "cancel" });
    if (this.editor.text !== "") this.queued.push({ type: "key", name: "interrupt" });
    this.queued.push({ type: "text", text: line.replace(/\p{Cc}+/gu, " ") });
    if (pressesEnter) this.queued.push({ type: "key", name: "enter" });
    await this.edit();
  }

  resize(columns: number, rows: number): void {
    this.columns = Math.max(10, columns);
    this.rows = Math.max(2, rows);
    this.lent?.resized();
    if (this.running === undefined && !this.closed) this.editor.resized();
  }

  /** Kills running commands and accepts no more input. */
  async close(): Promise<void> {
    this.closed = true;
    this.running?.abort("SIGTERM");
    await this.session.close();
  }

  private async lend<T>(program: (whole: FullScreenTerminal) => Promise<T>): Promise<T> {
    this.lent = new FullScreen(
      () => ({ columns: this.columns, rows: this.rows }),
      (ansi) => this.raw(ansi),
    );
    try {
      return await program(this.lent);
    } finally {
      this.lent = undefined;
    }
  }

  /** Gives the line editor what was typed ahead, then the queued keys, until a line starts a program. */
  private async edit(): Promise<void> {
    if (this.editing) return;
    this.editing = true;
    try {
      while (this.running === undefined && !this.closed) {
        const ahead = this.input.takeLine();
        if (ahead === "" && this.queued.length === 0) return;
        for (const key of ahead === "" ? this.queued.splice(0, 1) : new KeyDecoder().decode(ahead))
          await this.press(key);
      }
    } finally {
      this.editing = false;
    }
  }

  private async press(key: Key): Promise<void> {
    const outcome = await this.editor.press(key);
    if (outcome === undefined) return;
    switch (outcome.type) {
      case "interrupt":
        this.prompt();
        return;
      case "end":
        this.raw("exit\r\n");
        this.run("exit");
        return;
      case "line":
        if (outcome.text.trim() === "") this.prompt();
        else this.run(outcome.text);
    }
  }

  private pressRunning(key: Key): void {
    if (key.type === "key" && key.name === "interrupt") {
      this.flushEcho();
      this.raw("^C");
      this.atLineStart = false;
      this.input.clear();
      this.running?.abort("SIGINT");
    } else if (key.type === "key" && key.name === "suspend") {
      this.flushEcho();
      this.print("^Z");
      this.session.state?.jobs.foreground?.kill("SIGTSTP");
    } else this.input.press(key);
  }

  private flushEcho(): void {
    this.raw(this.echo);
    this.echo = "";
  }

  private run(line: string): void {
    this.raw(PASTE_OFF);
    const running = new AbortController();
    this.running = running;
    this.atLineStart = true;
    this.observer = this.options.world.observeCommand?.(this.session.host.name, line.trim());
    const done = this.session.run(line, running.signal).then(
      () => this.done(),
      (error: unknown) => {
        this.print(`bash: ${error instanceof Error ? error.message : String(error)}\n`);
        this.done();
      },
    );
    this.command = { line: line.trim(), exited: done.then(() => this.session.status) };
    // The program may read keys that arrived with its line. They are not echoed: the prompt shows those that it leaves.
    for (const key of this.queued.splice(0)) {
      this.pressRunning(key);
      this.echo = "";
    }
  }

  private done(): void {
    this.running = undefined;
    this.observer?.ended(this.session.status);
    if (this.closed) return;
    if (!this.atLineStart) this.raw("\r\n");
    if (this.session.ended) {
      this.closed = true;
      this.options.onEnd(this.session.status);
      return;
    }
    for (const line of this.session.jobNotices()) this.print(`${line}\n`);
    this.input.setEcho(true);
    this.prompt();
    void this.edit();
  }

  private prompt(): void {
    this.raw(PASTE_ON);
    const prompt = this.session.prompt();
    // colored as on Ubuntu, so that commands are easy to find between long outputs
    this.editor.begin(prompt, prompt.replace(/^([^:]+):(.*)(?=[#$] $)/, "\x1b[32m$1\x1b[0m:\x1b[34m$2\x1b[0m"));
    this.atLineStart = false;
  }

  /** Prints program output with terminal line endings. Output of a background job goes above the prompt. */
  private print(data: Buffer | string): void {
    const text = typeof data === "string" ? data : this.decoder.write(data);
    if (text === "" || this.closed) return;
    this.pace.took(text);
    const shown = text.replace(/\r?\n/g, "\r\n");
    if (this.running !== undefined) {
      this.observer?.printed(text);
      this.raw(shown);
      this.atLineStart = text.endsWith("\n");
      return;
    }
    this.editor.wipe();
    this.raw(text.endsWith("\n") ? shown : `${shown}\r\n`);
    this.editor.redraw();
  }

  private raw(text: string): void {
    if (text === "") return;
    this.options.world.onTerminalOutput?.(this, text);
    this.options.onOutput(text);
  }
}
