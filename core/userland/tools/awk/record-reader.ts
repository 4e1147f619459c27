/** Splits input into records, and returns each as soon as it is complete. */
import type { Later } from "./code.ts";
import { textOfBytes, unfinishedBytes } from "./bytes.ts";
import { afterCharacter } from "./characters.ts";
import type { PatternStore } from "./pattern.ts";

/** The next bytes; undefined at the end. */
export type Source = () => Later<Buffer | undefined>;

export class RecordReader {
  private text = "";
  private at = 0;
  private ended = false;
  private unfinished: Buffer = Buffer.alloc(0);

  constructor(
    private readonly source: Source,
    private readonly patterns: PatternStore,
  ) {}

  /** @param separator the value of RS: one character, "" for paragraphs, or a regular expression */
  next(separator: string): Later<string | undefined> {
    for (;;) {
      const record =
        separator.length === 1 ? this.line(separator) : separator === "" ? this.paragraph() : this.matched(separator);
      if (record !== undefined || this.ended) return record;
      const bytes = this.source();
      if (bytes instanceof Promise) return bytes.then((later) => (this.add(later), this.next(separator)));
      this.add(bytes);
    }
  }

  private add(bytes: Buffer | undefined): void {
    let all = this.unfinished;
    if (bytes === undefined) this.ended = true;
    else {
      all = all.length === 0 ? bytes : Buffer.concat([all, bytes]);
      const cut = all.length - unfinishedBytes(all);
      this.unfinished = all.subarray(cut);
      all = all.subarray(0, cut);
    }
    this.text = this.text.slice(this.at) + textOfBytes(all);
    this.at = 0;
  }

  private line(separator: string): string | undefined {
    const end = this.text.indexOf(separator, this.at);
    return end < 0 ? this.last() : this.take(end, end + 1);
  }

  private paragraph(): string | undefined {
    while (this.text[this.at] === "\n") this.at++;
    const end = this.text.indexOf("\n\n", this.at);
    if (end >= 0) return this.take(end, end + 2);
    return this.last()?.replace(/\n$/, "");
  }

  private matched(separator: string): string | undefined {
    const pattern = this.patterns.of(separator);
    let start = pattern.find(this.text, this.at);
    while (start >= 0 && pattern.end === start)
      start = start < this.text.length ? pattern.find(this.text, afterCharacter(this.text, start)) : -1;
    // a match at the end of the buffer may grow with more input
    if (start >= 0 && (pattern.end < this.text.length || this.ended)) return this.take(start, pattern.end);
    return this.last();
  }

  private take(end: number, next: number): string {
    const record = this.text.slice(this.at, end);
    this.at = next;
    return record;
  }

  /** The final record, which has no separator. */
  private last(): string | undefined {
    return this.ended && this.at < this.text.length ? this.take(this.text.length, this.text.length) : undefined;
  }
}
