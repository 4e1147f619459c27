/**
 * The shell's terminal interface: two output streams and one input stream. It is implemented for the UI's terminal, for
 * pipes and for tests.
 */

export interface ShellInput {
  readonly isTerminal: boolean;
  /** The next bytes; undefined at the end of input. Rejects with the signal's reason when `signal` aborts first. */
  read(signal: AbortSignal): Promise<Buffer | undefined>;
  /** Turns the echo of typed keys on or off; only for a terminal. */
  setEcho?(on: boolean): void;
}

export interface ShellTerminal {
  readonly isTerminal: boolean;
  readonly columns: number;
  readonly input: ShellInput;
  /** Gives `program` the full screen until it exits; absent if the terminal is not interactive. */
  lend?<T>(program: (whole: FullScreenTerminal) => Promise<T>): Promise<T>;
  out(data: Buffer | string): void;
  err(data: Buffer | string): void;
  /** Resolves when the display has caught up; undefined if there is no need to wait. */
  drained?(): Promise<void> | undefined;
}

/** A terminal in raw mode: one program, such as an editor, controls every cell and receives every key. */
export interface FullScreenTerminal {
  readonly columns: number;
  readonly rows: number;
  write(ansi: string): void;
  /** raw input; undefined when `signal` aborts */
  read(signal: AbortSignal): Promise<string | undefined>;
  /** @returns a function that unsubscribes */
  onResize(listener: () => void): () => void;
}

/** Empty input, like /dev/null. */
export const noInput: ShellInput = { isTerminal: false, read: () => Promise.resolve(undefined) };

/** A terminal that keeps what is written, for `ssh m2 'command'` inside a pipe and for tests. */
export class CapturingTerminal implements ShellTerminal {
  readonly isTerminal = false;
  readonly columns = 80;
  private readonly outParts: Buffer[] = [];
  private readonly errParts: Buffer[] = [];

  constructor(readonly input: ShellInput = noInput) {}

  out(data: Buffer | string): void {
    this.outParts.push(typeof data === "string" ? Buffer.from(data) : data);
  }
  err(data: Buffer | string): void {
    this.errParts.push(typeof data === "string" ? Buffer.from(data) : data);
  }
  get stdout(): Buffer {
    return Buffer.concat(this.outParts);
  }
  get stderr(): Buffer {
    return Buffer.concat(this.errParts);
  }
}
