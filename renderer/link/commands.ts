/** Sends numbered commands and matches their replies. A command is rejected on a disconnect or a timeout. */
import { entryOf, type CommandName, type Args, type Reply } from "../../core/contract/commands.ts";
import type { BackendFrame, BackendConnection } from "../../core/contract/protocol.ts";
import { text } from "../text/index.ts";

const TIMEOUTS_MS = { short: 30_000, long: 30 * 60_000 };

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
  call<K extends CommandName>(name: K, args: Args<K>): Promise<Reply<K>> {
    if (!this.#connected) return Promise.reject(new CommandFailed("disconnected", text.errors.disconnected));
    const id = this.#next;
    this.#next += 1;
    return new Promise<Reply<K>>((resolve, reject) => {
      const timer = setTimeout(() => {
        this.#waiting.delete(id);
        reject(new CommandFailed("timeout", text.errors.timeout));
      }, TIMEOUTS_MS[entryOf(name).timeout]);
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
