/** The destinations of `print`: standard streams, files and commands. */
import { fileError } from "../../../base/platform/errno-text.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import { writeAll } from "../text/write-all.ts";
import { bytesOfText } from "./bytes.ts";
import { AwkError } from "./errors.ts";
import { Pipe } from "./pipe.ts";
import type { Direction } from "./syntax.ts";
import { closeSync, openSync } from "../../../base/platform/permissions/fs.ts";

/** The size of the output buffer. */
const KEPT = 4096;

export class Output {
  private kept = "";

  /** @param finish returns a command's exit code */
  constructor(
    private readonly send: (bytes: Buffer) => void,
    private readonly finish: () => number | Promise<number> = () => 0,
  ) {}

  write(text: string): void {
    this.kept += text;
    if (this.kept.length >= KEPT) this.flush();
  }

  flush(): void {
    if (this.kept === "") return;
    const text = this.kept;
    this.kept = "";
    this.send(bytesOfText(text));
  }

  close(): number | Promise<number> {
    this.flush();
    return this.finish();
  }
}

export class Outputs {
  readonly standard: Output;
  private readonly error: Output;
  private readonly files = new Map<string, Output>();
  private readonly commands = new Map<string, Output>();

  constructor(private readonly io: ProgramIo) {
    this.standard = new Output((bytes) => io.stdout.write(bytes));
    this.error = new Output((bytes) => io.stderr.write(bytes));
  }

  write(text: string, direction: Direction, name: string): void {
    if (direction !== "|" && (name === "/dev/stdout" || name === "-")) this.standard.write(text);
    else if (direction !== "|" && name === "/dev/stderr") {
      // both streams may go to the same terminal
      this.standard.flush();
      this.error.write(text);
      this.error.flush();
    } else this.open(direction, name).write(text);
  }

  /** @returns false if nothing with that name is open */
  flush(name: string): boolean {
    const output =
      name === "/dev/stdout"
        ? this.standard
        : name === "/dev/stderr"
          ? this.error
          : (this.files.get(name) ?? this.commands.get(name));
    output?.flush();
    return output !== undefined;
  }

  flushAll(): void {
    this.standard.flush();
    for (const output of [...this.files.values(), ...this.commands.values()]) output.flush();
  }

  close(name: string): number | Promise<number> | undefined {
    const output = this.files.get(name) ?? this.commands.get(name);
    if (!this.files.delete(name)) this.commands.delete(name);
    return output?.close();
  }

  /**
   * As in mawk, buffered output follows the output of commands, unless it goes to a terminal or they cannot be awaited.
   */
  async closeAll(): Promise<void> {
    if (this.io.stdout.isTerminal || this.io.signal.aborted) this.standard.flush();
    for (const name of [...this.files.keys(), ...this.commands.keys()]) await this.close(name);
    this.standard.flush();
  }

  private open(direction: Direction, name: string): Output {
    const outputs = direction === "|" ? this.commands : this.files;
    let output = outputs.get(name);
    if (output === undefined)
      outputs.set(name, (output = direction === "|" ? this.command(name) : this.file(direction, name)));
    return output;
  }

  private command(line: string): Output {
    const { spawn } = this.io;
    if (spawn === undefined) throw new AwkError(`cannot open "${line}" for output`);
    this.flushAll();
    const stdin = new Pipe();
    const done = spawn(["sh", "-c", line], {}, { stdin });
    // a command that exits early, like `head`, stops reading
    const abandon = (): void => stdin.abandon();
    done.then(abandon, abandon);
    return new Output(
      (bytes) => stdin.write(bytes),
      () => (stdin.end(), done),
    );
  }

  private file(direction: Direction, name: string): Output {
    if (name === "/dev/null") return new Output(() => undefined);
    try {
      if (name === "") throw Object.assign(new Error("no name"), { code: "ENOENT" });
      const file = openSync(this.io.path(name), direction === ">" ? "w" : "a");
      return new Output(
        (bytes) => writeNamed(file, bytes, name),
        () => (closeSync(file), 0),
      );
    } catch (error) {
      throw new AwkError(`cannot open "${name}" for output (${fileError(error)})`, { cause: error });
    }
  }
}

function writeNamed(file: number, bytes: Buffer, name: string): void {
  try {
    writeAll(file, bytes);
  } catch (error) {
    throw new AwkError(`write failure on "${name}" (${fileError(error)})`, { cause: error });
  }
}
