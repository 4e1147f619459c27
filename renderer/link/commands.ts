/** Sends numbered commands and matches their replies. A command is rejected on a disconnect or a timeout. */
import { isBackupCommand } from "../../core/contract/backups/commands.ts";
import type { CommandName, Commands, BackendFrame, BackendConnection } from "../../core/contract/protocol.ts";
import { text } from "../text/index.ts";

const TIMEOUT_MS = 30_000;
/** The timeout for commands that copy, pack or unpack whole labs, read whole files, or wait for members to exit. */
const LONG_MS = 30 * 60_000;
const LONG: ReadonlySet<CommandName> = new Set<CommandName>([
  "labs.list",
  "labs.clone",
  "labs.save",
  "labs.import",
  "labs.delete",
  "labs.open",
  "labs.stop",
  "lessons.start",
  "lessons.reset",
  "lessons.leave",
  "lessons.keep",
  "rehearsal.plan",
  "rehearsal.cancel",
  "snapshots.inspect",
  "class.add",
  "rehearsal.plan",
  "rehearsal.cancel",
  "drill.leave",
  "drill.again",
  "drill.exam.end",
  "drill.check",
]);

class CommandFailed extends Error {
  readonly code: string;

  constructor(code: string, message: string) {
    super(message);
    this.name = "CommandFailed";
    this.code = code;
  }
}

interface Waiting {
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: CommandFailed) => void;
  readonly timer: ReturnType<typeof setTimeout>;
}

export class CommandChannel {
  readonly #link: BackendConnection;
  readonly #waiting = new Map<number, Waiting>();
  #next = 1;
  #connected = false;

  constructor(link: BackendConnection) {
    this.#link = link;
    link.onFrame((frame) => {
      if (frame.type === "reply") this.#settle(frame);
    });
    link.onConnection((connected, reason) => {
      this.#connected = connected;
      if (!connected && reason !== "silent") this.#dropAll();
    });
  }

  /** @throws CommandFailed with the backend's error code, "disconnected" or "timeout" */
  call<K extends CommandName>(name: K, args: Commands[K]["args"]): Promise<Commands[K]["reply"]> {
    if (!this.#connected) return Promise.reject(new CommandFailed("disconnected", text.errors.disconnected));
    const id = this.#next;
    this.#next += 1;
    return new Promise<Commands[K]["reply"]>((resolve, reject) => {
      const timer = setTimeout(
        () => {
          this.#waiting.delete(id);
          reject(new CommandFailed("timeout", text.errors.timeout));
        },
        LONG.has(name) || isBackupCommand(name) ? LONG_MS : TIMEOUT_MS,
      );
      this.#waiting.set(id, { resolve: resolve as (value: unknown) => void, reject, timer });
      this.#link.send({ type: "command", id, name, args });
    });
  }

  #settle(frame: Extract<BackendFrame, { type: "reply" }>): void {
    const waiting = this.#waiting.get(frame.id);
    if (waiting === undefined) return;
    this.#waiting.delete(frame.id);
    clearTimeout(waiting.timer);
    if (frame.ok) waiting.resolve(frame.value);
    else waiting.reject(new CommandFailed(frame.error.code, frame.error.message));
  }

  #dropAll(): void {
    for (const waiting of this.#waiting.values()) {
      clearTimeout(waiting.timer);
      waiting.reject(new CommandFailed("disconnected", text.errors.disconnected));
    }
    this.#waiting.clear();
  }
}
