/** sed's outputs: standard output, the files of `w`, and files edited in place. */
import { writeAll } from "../text/write-all.ts";
import { randomBytes } from "node:crypto";
import { basename } from "node:path";
import type { ProgramIo, ProgramOutput } from "../../../programs/program.ts";
import { fileError } from "../../../base/platform/errno-text.ts";
import { TextOutput } from "../text/output.ts";
import { SedError } from "./errors.ts";
import {
  chmodSync,
  closeSync,
  keepOwner,
  openSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "../../../base/platform/permissions/fs.ts";

/** An output that tracks whether its last line is still unterminated. */
export class LineOutput {
  private readonly text: TextOutput;
  private lacksEnd = false;

  constructor(
    output: ProgramOutput,
    private readonly end: string,
  ) {
    this.text = new TextOutput(output);
  }

  line(text: string, isWhole = true): void {
    this.raw(isWhole ? text + this.end : text);
    this.lacksEnd = !isWhole;
  }

  /** Writes text unchanged, after terminating the previous line. */
  raw(text: string): void {
    this.text.write(this.lacksEnd ? this.end + text : text);
    this.lacksEnd = false;
  }

  flush(): void {
    this.text.flush();
  }
}

function intoFile(path: string, name: string): ProgramOutput & { close(): void } {
  try {
    const file = openSync(path, "w");
    const write = (data: Buffer | string): void => writeAll(file, Buffer.from(data as Buffer));
    return { isTerminal: false, write, close: () => closeSync(file) };
  } catch (error) {
    throw new SedError(`couldn't open file ${name}: ${fileError(error)}`);
  }
}

/** The files of `w`, which are created before the first line is read. */
export class WrittenFiles {
  private readonly outputs = new Map<string, LineOutput>();
  private readonly opened: { close(): void }[] = [];

  constructor(names: readonly string[], io: ProgramIo, standard: LineOutput, end: string) {
    for (const name of names) {
      if (name === "/dev/stdout") this.outputs.set(name, standard);
      else if (name === "/dev/stderr") this.outputs.set(name, new LineOutput(io.stderr, end));
      else if (name === "/dev/null")
        this.outputs.set(name, new LineOutput({ isTerminal: false, write: () => undefined }, end));
      else {
        const file = intoFile(io.path(name), name);
        this.opened.push(file);
        this.outputs.set(name, new LineOutput(file, end));
      }
    }
  }

  line(name: string, text: string, isWhole: boolean): void {
    this.outputs.get(name)!.line(text, isWhole);
  }

  flush(): void {
    for (const output of this.outputs.values()) output.flush();
  }

  close(): void {
    this.flush();
    for (const file of this.opened) file.close();
  }
}

/** A file edited in place. It is written only when complete, so that readers never see a partial file. */
export class EditedFile {
  readonly output: LineOutput;
  private readonly parts: Buffer[] = [];

  /**
   * @param source the file that is read
   * @param path where the new file is written; a symlink there is replaced
   * @param beside resolves a name relative to that location to a real path
   */
  constructor(
    private readonly source: string,
    private readonly path: string,
    private readonly beside: (name: string) => string,
    end: string,
  ) {
    this.output = new LineOutput(
      { isTerminal: false, write: (data) => void this.parts.push(Buffer.from(data as Buffer)) },
      end,
    );
  }

  /** @param suffix the backup suffix, in which `*` is replaced with the file name; "" for no backup */
  finish(suffix: string): void {
    this.output.flush();
    const { source, path } = this;
    const name = basename(path);
    const copy = suffix.includes("*") ? suffix.replaceAll("*", name) : name + suffix;
    const made = this.beside(`sed${randomBytes(3).toString("hex")}`);
    writeFileSync(made, Buffer.concat(this.parts));
    keepOwner(made, statSync(source));
    chmodSync(made, statSync(source).mode);
    try {
      // rename the old file to keep its times; a symlink with the backup's name is replaced, not written through
      if (suffix !== "") renameSync(path, this.beside(copy));
      renameSync(made, path);
    } catch (error) {
      rmSync(made);
      throw error;
    }
  }
}
