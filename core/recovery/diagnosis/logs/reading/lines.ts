/** Decodes a log as a stream. Unlike a configuration file, a log is still useful with invalid bytes in it. */
import { StringDecoder } from "node:string_decoder";

/** The rest of a longer line is not read. */
export const LINE_LENGTH_MAX = 256 * 1024;
const SAMPLE_BYTES = 8192;
const CONTROL_SHARE_MAX = 0.05;

/** @returns undefined if it is not text. Zeros do not count, because a power loss leaves them in logs. */
export function encodingOf(head: Buffer): string | undefined {
  const start = head.toString("latin1", 0, 4);
  if (/^(\xff\xfe|[\t-~]\0[\t-~]\0)/.test(start)) return "utf-16le";
  if (/^(\xfe\xff|\0[\t-~]\0[\t-~])/.test(start)) return "utf-16be";
  const sample = head.toString("latin1", 0, SAMPLE_BYTES).replaceAll("\0", "");
  const controls = sample.match(/[\x01-\x08\x0e-\x1a\x1c-\x1f]/g)?.length ?? 0;
  return controls <= sample.length * CONTROL_SHARE_MAX ? "utf-8" : undefined;
}

/** The text of each chunk, without zeros and a byte order mark. */
export function decoderFor(encoding: string): (chunk: Buffer) => string {
  // StringDecoder is faster, but has no big-endian UTF-16.
  const [utf8, other] = [new StringDecoder(), new TextDecoder(encoding)];
  return (chunk) => {
    const text = encoding === "utf-8" ? utf8.write(chunk) : other.decode(chunk, { stream: true });
    return (text.includes("\0") ? text.replace(/\0+/g, "") : text).replace(/^\ufeff/, "");
  };
}

export class LineSplitter {
  /** the number of lines that exceeded the limit */
  shortened = 0;
  private rest = "";
  /** The last text ended in a carriage return, so a line feed may follow. */
  private afterReturn = false;

  constructor(private readonly onLine: (line: string) => void) {}

  write(piece: string): void {
    const text = this.afterReturn ? piece.replace(/^\r?\n/, "") : piece;
    this.afterReturn = piece.endsWith("\r");
    // A recording of a terminal has two carriage returns.
    const lines = text.split(text.includes("\r") ? /\r\r?\n|[\r\n]/ : "\n");
    lines[0] = this.rest.length > LINE_LENGTH_MAX ? this.rest : this.rest + lines[0]!;
    this.rest = lines.pop()!;
    for (const line of lines) this.emit(line);
  }

  end(): void {
    if (this.rest !== "") this.emit(this.rest);
  }

  private emit(line: string): void {
    if (line.length > LINE_LENGTH_MAX) this.shortened++;
    this.onLine(line.slice(0, LINE_LENGTH_MAX));
  }
}
