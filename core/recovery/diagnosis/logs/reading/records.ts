/** Turns lines into the records that a program wrote: it joins wrapped lines, and separates lines that were joined. */
import { typedCommand } from "./commands.ts";
import type { Entry } from "./entry.ts";
import { type Envelope, openEnvelope, undecorated } from "./envelope.ts";
import { LINE_LENGTH_MAX } from "./lines.ts";
import { Wrapping } from "./wrapping.ts";
import { asZap } from "./zap.ts";

export interface LogRecord extends Readonly<Pick<Envelope, "text" | "source" | "program" | "stamp">> {
  /** its first line, from 1 */
  readonly line: number;
  readonly lines: number;
}

/** How zap, capnslog, Raft, logrus, klog, Patroni, Bitnami and Go begin a line. */
const HEADER =
  /^(?:\{ ?"|(?:raft)?\d{4}[-/]\d\d[-/]\d\d[ T][\d:.,Z+-]{8,26}\s|time="|[A-Z]{4}\[\d|[IWEF]\d{4} |etcd (?:\d\d:|\x1b?\[\d)|panic: |fatal error: |Error: )/;

export class RecordReader {
  /** the lines, and the further records in lines that were joined */
  count = 0;
  private line = 0;
  private pending: (Envelope & { line: number; lines: number }) | undefined;
  private readonly wrapping = new Wrapping();
  /** The pending record is JSON with one field on each line, as jq prints it. */
  private indented = false;
  /** The last line was a command that ends in a backslash. */
  private inCommand = false;

  /** @param onLine receives each line with its prefixes */
  constructor(
    private readonly onRecord: (record: LogRecord) => void,
    private readonly onLine?: (line: string) => void,
  ) {}

  /** @param outer the entry of an export that has this line */
  add(raw: string, outer?: Entry): void {
    this.onLine?.(raw);
    this.count++;
    this.line++;
    const line = undecorated(raw);
    const envelope = openEnvelope(line, outer);
    const { pending } = this;
    const hasHeader = envelope.prefixed || HEADER.test(envelope.text);
    const isPart = pending?.partial === true || (this.indented && /^["\]}]/.test(envelope.text));
    const command = hasHeader || isPart ? undefined : this.inCommand ? line : typedCommand(line);
    this.inCommand = command?.trimEnd().endsWith("\\") === true;
    // A program in the background writes its lines after the prompt.
    if (command !== undefined) envelope.text = HEADER.test(command) ? command : "";
    const continues = isPart || (!hasHeader && command === undefined && this.wrapping.continues(raw, line));
    if (pending !== undefined && continues && pending.text.length < LINE_LENGTH_MAX) {
      pending.text += envelope.text;
      pending.partial = envelope.partial;
      pending.lines++;
      return;
    }
    this.end();
    const { text, source, program, stamp, partial, prefixed } = envelope;
    this.indented = text === "{";
    this.pending = { text, source, program, stamp, partial, prefixed, line: this.line, lines: 1 };
    this.wrapping.begin(raw, line, hasHeader);
  }

  end(): void {
    const record = this.pending;
    if (record === undefined) return;
    this.pending = undefined;
    record.text = asZap(record.text.trim());
    if (!record.text.includes('{"', 1)) return this.onRecord(record);
    const texts = record.text.split(/(?<=\}) ?(?=\{")|(?<=.{40})(?=\{"level")/);
    this.count += texts.length - 1;
    for (const [index, text] of texts.entries())
      this.onRecord({ ...record, text, lines: index === 0 ? record.lines : 0 });
  }
}
