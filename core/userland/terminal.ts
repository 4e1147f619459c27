/** What a shell has in place of a teletype: two ways out, one way in. A window's terminal, a pipe and a test each make one. */

export interface ShellInput {
  readonly isTerminal: boolean;
  /** The next bytes; undefined at the end of input. Rejects with the signal's reason when `signal` aborts first. */
  read(signal: AbortSignal): Promise<Buffer | undefined>;
  /** Whether typed keys show; where it is a terminal. */
  setEcho?(on: boolean): void;
}

export interface ShellTerminal {
  readonly isTerminal: boolean;
  readonly columns: number;
  readonly input: ShellInput;
  /** Gives all of it to `program` until that ends; absent where nobody sits at a keyboard. */
  lend?<T>(program: (whole: WholeTerminal) => Promise<T>): Promise<T>;
  out(data: Buffer | string): void;
  err(data: Buffer | string): void;
  /** Until who looks at it has caught up; undefined: at once. */
  drained?(): Promise<void> | undefined;
}

/** A terminal of which one program has every cell and every key, as an editor needs it. */
export interface WholeTerminal {
  readonly columns: number;
  readonly rows: number;
  write(ansi: string): void;
  /** what was typed, untouched; undefined when `signal` aborts */
  read(signal: AbortSignal): Promise<string | undefined>;
  /** @returns the way to stop */
  onResize(listener: () => void): () => void;
}

/** Input that has ended before it began, as /dev/null is. */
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
