/** A window without a page: it connects to the app as the UI does, keeps the lab's state, and sends commands. */
import { once } from "node:events";
import { WebSocket } from "ws";
import { type Args, type CommandName, entryOf, type Reply } from "../../core/contract/commands.ts";
import type { BackendFrame } from "../../core/contract/protocol.ts";
import { reduce } from "../../core/contract/reduce.ts";
import type { LabState } from "../../core/contract/state.ts";
import { SUBPROTOCOL, TOKEN_PREFIX } from "../../core/lab/ui-server/guard.ts";
import { Defect } from "./defect.ts";

type ReplyFrame = Extract<BackendFrame, { type: "reply" }>;

/** Only a command that hangs takes this long. */
const HANGS_MS = { short: 120_000, long: 300_000 };
/** The codes of Node and of the operating system, and the messages of JavaScript's own errors. */
const INTERNAL_CODE = /^(E[A-Z]{2,}|ERR_\w+|unknown-command)$/;
const INTERNAL_MESSAGE =
  /Cannot (read|set|destructure|access)|is not (a function|iterable|defined)|\b(undefined|NaN)\b|\[object |Invalid (array|time)|^$/;

/** The app has refused a command, with a reason that is meant for the user. */
export class Refusal extends Error {
  constructor(
    readonly code: string,
    message: string,
  ) {
    super(message);
  }
}

export class AppWindow {
  state!: LabState;
  /** the output of each terminal since this window connected */
  readonly output = new Map<string, string>();
  private readonly waiting = new Map<number, (reply: ReplyFrame) => void>();
  private onSnapshot: () => void = () => undefined;
  private sent = 0;
  private seq = 0;
  private missedFrame = false;

  private constructor(private readonly socket: WebSocket) {
    socket.on("message", (data: Buffer) => this.receive(JSON.parse(data.toString()) as BackendFrame));
    socket.on("error", () => undefined);
    socket.on("close", () => {
      const error = { code: "ERR_CLOSED", message: "the app has closed the connection" };
      for (const [id, answer] of this.waiting) answer({ type: "reply", id, ok: false, error });
    });
  }

  static async open(url: URL): Promise<AppWindow> {
    const protocols = [SUBPROTOCOL, TOKEN_PREFIX + url.hash.slice(1)];
    const socket = new WebSocket(`ws://${url.host}/contract`, protocols, { origin: url.origin });
    const window = new AppWindow(socket);
    await once(socket, "message");
    return window;
  }

  /** @throws Refusal, or a Defect if the command fails internally or hangs */
  async call<K extends CommandName>(name: K, args: Args<K>): Promise<Reply<K>> {
    if (this.missedFrame) throw new Defect("internal", "the app has skipped a frame of changes");
    const id = ++this.sent;
    let timer: NodeJS.Timeout | undefined;
    const reply = await new Promise<ReplyFrame>((resolve, reject) => {
      timer = setTimeout(() => reject(new Defect("internal", `${name} hangs`)), HANGS_MS[entryOf(name).timeout]);
      this.waiting.set(id, resolve);
      this.socket.send(JSON.stringify({ type: "command", id, name, args }), (error) => error && reject(error));
    }).finally(() => {
      clearTimeout(timer);
      this.waiting.delete(id);
    });
    if (reply.ok) return reply.value as Reply<K>;
    const { code, message } = reply.error;
    if (INTERNAL_CODE.test(code) || INTERNAL_MESSAGE.test(message))
      throw new Defect("internal", `${name} failed internally: ${code}: ${message}`);
    throw new Refusal(code, `${name}: ${message}`);
  }

  /** Like `call`. @returns undefined if the app refuses */
  attempt<K extends CommandName>(name: K, args: Args<K>): Promise<Reply<K> | undefined> {
    return this.call(name, args).catch((error: unknown) => {
      if (error instanceof Refusal) return undefined;
      throw error;
    });
  }

  /** The state with the changes that the lab has not sent yet. */
  async freshState(): Promise<LabState> {
    await new Promise<void>((resolve) => {
      this.onSnapshot = resolve;
      this.socket.send(JSON.stringify({ type: "resync" }));
    });
    return this.state;
  }

  close(): void {
    this.socket.terminate();
  }

  private receive(frame: BackendFrame): void {
    if (frame.type === "reply") return this.waiting.get(frame.id)?.(frame);
    if (frame.type === "snapshot") {
      this.state = frame.state;
      this.onSnapshot();
    } else {
      this.missedFrame ||= frame.seq !== this.seq + 1;
      this.state = frame.changes.reduce(reduce, this.state);
      for (const change of frame.changes)
        if (change.type === "terminal.output")
          this.output.set(change.id, (this.output.get(change.id) ?? "") + change.data);
    }
    this.seq = frame.seq;
  }
}
