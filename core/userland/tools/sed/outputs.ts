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

/** An output that knows whether its last line still lacks its end. */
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

  /** As it is, behind a whole line. */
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

/** Files of `w`, which are there before the first line is read. */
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

/** A file that is changed. It is written when all of it is known: nobody sees half of one. */
export class EditedFile {
  readonly output: LineOutput;
  private readonly parts: Buffer[] = [];

  /**
   * @param source what is read @param path where the new file goes: a link there is replaced @param beside the real
   *   path of a name seen from there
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

  /** @param suffix of the copy; a star in it stands for the file's name; "": there is none */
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
      // the old file itself, with its times; a link that has the copy's name is replaced, not written through
      if (suffix !== "") renameSync(path, this.beside(copy));
      renameSync(made, path);
    } catch (error) {
      rmSync(made);
      throw error;
    }
  }
}
