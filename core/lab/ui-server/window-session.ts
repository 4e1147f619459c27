/**
 * One window's session, independent of the transport: a snapshot, then changes in order, and replies to commands by ID.
 * The transport provides a send function and calls `receive`.
 */
import { type CommandsOf, isServedBy, type CommandName, type Args } from "../../contract/commands.ts";
import { dispatch, type Handlers } from "../../contract/handlers.ts";
import { checkFrame } from "../../contract/check.ts";
import { CommandError } from "../../contract/backend.ts";
import type { LabBackend, MultiLabBackend, WindowBackend } from "../../contract/backend.ts";
import type { BackendFrame } from "../../contract/protocol.ts";
import type { WindowPace } from "../../contract/window/commands.ts";
import { FrameGatherer } from "./frame-gatherer.ts";
import type { UiSettingsFile } from "./ui-settings.ts";

/** Maximum commands in flight per window. Further ones are rejected as "busy". */
const COMMANDS_IN_FLIGHT_MAX = 128;

type Look = Args<"view.look">;
type ReplyFrame = Extract<BackendFrame, { type: "reply" }>;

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
  readonly #host: LabBackend;
  /** set if the backend has several labs */
  readonly #window: WindowBackend | undefined;
  readonly #send: (frame: BackendFrame) => void;
  readonly #settings: UiSettingsFile | undefined;
  /** the sequence number of the lab's last frame or snapshot */
  #sent = -1;
  #inFlight = 0;
  readonly #number = ++sessions;
  /** the window's subscriptions, by name */
  readonly #looks = new Map<string, Look>();
  #closed = false;
  #pace: WindowPace = "lively";
  readonly #gatherer = new FrameGatherer((frame) => this.#send(frame));
  #stop: () => void = () => undefined;

  readonly #handlers: Handlers<CommandsOf<"window">> = {
    "window.keep": ({ settings }) => this.#settings?.keep(settings),
    "window.pace": ({ pace }) => {
      const wasHidden = this.#pace === "hidden";
      this.#pace = pace;
      if (wasHidden === (pace === "hidden") || this.#closed) return;
      this.#stop();
      this.#follow();
    },
  };

  /** @param send sends one frame to the window; must not throw */
  constructor(host: LabBackend | MultiLabBackend, send: (frame: BackendFrame) => void, settings?: UiSettingsFile) {
    this.#window = "forWindow" in host ? host.forWindow() : undefined;
    this.#host = "forWindow" in host ? this.#window! : host;
    this.#send = send;
    this.#settings = settings;
  }

  /** Sends the snapshot and follows the lab from there on. */
  start(): void {
    this.#window?.onReplaced(() => this.resync());
    this.resync();
    this.#follow();
  }

  #follow(): void {
    this.#stop = this.#host.subscribe((frame) => {
      if (this.#closed || frame.seq <= this.#sent) return;
      this.#sent = frame.seq;
      this.#gatherer.add(frame, this.#pace !== "lively");
    }, this.#pace === "hidden");
  }

  /** Sends a new snapshot, when the window has just connected or has missed a frame. */
  resync(): void {
    if (this.#closed) return;
    const { seq, state } = this.#host.snapshot();
    this.#sent = seq;
    this.#gatherer.reset();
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
      this.#reply(failure(checked.id, new CommandError("busy", "too many commands are in progress")));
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
    if (isServedBy(name, "window")) return dispatch(this.#handlers, name, args);
    return this.#host.execute(name, name === "view.look" ? this.#remember(args as Look) : args);
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    // a closed or disconnected window cannot unsubscribe, and members would otherwise report forever
    for (const look of this.#looks.values())
      this.#host.execute("view.look", { ...look, on: false }).catch(() => undefined);
    this.#stop();
    this.#gatherer.reset();
    this.#window?.close();
  }

  /**
   * Makes the viewer ID unique per session, because a reconnected window's old connection may be detected as dead only
   * later.
   */
  #remember(asked: Look): Look {
    const look = { ...asked, viewer: `${this.#number}:${asked.viewer}` };
    const name = `${look.viewer} ${look.topic} ${look.host}`;
    if (look.on) this.#looks.set(name, look);
    else this.#looks.delete(name);
    return look;
  }

  #reply(frame: ReplyFrame): void {
    if (this.#closed) return;
    // A reply must not overtake the changes that preceded it.
    this.#gatherer.flush();
    this.#send(frame);
  }
}
