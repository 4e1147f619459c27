/** Reads the lines of all input files in sequence. */
import type { ProgramIo } from "../../../programs/program.ts";
import { bytesOf, textOf } from "../text/bytes.ts";
import { fileError } from "../../../base/platform/errno-text.ts";
import { isStandardInput, linesOf, piecesOf } from "../text/input.ts";
import { SedError } from "./errors.ts";
import type { SedOptions } from "./options.ts";
import { statSync } from "../../../base/platform/permissions/fs.ts";

export interface InputLine {
  readonly text: string;
  /** it ended as lines do; the last one of a file may not */
  readonly isWhole: boolean;
  readonly file: OpenedFile;
}

export interface OpenedFile {
  readonly name: string;
}

const MISSING = 2;

export class Input {
  /** 0: all files were there */
  code = 0;
  private readonly files: string[];
  private blocks: AsyncGenerator<Buffer> | undefined;
  private opened: OpenedFile = { name: "-" };
  /** lines that were read and not asked for yet, and the file they are of */
  private text = "";
  private at = 0;
  private file = this.opened;
  private hasEnded = false;

  constructor(
    private readonly io: ProgramIo,
    private readonly options: SedOptions,
  ) {
    this.files = options.files.length === 0 ? ["-"] : [...options.files];
  }

  /** Whether it is known what comes next. */
  get isReady(): boolean {
    return this.at < this.text.length || this.hasEnded;
  }

  /** To be asked when it is ready, as `next`. */
  isLast(file: OpenedFile): boolean {
    return this.at >= this.text.length || (this.options.separate && this.file !== file);
  }

  next(): InputLine | undefined {
    if (this.at >= this.text.length) return undefined;
    const end = this.text.indexOf(this.options.end, this.at);
    const text = this.text.slice(this.at, end < 0 ? undefined : end);
    this.at = end < 0 ? this.text.length : end + 1;
    return { text, isWhole: end >= 0, file: this.file };
  }

  /** Reads until it is ready. */
  async fill(): Promise<void> {
    while (!this.isReady) {
      this.blocks ??= this.open();
      if (this.blocks === undefined) {
        this.hasEnded = true;
        return;
      }
      const block = await this.read(this.blocks);
      if (block === undefined) this.blocks = undefined;
      else {
        this.text = textOf(block);
        this.at = 0;
        this.file = this.opened;
      }
    }
  }

  /** Nobody reads on: what writes into the pipe is to know, and with `-u` who reads next gets the rest. */
  async close(): Promise<void> {
    await this.blocks?.return(undefined);
    if (this.options.unbuffered && isStandardInput(this.file.name))
      this.io.stdin.unread?.(bytesOf(this.text.slice(this.at)));
  }

  private open(): AsyncGenerator<Buffer> | undefined {
    for (let file = this.files.shift(); file !== undefined; file = this.files.shift()) {
      const info =
        isStandardInput(file) || file === "/dev/null" || file === ""
          ? undefined
          : statSync(this.io.path(file), { throwIfNoEntry: false });
      if (info === undefined && !isStandardInput(file) && file !== "/dev/null")
        this.complain(`can't read ${file}: No such file or directory`);
      else if (this.options.inPlace !== undefined && info?.isFile() !== true)
        throw new SedError(`couldn't edit ${file}: not a regular file`);
      else {
        this.opened = { name: file };
        return linesOf(piecesOf(this.io, file), this.options.end.charCodeAt(0), (rest) => {
          if (this.options.unbuffered && isStandardInput(file)) this.io.stdin.unread?.(rest);
        });
      }
    }
    return undefined;
  }

  private complain(problem: string): void {
    this.io.stderr.write(`sed: ${problem}\n`);
    this.code = MISSING;
  }

  private async read(blocks: AsyncGenerator<Buffer>): Promise<Buffer | undefined> {
    try {
      const next = await blocks.next();
      return next.done === true ? undefined : next.value;
    } catch (error) {
      const problem = fileError(error);
      if (problem === "Is a directory") throw new SedError(`read error on ${this.opened.name}: ${problem}`);
      this.complain(`can't read ${this.opened.name}: ${problem}`);
      return undefined;
    }
  }
}
