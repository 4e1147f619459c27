/**
 * Connects the HTTP/2 state machine to a plain or TLS socket. Output from one event loop turn is sent in one write.
 * Backpressure from the socket holds data back, and reading pauses if the peer sends without reading.
 */
import type { Duplex } from "node:stream";
import type { Connection } from "./connection.ts";

/** Reading pauses when this much output is waiting for the peer. */
const UNSENT_BYTES_MAX = 1024 * 1024;

/** From this size on, a separate write costs less than waiting for the end of a long turn. */
const MUCH_BYTES = 4 * 1024;

export interface LinkEvents {
  /** Data was read at this monotonic time; the state machine has already processed it. */
  onRead(nowMs: number): void;
  /** All collected output has been passed to the socket. */
  onFlushed(): void;
  /** The socket ended, failed or was closed. Called once, after the streams were notified. */
  onGone(error: Error | undefined): void;
}

export class SocketLink {
  private flushing = false;
  private blocked = false;
  private over = false;

  constructor(
    private readonly socket: Duplex,
    private readonly machine: Connection,
    private readonly events: LinkEvents,
  ) {
    socket.on("data", (chunk: Buffer) => this.read(chunk));
    socket.on("drain", () => this.drained());
    socket.on("error", (error: Error) => this.gone(error));
    socket.on("end", () => this.gone(undefined));
    socket.on("close", () => this.gone(undefined));
  }

  /** Schedules a write for the end of this turn. */
  wantFlush(): void {
    if (this.flushing) return;
    this.flushing = true;
    // microtasks resolve calls, whose output should go in the same write; next ticks run after them
    queueMicrotask(this.flushSoon);
  }

  /** Writes early if enough output has accumulated, so the peer can start on it while the rest is produced. */
  flushMuch(): void {
    if (this.machine.outputBytes >= MUCH_BYTES && !this.blocked) this.flush();
  }

  private readonly flushSoon = (): void => process.nextTick(this.flush);

  /** Writes now. */
  readonly flush = (): void => {
    this.flushing = false;
    const { machine, socket } = this;
    if (this.over || socket.destroyed || socket.writableEnded) return;
    while (machine.outputBytes > 0 && !this.blocked) {
      const room = socket.write(machine.take());
      // written synchronously, so the buffer can be reused
      if (socket.writableLength === 0) machine.giveBack();
      if (room) machine.pump();
      else {
        this.blocked = true;
        machine.block(true);
      }
    }
    if (machine.outputBytes === 0) this.events.onFlushed();
  };

  private read(chunk: Buffer): void {
    const { machine } = this;
    const now = performance.now();
    machine.receive(chunk, now);
    this.events.onRead(now);
    if (machine.outputBytes > 0) this.wantFlush();
    if (machine.outputBytes > UNSENT_BYTES_MAX) this.socket.pause();
  }

  private drained(): void {
    this.blocked = false;
    // everything was written, so the buffer can be reused
    this.machine.giveBack();
    this.machine.block(false);
    this.flush();
    if (this.socket.isPaused() && this.machine.outputBytes <= UNSENT_BYTES_MAX) this.socket.resume();
  }

  private gone(error: Error | undefined): void {
    if (this.over) return;
    this.over = true;
    this.machine.lost();
    this.socket.destroy();
    this.events.onGone(error);
  }
}
