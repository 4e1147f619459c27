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
  /** a file: programs can give back what they read too far */
  readonly seeks?: boolean;
  /** /dev/null and its like */
  readonly isDevice?: boolean;
  /** The next bytes; undefined at the end. Rejects when `signal` aborts first. */
  read(signal: AbortSignal): Promise<Buffer | undefined> | Buffer | undefined;
  close?(): void;
  setEcho?(on: boolean): void;
}

export interface Output {
  readonly isTerminal: boolean;
  readonly columns?: number;
  /** @returns false: nobody reads it any more */
  write(data: Buffer): boolean;
  /** until who reads it has caught up; undefined: at once */
  drained?(): Promise<void> | undefined;
  /** aborts when nobody reads it any more */
  readonly deserted?: AbortSignal;
  close?(): void;
}

const CHUNK_BYTES = 64 * 1024;

/** One open file. Whoever takes it holds it, and lets it go again. */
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

  /** Gives back what was read too far: whoever reads next gets it. */
  unread(data: Buffer): void {
    if (data.length > 0) this.ahead = this.ahead === undefined ? data : Buffer.concat([data, this.ahead]);
  }
}

/** A file of the machine. */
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

/** A connection. What comes waits in a pipe until somebody reads. */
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

/** Text that is there already: a here-document. */
export function givenInput(data: Buffer): OpenFile {
  let left: Buffer | undefined = data.length === 0 ? undefined : data;
  const read = (): Buffer | undefined => {
    const next = left;
    left = undefined;
    return next;
  };
  return new OpenFile({ isTerminal: false, read }, { isTerminal: false, write: () => true });
}

/** /dev/null; with what makes their bytes, /dev/zero and /dev/urandom. */
export function device(make?: (bytes: number) => Buffer, write = (): boolean => true): OpenFile {
  return new OpenFile(
    { isTerminal: false, isDevice: true, read: () => make?.(CHUNK_BYTES) },
    { isTerminal: false, write },
  );
}

/** /dev/full, with which scripts try how they take a full disk. */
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

/** Keeps what is written, for `$(...)`. */
export class Capture implements Output {
  readonly isTerminal = false;
  private readonly parts: Buffer[] = [];
  private size = 0;

  write(data: Buffer): boolean {
    this.size += data.length;
    if (this.size <= CAPTURE_BYTES) this.parts.push(data);
    return this.size <= CAPTURE_BYTES;
  }
  /** @throws RangeError where more came than it keeps */
  get bytes(): Buffer {
    if (this.size > CAPTURE_BYTES) throw new RangeError("too much");
    return this.parts.length === 1 ? this.parts[0]! : Buffer.concat(this.parts);
  }
}

/** As much as may wait in a pipe before those who can wait do so. */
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

/** What is written into the one comes out of the other. */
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
