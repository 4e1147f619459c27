/** Runs dist/bin/quorum-lab in a real pseudo-terminal, from a shell that reads the terminal afterward. */
import { type ChildProcessWithoutNullStreams, spawn, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { alive, QUORUM_LAB } from "../shell/quorum-lab.ts";

/** util-linux's `script` provides the terminal. That of macOS has other options. */
export const hasScript = spawnSync("script", ["--version"]).status === 0;
export const CTRL_C = "\x03";
export const PROMPT = /root@[^\n]*# /;
/** A whole line and an unfinished one, which a terminal buffers differently. */
export const STRAY_KEYS = "echo stray line\recho stray rest";

const EXITED = /status=(\d+) after=(\S+)\./;
const WAIT = { timeout: 150_000, interval: 20 };
const quoted = (word: string): string => `'${word.replaceAll("'", "'\\''")}'`;

export class PseudoTerminal {
  output = "";
  /** The program's temporary directory, which holds its temporary labs. */
  readonly temporary: string;
  private position = 0;
  private readonly script: ChildProcessWithoutNullStreams;

  /**
   * @param background run the program as a background job of a shell with job control
   * @param data the user's data directory; default: an empty one
   */
  constructor(args: readonly string[], { background = false, data = "" } = {}) {
    const home = mkdtempSync(join(tmpdir(), "quorum-pty-"));
    this.temporary = join(home, "tmp");
    mkdirSync(this.temporary);
    const command = ["sh", "-c", 'echo "pid=$$."; exec "$@"', "sh", process.execPath, QUORUM_LAB, ...args];
    const lines = [
      // The trap keeps this shell alive after Ctrl-C, as an interactive one would be.
      'trap : INT; stty rows 50 cols 200; echo "before=$(stty -g)."',
      background ? `set -m; ${command.map(quoted).join(" ")} & wait $!` : command.map(quoted).join(" "),
      'echo "status=$? after=$(stty -g)."',
      'read -r line; echo "read=$line."',
    ];
    this.script = spawn("script", ["-qfc", lines.join("\n"), "/dev/null"], {
      env: { ...process.env, SHELL: "/bin/sh", XDG_DATA_HOME: data || home, TMPDIR: this.temporary },
    });
    this.script.stdout.setEncoding("utf8").on("data", (text: string) => (this.output += text));
    onTestFinished(async () => {
      try {
        await this.hangUp();
      } finally {
        if (alive(this.pid)) this.kill("SIGKILL");
        rmSync(home, { recursive: true, force: true });
      }
    });
  }

  private get pid(): number {
    return Number(/pid=(\d+)\./.exec(this.output)![1]);
  }

  type(keys: string): void {
    this.script.stdin.write(keys);
  }

  kill(signal: NodeJS.Signals): void {
    process.kill(this.pid, signal);
  }

  /** Waits for output that follows the previous match. */
  async sees(pattern: RegExp): Promise<RegExpExecArray> {
    const rest = (): string => this.output.slice(this.position);
    await expect.poll(rest, WAIT).toMatch(new RegExp(`${pattern.source}|${EXITED.source}`));
    const match = pattern.exec(rest());
    if (match === null) throw new Error(`the program exited without printing ${String(pattern)}:\n${this.output}`);
    this.position += match.index + match[0].length;
    return match;
  }

  /** Closes the terminal, and waits until the program has removed its labs. */
  async hangUp(): Promise<void> {
    this.script.kill("SIGKILL");
    await expect.poll(() => readdirSync(this.temporary)).toEqual([]);
  }

  /**
   * Waits for the program to exit, and checks that it left the terminal as it found it.
   * @returns the exit code, and what the shell then read that was typed before the exit
   */
  async exit(): Promise<{ status: number; unread: string }> {
    const [, status, after] = await this.sees(EXITED);
    expect(after, "the terminal's settings").toBe(/before=(\S+)\./.exec(this.output)![1]);
    expect(this.output.lastIndexOf("\x1b[?2004h"), "bracketed paste").toBeLessThanOrEqual(
      this.output.lastIndexOf("\x1b[?2004l"),
    );
    this.type("<end>\r");
    const [, line] = await this.sees(/read=(.*)\.\r/);
    return { status: Number(status), unread: line!.replace("<end>", "") };
  }
}
