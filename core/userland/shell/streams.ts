/**
 * Open files, pipes and the terminal. All holders of a stream share its position, and it closes when the last one
 * releases it.
 */
import type { Socket } from "node:net";
import type { OpenDescriptor } from "../../programs/program.ts";
import { writeAll } from "../tools/text/write-all.ts";
import type { ShellInput } from "../terminal.ts";
import { closeSync, readSync } from "../../base/platform/confinement/fs.ts";

export interface Input {
  readonly isTerminal: boolean;
  /** a regular file: programs can push back excess input */
  readonly seeks?: boolean;
  /** /dev/null and similar devices */
  readonly isDevice?: boolean;
  /** The next bytes, or undefined at EOF. Rejects if `signal` aborts first. */
  read(signal: AbortSignal): Promise<Buffer | undefined> | Buffer | undefined;
  close?(): void;
  setEcho?(on: boolean): void;
}

export interface Output {
  readonly isTerminal: boolean;
  readonly columns?: number;
  /** @returns false if there is no reader left */
  write(data: Buffer): boolean;
  /** resolves when the reader has caught up; undefined if there is no need to wait */
  drained?(): Promise<void> | undefined;
  /** aborts when the last reader has closed */
  readonly deserted?: AbortSignal;
  close?(): void;
}

const CHUNK_BYTES = 64 * 1024;

/** A reference-counted open file. Every holder must release it. */
export class OpenFile implements OpenDescriptor {
  private holders = 0;
  private ahead: Buffer | undefined;
  private readonly listeners: (() => void)[] = [];

  constructor(
    readonly input: Input | undefined,
    readonly output: Output | undefined,
    readonly file: number | undefined = undefined,
    readonly ofLogin = false,
  ) {}

  hold(): this {
    this.holders++;
    return this;
  }
  release(): void {
    if (--this.holders > 0) return;
    this.input?.close?.();
    this.output?.close?.();
    for (const listener of this.listeners.splice(0)) listener();
  }
  onClose(listener: () => void): void {
    this.listeners.push(listener);
  }

  async read(signal: AbortSignal): Promise<Buffer | undefined> {
    const { ahead } = this;
    this.ahead = undefined;
    return ahead ?? (await this.input?.read(signal));
  }

  /** Pushes back excess input for the next reader. */
  unread(data: Buffer): void {
    if (data.length > 0) this.ahead = this.ahead === undefined ? data : Buffer.concat([data, this.ahead]);
  }
}

/** A file on the local computer. */
export function realFile(file: number, reads: boolean, writes: boolean): OpenFile {
  let closed = false;
  const close = (): void => {
    if (!closed) closeSync(file);
    closed = true;
  };
  const read = (): Buffer | undefined => {
    const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
    const size = readSync(file, chunk, 0, CHUNK_BYTES, null);
    return size === 0 ? undefined : chunk.subarray(0, size);
  };
  const write = (data: Buffer): boolean => {
    writeAll(file, data);
    return true;
  };
  return new OpenFile(
    reads ? { isTerminal: false, seeks: true, read, close } : undefined,
    writes ? { isTerminal: false, write, close } : undefined,
    file,
  );
}

/** A connection. Received data is buffered in a pipe until it is read. */
export function socketFile(socket: Socket): OpenFile {
  const come = new Pipe();
  socket.on("close", () => come.end());
  socket.on("data", (piece: Buffer) => {
    come.write(piece);
    const drained = come.drained();
    if (drained === undefined) return;
    socket.pause();
    void drained.then(() => socket.resume());
  });
  let written: Promise<void> | undefined;
  const write = (data: Buffer): boolean => {
    if (socket.writable) written = new Promise((resolve) => socket.write(data, () => resolve()));
    return socket.writable;
  };
  const drained = (): Promise<void> | undefined => (socket.writableNeedDrain ? written : undefined);
  const close = (): void => socket.unref().destroySoon();
  return new OpenFile(
    { isTerminal: false, read: (signal) => come.read(signal), close },
    { isTerminal: false, write, drained },
  );
}

/** Input from a buffer, such as a here-document. */
export function givenInput(data: Buffer): OpenFile {
  let left: Buffer | undefined = data.length === 0 ? undefined : data;
  const read = (): Buffer | undefined => {
    const next = left;
    left = undefined;
    return next;
  };
  return new OpenFile({ isTerminal: false, read }, { isTerminal: false, write: () => true });
}

/** /dev/null or, with a byte generator, /dev/zero and /dev/urandom. */
export function device(make?: (bytes: number) => Buffer, write = (): boolean => true): OpenFile {
  return new OpenFile(
    { isTerminal: false, isDevice: true, read: () => make?.(CHUNK_BYTES) },
    { isTerminal: false, write },
  );
}

/** /dev/full, which scripts use to test their handling of a full disk. */
export function fullDevice(): OpenFile {
  const write = (): never => {
    throw Object.assign(new Error("ENOSPC: no space left on device"), { code: "ENOSPC" });
  };
  return device((bytes) => Buffer.alloc(bytes), write);
}

export function terminalInput(input: ShellInput): OpenFile {
  return new OpenFile(
    { isTerminal: input.isTerminal, read: (signal) => input.read(signal), setEcho: (on) => input.setEcho?.(on) },
    undefined,
    undefined,
    true,
  );
}

const CAPTURE_BYTES = 512 * 1024 * 1024;

/** Collects output for `$(...)`. */
export class Capture implements Output {
  readonly isTerminal = false;
  private readonly parts: Buffer[] = [];
  private size = 0;

  write(data: Buffer): boolean {
    this.size += data.length;
    if (this.size <= CAPTURE_BYTES) this.parts.push(data);
    return this.size <= CAPTURE_BYTES;
  }
  /** @throws RangeError if the output exceeded the limit */
  get bytes(): Buffer {
    if (this.size > CAPTURE_BYTES) throw new RangeError("too much");
    return this.parts.length === 1 ? this.parts[0]! : Buffer.concat(this.parts);
  }
}

/** A pipe's capacity, above which writers that support backpressure wait. */
const PIPE_BYTES = 64 * 1024;

class Pipe {
  private chunks: Buffer[] = [];
  private size = 0;
  private ended = false;
  private readonly left = new AbortController();
  private wakeReader: (() => void) | undefined;
  private wakeWriters: (() => void)[] = [];

  write(data: Buffer): boolean {
    if (this.deserted.aborted) return false;
    if (data.length > 0) {
      this.chunks.push(data);
      this.size += data.length;
      this.wakeReader?.();
    }
    return true;
  }

  drained(): Promise<void> | undefined {
    if (this.deserted.aborted || this.size < PIPE_BYTES) return undefined;
    return new Promise((resolve) => this.wakeWriters.push(resolve));
  }

  read(signal: AbortSignal): Buffer | undefined | Promise<Buffer | undefined> {
    if (this.chunks.length > 0) return this.take();
    if (this.ended) return undefined;
    return new Promise((resolve, reject) => {
      const onAbort = (): void => {
        this.wakeReader = undefined;
        reject(new Error("interrupted"));
      };
      this.wakeReader = () => {
        this.wakeReader = undefined;
        signal.removeEventListener("abort", onAbort);
        resolve(this.chunks.length > 0 ? this.take() : undefined);
      };
      if (signal.aborted) onAbort();
      else signal.addEventListener("abort", onAbort, { once: true });
    });
  }

  end(): void {
    this.ended = true;
    this.wakeReader?.();
  }

  get deserted(): AbortSignal {
    return this.left.signal;
  }

  desert(): void {
    this.left.abort();
    this.chunks = [];
    this.letWrite();
  }

  private take(): Buffer {
    const all = this.chunks.length === 1 ? this.chunks[0]! : Buffer.concat(this.chunks);
    this.chunks = [];
    this.size = 0;
    this.letWrite();
    return all;
  }

  private letWrite(): void {
    for (const wake of this.wakeWriters.splice(0)) wake();
  }
}

export function pipe(): { readonly reader: OpenFile; readonly writer: OpenFile } {
  const made = new Pipe();
  const output: Output = {
    isTerminal: false,
    write: (data) => made.write(data),
    drained: () => made.drained(),
    deserted: made.deserted,
    close: () => made.end(),
  };
  return {
    reader: new OpenFile(
      { isTerminal: false, read: (signal) => made.read(signal), close: () => made.desert() },
      undefined,
    ),
    writer: new OpenFile(undefined, output),
  };
}
