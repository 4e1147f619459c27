/** One end of a simulated connection, with the socket interface that node:http needs. It sends through a `Wire`. */
import { Duplex } from "node:stream";

/** Carries bytes from one end to the other. */
export interface Wire {
  /** @param taken called when the sender may continue */
  carry(chunk: Buffer, taken: () => void): void;
  /** nothing more will be sent */
  finish(): void;
  /** this end closed abruptly */
  reset(): void;
}

export class SimulatedSocket extends Duplex {
  connecting = true;
  wire: Wire | undefined;
  private readonly unsent: (() => void)[] = [];

  constructor() {
    super({ allowHalfOpen: false });
  }

  connected(wire: Wire): void {
    this.wire = wire;
    this.connecting = false;
    this.emit("connect");
    for (const send of this.unsent.splice(0)) send();
  }

  override _write(chunk: Buffer, _encoding: BufferEncoding, taken: () => void): void {
    if (this.wire === undefined) this.unsent.push(() => this._write(chunk, _encoding, taken));
    else this.wire.carry(chunk, taken);
  }

  override _writev(chunks: readonly { readonly chunk: Buffer }[], taken: () => void): void {
    this._write(Buffer.concat(chunks.map(({ chunk }) => chunk)), "binary", taken);
  }

  override _final(done: () => void): void {
    if (this.wire === undefined) this.unsent.push(() => this._final(done));
    else {
      this.wire.finish();
      done();
    }
  }

  override _read(): void {
    // bytes are pushed as they arrive
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.wire?.reset();
    done(error);
  }

  // the other socket methods that node:http calls; timeouts use the member's own clock
  setTimeout(): this {
    return this;
  }
  setNoDelay(): this {
    return this;
  }
  setKeepAlive(): this {
    return this;
  }
  ref(): this {
    return this;
  }
  unref(): this {
    return this;
  }
}
