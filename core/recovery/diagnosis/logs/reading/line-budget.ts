/** A line costs about the same time whatever its length, so the limit on bytes alone does not limit the time. */

/** The lines of any log are longer than this on average. */
const AVERAGE_LENGTH_MIN = 32;
/** Each file may have this many more lines, and all files of an input together the spare lines on top. */
const FREE_LINES = 1000;

export class ShortLinesError extends Error {}

export class LineBudget {
  constructor(private spareLines: number) {}

  /** @returns a function for the file's number of lines so far, and the length of the text since its last call */
  forFile(): (lines: number, addedLength: number) => void {
    let allowed = FREE_LINES;
    return (lines, addedLength) => {
      allowed += addedLength / AVERAGE_LENGTH_MIN;
      if (lines <= allowed) return;
      this.spareLines -= lines - allowed;
      allowed = lines;
      if (this.spareLines < 0) throw new ShortLinesError();
    };
  }
}
