/** rsync's progress messages and final statistics. */
import { constants } from "node:os";
import { fileError } from "../../../../base/platform/errno-text.ts";
import type { ProgramIo } from "../../../../programs/program.ts";
import type { Options } from "./options.ts";

export class Report {
  /** a file that should have been copied was skipped */
  failed = false;
  /** size of all files, and of the copied files */
  readonly bytes = { total: 0, copied: 0 };
  private readonly begun = Date.now();
  private readonly isVerbose: boolean;

  /** @param direction the `-i` symbol for a copied file: `<` if it is sent to another host */
  constructor(
    private readonly options: Options,
    private readonly io: ProgramIo,
    private readonly direction: "<" | ">",
  ) {
    this.isVerbose = options.has("verbose") || options.has("progress");
  }

  remark(text: string): void {
    if (!this.options.has("quiet")) this.io.stdout.write(`${text}\n`);
  }

  /** @param alsoItemized also print it with only `-i` */
  verbose(text: string, alsoItemized = false): void {
    if (this.isVerbose || (alsoItemized && this.options.has("itemize-changes"))) this.remark(text);
  }

  /**
   * @param how `>` copied, `c` created, `.` only attributes changed; followed by `f`, `d` or `L`
   * @param differs letters of `cstpog`, or undefined for a new file
   */
  item(name: string, how: string, differs: string | undefined): void {
    if (how.startsWith(".") && differs === "") return;
    const marks =
      differs === undefined
        ? "+++++++++"
        : "cstpog...".replace(/\w/g, (mark) => new RegExp(mark, "i").exec(differs)?.[0] ?? ".");
    if (this.options.has("itemize-changes")) this.remark(`${how.replace(">", this.direction)}${marks} ${name}`);
    else if (!how.startsWith(".") || (how === ".d" && differs?.includes("t") === true)) this.verbose(name);
  }

  deleted(name: string): void {
    this.verbose(`${this.options.has("itemize-changes") ? "*deleting  " : "deleting"} ${name}`, true);
  }

  failure(text: string): void {
    this.io.stderr.write(`${text}\n`);
    this.failed = true;
  }

  /** Reports a file system error for one file, so that the others are still copied. @returns whether it succeeded */
  trying(who: "sender" | "receiver" | "generator", what: string, work: () => void): boolean {
    try {
      work();
      return true;
    } catch (error) {
      const number = (constants.errno as Readonly<Record<string, number>>)[(error as NodeJS.ErrnoException).code ?? ""];
      if (number === undefined) throw error;
      this.failure(`rsync: [${who}] ${what}: ${fileError(error)} (${number})`);
      return false;
    }
  }

  /** There is no wire protocol, so the bytes sent are the file data, and nothing is received. */
  summary(isPulled: boolean): void {
    const { total, copied } = this.bytes;
    const [sent, received] = isPulled ? [0, copied] : [copied, 0];
    const rate = copied / (0.5 + Math.floor((Date.now() - this.begun) / 1000));
    this.verbose(
      `\nsent ${this.figure(sent)} bytes  received ${this.figure(received)} bytes  ${this.figure(rate, 2)} bytes/sec`,
    );
    const speedup = (total / Math.max(1, copied)).toLocaleString("en-US", {
      minimumFractionDigits: 2,
      maximumFractionDigits: 2,
    });
    this.verbose(
      `total size is ${this.figure(total)}  speedup is ${speedup}${this.options.has("dry-run") ? " (DRY RUN)" : ""}`,
    );
  }

  private figure(value: number, places = 0): string {
    const power =
      this.options.has("human-readable") && value >= 1000 ? Math.min(3, Math.floor(Math.log10(value) / 3)) : 0;
    if (power > 0) return `${(value / 1000 ** power).toFixed(2)}${" KMG"[power]!}`;
    return value.toLocaleString("en-US", { minimumFractionDigits: places, maximumFractionDigits: places });
  }
}
