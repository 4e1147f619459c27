/**
 * The type of a command-line program: a function from argv, environment and standard streams to an exit code. The same
 * function runs as a standalone process (`dist/bin/etcdctl`) and inside a lab's shell, which supplies the streams, the
 * paths and the host's address book.
 */
import type { HostAddressBook } from "../base/platform/address-book.ts";

export interface ProgramIo {
  /** without the program's own name */
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string | undefined>>;
  /** as the user sees it */
  readonly cwd: string;
  readonly stdin: ProgramInput;
  readonly stdinIsTerminal: boolean;
  readonly stdout: ProgramOutput;
  readonly stderr: ProgramOutput;
  /**
   * Switches the terminal's echo off and on again, where stdin is one: typed keys then come as they are, Enter as a
   * carriage return.
   */
  setEcho?(on: boolean): void;
  /** Maps a path as typed (absolute, or relative to `cwd`) to a real path on this machine. */
  path(name: string): string;
  /** An open file by the number under which a shell handed it over (`flock 9`). Absent where there is no such shell. */
  descriptor?(number: number): OpenDescriptor | undefined;
  readonly addressBook: HostAddressBook;
  /** How many ms the clock of a lab's host is ahead of the true time (see `hostTime`). Absent outside a lab. */
  clockSkewMs?(): number;
  /** rights that new files do not get; absent: 022 */
  readonly umask?: number;
  /** Aborted on Ctrl-C or SIGTERM, with reason "SIGINT" or "SIGTERM". */
  readonly signal: AbortSignal;
  /**
   * Signals, for a program that does more than read and write. Absent where the system itself stops and ends the
   * process.
   */
  readonly job?: {
    onStop(listener: (stopped: boolean) => void): () => void;
    /** undefined while it runs */
    continued(): Promise<void> | undefined;
    /**
     * For long work: others get their turn, and who reads its output catches up. Rejects where a signal has come, and
     * from then on its stderr shows no text, only bytes.
     */
    heed(): Promise<void>;
  };
  /**
   * Says that signals may end the program on the spot, as they end any that does not catch them. Absent where there is
   * no process of its own.
   */
  leaveSignals?(): void;
  /**
   * Runs a child command line (`etcdctl watch -- cmd`, `lock`) with `env` added to this program's own and gives its
   * exit code. Absent where no child can be started.
   * @param streams in place of this program's own; heeded inside a lab's shell, where such programs run
   */
  spawn?(argv: readonly string[], env: Readonly<Record<string, string>>, streams?: ChildStreams): Promise<number>;
}

/** The same object for all who share the open file. */
export interface OpenDescriptor {
  /** this machine's number of it; a pipe has none */
  readonly file: number | undefined;
  /** the input that the login came with, and no file, pipe or here-document */
  readonly ofLogin: boolean;
  /** Calls `listener` when the last of those who hold it has closed it. */
  onClose(listener: () => void): void;
}

export interface ChildStreams {
  readonly stdin?: AsyncIterable<Buffer>;
  readonly stdout?: ProgramOutput;
  readonly stderr?: ProgramOutput;
  /** it inherits no variables but those that are given */
  readonly bare?: boolean;
  /** its folder, where that is another than this program's */
  readonly cwd?: string;
  /** ends the child, beside this program's own; its reason is the signal's name */
  readonly signal?: AbortSignal;
}

export interface ProgramInput extends AsyncIterable<Buffer> {
  /** Gives back what was read too far, so that who reads next gets it. Absent where nobody does. */
  unread?(data: Buffer): void;
}

export interface ProgramOutput {
  write(data: Buffer | string): void;
  /** Resolves when who reads it has caught up; for programs that write without end. */
  drained?(): Promise<void>;
  readonly isTerminal: boolean;
  /** width in columns, where it is a terminal */
  readonly columns?: number;
}

/** Resolves with the exit code; it rejects only on a defect. */
export type Program = (io: ProgramIo) => Promise<number>;
