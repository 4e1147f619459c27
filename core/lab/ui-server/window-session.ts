/**
 * One window's side of the contract, whatever carries it: a snapshot, then changes in order, and commands answered by id.
 * The carrier gives a way to send a value and calls `receive`; nothing here knows sockets or IPC.
 */
import { checkFrame } from "../../contract/check.ts";
import { CommandError } from "../../contract/host.ts";
import type { LabHost, LabHosts, WindowHost } from "../../contract/host.ts";
import type { CommandName, Commands, HostFrame } from "../../contract/protocol.ts";
import type { WindowSettings } from "./window-settings.ts";

/** Commands of one window that may be under way at a time; the next one is refused as "busy". */
const COMMANDS_IN_FLIGHT_MAX = 128;

type Look = Commands["view.look"]["args"];
type ReplyFrame = Extract<HostFrame, { type: "reply" }>;

function failure(id: number, error: unknown): ReplyFrame {
  if (error instanceof Error) {
    const code = (error as { readonly code?: unknown }).code;
    return {
      type: "reply",
      id,
      ok: false,
      error: { code: typeof code === "string" ? code : "failed", message: error.message },
    };
  }
  return { type: "reply", id, ok: false, error: { code: "failed", message: String(error) } };
}

let sessions = 0;

export class WindowSession {
  readonly #host: LabHost;
  /** where several labs can be shown */
  readonly #window: WindowHost | undefined;
  readonly #send: (frame: HostFrame) => void;
  readonly #settings: WindowSettings | undefined;
  /** changes up to here are in what the window has */
  #sent = -1;
  #inFlight = 0;
  readonly #number = ++sessions;
  /** what it said that it looks at, by name */
  readonly #looks = new Map<string, Look>();
  #closed = false;
  #stop: () => void = () => undefined;

  /** @param send gives one frame to the window; must not throw */
  constructor(host: LabHost | LabHosts, send: (frame: HostFrame) => void, settings?: WindowSettings) {
    this.#window = "forWindow" in host ? host.forWindow() : undefined;
    this.#host = "forWindow" in host ? this.#window! : host;
    this.#send = send;
    this.#settings = settings;
  }

  /** Sends the snapshot and follows the lab from there on. */
  start(): void {
    this.#window?.onReplaced(() => this.resync());
    this.resync();
    this.#stop = this.#host.subscribe((frame) => {
      if (this.#closed || frame.seq <= this.#sent) return;
      this.#sent = frame.seq;
      this.#send(frame);
    });
  }

  /** A new snapshot: the window missed something, or has just come. */
  resync(): void {
    if (this.#closed) return;
    const { seq, state } = this.#host.snapshot();
    this.#sent = seq;
    this.#send({ type: "snapshot", seq, at: Date.now(), state });
  }

  /** One frame from the window, as parsed JSON. */
  async receive(value: unknown): Promise<void> {
    const checked = checkFrame(value);
    if (!checked.ok) {
      if (checked.id !== null) this.#reply(failure(checked.id, new CommandError(checked.code, checked.message)));
      return;
    }
    if (this.#inFlight >= COMMANDS_IN_FLIGHT_MAX) {
      this.#reply(failure(checked.id, new CommandError("busy", "too many commands are under way")));
      return;
    }
    this.#inFlight += 1;
    try {
      const result = await this.#execute(checked.name, checked.args);
      this.#reply({ type: "reply", id: checked.id, ok: true, value: result ?? null });
    } catch (error) {
      this.#reply(failure(checked.id, error));
    } finally {
      this.#inFlight -= 1;
    }
  }

  async #execute(name: CommandName, args: unknown): Promise<unknown> {
    // whatever lab or recording is shown
    if (name === "window.keep") return this.#settings?.keep((args as Commands["window.keep"]["args"]).settings);
    return this.#host.execute(name, name === "view.look" ? this.#remember(args as Look) : args);
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    // a window that is closed or torn off says no more that it has ended to look, and members would tell it for ever
    for (const look of this.#looks.values())
      this.#host.execute("view.look", { ...look, on: false }).catch(() => undefined);
    this.#stop();
    this.#window?.close();
  }

  /** A window that comes back is another viewer: its earlier connection may be known dead only later. */
  #remember(asked: Look): Look {
    const look = { ...asked, viewer: `${this.#number}:${asked.viewer}` };
    const name = `${look.viewer} ${look.topic} ${look.host}`;
    if (look.on) this.#looks.set(name, look);
    else this.#looks.delete(name);
    return look;
  }

  #reply(frame: ReplyFrame): void {
    if (!this.#closed) this.#send(frame);
  }
}
