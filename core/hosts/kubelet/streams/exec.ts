/**
 * Serves `kubectl exec` over a WebSocket. The command sees the container's files and programs, as with `crictl exec`.
 */
import type { RawData, WebSocket } from "ws";
import { execInContainer, missingShellRemark } from "../../../userland/commands/containers/container-exec.ts";
import { ContainerError, type ContainerControl } from "../../../userland/containers.ts";
import { ShellSession } from "../../../userland/shell-session.ts";
import { TerminalSession } from "../../../userland/terminal-session.ts";
import type { ShellTerminal } from "../../../userland/terminal.ts";
import type { ShellHost, ShellWorld } from "../../../userland/world.ts";
import { CLOSE, ERROR, RESIZE, sendOn, STDERR, STDIN, STDOUT } from "./channels.ts";

const SHELL = /^(?:\/bin\/)?(?:ba)?sh$/;

export interface ExecRequest {
  readonly world: ShellWorld;
  readonly containers: ContainerControl;
  readonly id: string;
  readonly command: readonly string[];
  readonly tty: boolean;
}

/** The stdin stream, as a terminal reads it. */
class Input {
  readonly isTerminal = false;
  private readonly parts: Buffer[] = [];
  private ended = false;
  private wake: (() => void) | undefined;

  push(data: Buffer): void {
    this.parts.push(data);
    this.wake?.();
  }
  end(): void {
    this.ended = true;
    this.wake?.();
  }
  async read(signal: AbortSignal): Promise<Buffer | undefined> {
    while (this.parts.length === 0 && !this.ended && !signal.aborted) {
      await new Promise<void>((resolve) => {
        this.wake = resolve;
        signal.addEventListener("abort", () => resolve(), { once: true });
      });
    }
    return this.parts.shift();
  }
}

function bytesOf(data: RawData): Buffer {
  return Array.isArray(data) ? Buffer.concat(data) : Buffer.isBuffer(data) ? data : Buffer.from(data);
}

/** Runs the client's command and closes the connection when it exits. @param hasInput whether the client sends stdin */
export async function serveExec(socket: WebSocket, request: ExecRequest, hasInput: boolean): Promise<void> {
  const stop = new AbortController();
  const input = new Input();
  if (!hasInput) input.end();
  let typed: TerminalSession | undefined;
  const send = (stream: number, data: Buffer | string): void => sendOn(socket, stream, data);
  socket.on("message", (raw: RawData) => {
    const data = bytesOf(raw);
    const rest = data.subarray(1);
    if (data[0] === STDIN && typed !== undefined) typed.write(rest.toString("utf8"));
    else if (data[0] === STDIN) input.push(rest);
    else if (data[0] === CLOSE && rest[0] === STDIN) input.end();
    else if (data[0] === RESIZE) {
      const { Width, Height } = JSON.parse(rest.toString()) as { readonly Width: number; readonly Height: number };
      typed?.resize(Width, Height);
    }
  });
  socket.on("close", () => stop.abort("SIGHUP"));
  const { containers, id, command, world } = request;
  const remark = (text: string): void =>
    request.tty ? send(STDOUT, `lab: ${text}\r\n`) : send(STDERR, `lab: ${text}\n`);
  let status: object = { metadata: {}, status: "Success" };
  try {
    let code: number;
    if (request.tty && command.length === 1 && SHELL.test(command[0]!)) {
      const host = containers.inside(id);
      const missing = missingShellRemark(containers, id, command[0]!);
      if (missing !== undefined) remark(missing);
      code = await new Promise<number>((resolve) => {
        typed = new TerminalSession({
          world,
          host,
          columns: 80,
          rows: 24,
          onOutput: (data) => send(STDOUT, data),
          onEnd: resolve,
        });
        stop.signal.addEventListener("abort", () => void typed?.close().then(() => resolve(0)), { once: true });
        typed.start();
      });
    } else {
      const terminal: ShellTerminal = {
        isTerminal: false,
        columns: 80,
        input,
        out: (data) => send(STDOUT, data),
        err: (data) => send(request.tty ? STDOUT : STDERR, data),
      };
      code = await execInContainer(
        { runOn: (host, line, own, signal) => runOn(world, host, line, own, signal), enter: () => undefined, remark },
        { containers },
        id,
        command,
        terminal,
        stop.signal,
      );
    }
    if (code !== 0)
      status = {
        metadata: {},
        status: "Failure",
        message: `command terminated with non-zero exit code: exit status ${code}`,
        reason: "NonZeroExitCode",
        details: { causes: [{ reason: "ExitCode", message: String(code) }] },
      };
  } catch (error) {
    if (!(error instanceof ContainerError)) throw error;
    status = {
      metadata: {},
      status: "Failure",
      message: `Internal error occurred: error executing command in container: failed to exec in container: failed to start exec: ${error.message}`,
      reason: "InternalError",
      details: { causes: [{ message: error.message }] },
      code: 500,
    };
  }
  send(ERROR, JSON.stringify(status));
  socket.close(1000);
}

async function runOn(
  world: ShellWorld,
  host: ShellHost,
  line: string,
  terminal: ShellTerminal,
  signal: AbortSignal,
): Promise<number> {
  const session = new ShellSession({ world, host, terminal, interactive: false, inner: true });
  try {
    return await session.run(line, signal);
  } finally {
    await session.close();
  }
}
