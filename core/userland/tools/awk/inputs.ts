/** The sources of `getline`: files and commands, each opened on first use, and the shared standard input. */
import { fileError } from "../../../base/platform/errno-text.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import { AwkError } from "./errors.ts";
import type { PatternStore } from "./pattern.ts";
import { Pipe } from "./pipe.ts";
import { RecordReader, type Source } from "./record-reader.ts";
import { closeSync, openSync, readSync } from "../../../base/platform/permissions/fs.ts";

const CHUNK = 64 * 1024;

interface Input {
  readonly reader: RecordReader;
  close(): number | Promise<number>;
}

export class Inputs {
  private readonly files = new Map<string, Input>();
  private readonly commands = new Map<string, Input>();
  private typed: Input | undefined;
  private stdin: AsyncIterator<Buffer> | undefined;

  /** @param beforeWait called before a command runs, and when no input is available yet */
  constructor(
    private readonly io: ProgramIo,
    private readonly patterns: PatternStore,
    private readonly beforeWait: () => void,
  ) {}

  get standard(): Input {
    if (this.typed !== undefined) return this.typed;
    const stdin = (this.stdin = this.io.stdin[Symbol.asyncIterator]());
    const source: Source = () => {
      this.beforeWait();
      return stdin.next().then(({ done, value }) => (done === true ? undefined : (value as Buffer)));
    };
    return (this.typed = { reader: new RecordReader(source, this.patterns), close: () => 0 });
  }

  /** Throws the system's error if the file does not exist. */
  open(name: string): Input {
    if (name === "-" || name === "/dev/stdin") return this.standard;
    if (name === "/dev/null") return { reader: new RecordReader(() => undefined, this.patterns), close: () => 0 };
    const file = openSync(this.io.path(name), "r");
    let open = true;
    const close = (): number => {
      if (open) closeSync(file);
      open = false;
      return 0;
    };
    const source: Source = () => {
      const bytes = Buffer.allocUnsafe(CHUNK);
      const size = open ? readInto(file, bytes) : 0;
      return size === 0 ? undefined : bytes.subarray(0, size);
    };
    return { reader: new RecordReader(source, this.patterns), close };
  }

  file(name: string): RecordReader {
    let input = this.files.get(name);
    if (input === undefined) this.files.set(name, (input = this.open(name)));
    return input.reader;
  }

  /** @returns undefined if commands cannot be run */
  command(line: string): RecordReader | undefined {
    const known = this.commands.get(line);
    if (known !== undefined || this.io.spawn === undefined) return known?.reader;
    this.beforeWait();
    const stdout = new Pipe();
    const done = this.io.spawn(["sh", "-c", line], {}, { stdout }).finally(() => stdout.end());
    const input: Input = {
      reader: new RecordReader(() => (this.beforeWait(), stdout.read()), this.patterns),
      close: () => {
        stdout.abandon();
        return Promise.race([done, stdout.broken.then(() => BROKEN_PIPE)]);
      },
    };
    this.commands.set(line, input);
    return input.reader;
  }

  /** @returns undefined if nothing with that name is open */
  close(name: string): number | Promise<number> | undefined {
    const input = this.files.get(name) ?? this.commands.get(name);
    this.files.delete(name);
    this.commands.delete(name);
    return input?.close();
  }

  /** Commands that are still writing lose their reader, and are not waited for. */
  closeAll(): void {
    void this.stdin?.return?.();
    for (const input of [...this.files.values(), ...this.commands.values()]) void input.close();
  }
}

function readInto(file: number, bytes: Buffer): number {
  try {
    return readSync(file, bytes);
  } catch (error) {
    throw new AwkError(`read error (${fileError(error)})`, { cause: error });
  }
}

/** The exit code of a command killed by SIGPIPE. */
const BROKEN_PIPE = 141;
