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
  /** the line has a terminator; a file's last line may not */
  readonly isWhole: boolean;
  readonly file: OpenedFile;
}

export interface OpenedFile {
  readonly name: string;
}

const MISSING = 2;

export class Input {
  /** 0 if all files could be read */
  code = 0;
  private readonly files: string[];
  private blocks: AsyncGenerator<Buffer> | undefined;
  private opened: OpenedFile = { name: "-" };
  /** buffered lines that have not been consumed, and their file */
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

  /** Whether the next line, or the end of input, is known. */
  get isReady(): boolean {
    return this.at < this.text.length || this.hasEnded;
  }

  /** Like `next`, this may be called only when the input is ready. */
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

  /** Reads until the input is ready. */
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

  /** Stops reading. The pipe's writer is notified and, with `-u`, the next reader gets the remaining input. */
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
